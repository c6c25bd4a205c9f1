package io.meshspan.codegen.java;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.AttributeDefinition;
import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.Descriptions;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.codegen.registry.SpanDefinition;
import java.util.ArrayList;
import java.util.List;

/** Generates the API's Java sources. */
public final class JavaSources {
  private JavaSources() {}

  /** Generates the sources of the families, shared attributes and span catalogue. */
  public static List<GeneratedFile> of(Registry registry) {
    List<GeneratedFile> files = new ArrayList<>();
    for (FamilyDefinition family : registry.families()) {
      addFamily(JavaPackages.BUILT_IN, registry, family, files);
      files.add(packagePage(family));
    }
    if (!registry.shared().isEmpty()) {
      addShared(registry, files);
    }
    files.add(FamiliesSource.of(registry));
    CatalogSource.addTo(files, registry);
    return files;
  }

  static void addFamily(
      JavaPackages packages,
      Registry registry,
      FamilyDefinition family,
      List<GeneratedFile> files) {
    files.add(SpansSource.of(packages, family));
    for (SpanDefinition span : family.spans()) {
      files.add(new SpanSource(packages, family, span).write());
    }
    for (AttributeDefinition attribute : family.enumerations()) {
      files.add(EnumSource.of(packages, attribute, (Enumeration) attribute.type()));
    }
    files.add(
        AttributesSource.of(
            packages,
            family.id(),
            family.displayName(),
            family.attributes(),
            registry,
            family.at()));
    if (!family.metrics().isEmpty()) {
      files.add(MetricsSource.of(packages, family));
    }
  }

  private static GeneratedFile packagePage(FamilyDefinition family) {
    String javaPackage = JavaNames.packageOf(family.id());
    Descriptions text = family.text();
    Javadoc javadoc =
        new Javadoc()
            .text(family.displayName() + ". " + text.brief())
            .note(text)
            .html("Start with {@link " + JavaNames.spansClass(family) + "}.");
    return new JavaFile(javaPackage, "package-info", family.at())
        .javadoc("", javadoc)
        .line("package " + javaPackage + ";")
        .finish();
  }

  private static void addShared(Registry registry, List<GeneratedFile> files) {
    List<AttributeDefinition> shared = registry.shared();
    String javaPackage = JavaNames.packageOf(FamilyDefinition.SHARED);
    AttributeDefinition first = shared.get(0);
    files.add(
        AttributesSource.of(
            JavaPackages.BUILT_IN,
            FamilyDefinition.SHARED,
            "shared attributes",
            shared,
            registry,
            first.at()));
    for (AttributeDefinition attribute : shared) {
      if (attribute.type() instanceof Enumeration enumeration) {
        files.add(EnumSource.of(JavaPackages.BUILT_IN, attribute, enumeration));
      }
    }
    files.add(
        new JavaFile(javaPackage, "package-info", first.at())
            .javadoc("", new Javadoc().text("Keys of attributes that several families use."))
            .line("package " + javaPackage + ";")
            .finish());
  }
}
