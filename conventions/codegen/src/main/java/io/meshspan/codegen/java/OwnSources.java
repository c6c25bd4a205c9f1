package io.meshspan.codegen.java;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.FamilyDefinition;
import io.meshspan.codegen.registry.Registry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/** Generates what an application needs of its own families, in the folders of a Maven project. */
public final class OwnSources {
  public static final String MAIN = "main/java/";
  public static final String RESOURCES = "main/resources/";
  public static final String TEST = "test/java/";

  private OwnSources() {}

  /**
   * Generates a subpackage for each of the user's families.
   *
   * @throws IllegalArgumentException if the name is not that of a Java package
   */
  public static List<GeneratedFile> of(Registry registry, String javaPackage) {
    if (!SourceVersion.isName(javaPackage)) {
      throw new IllegalArgumentException(
          "\"" + javaPackage + "\" is not a Java package; write it like com.example.tracing");
    }
    JavaPackages packages =
        new JavaPackages(
            javaPackage, registry.ownFamilies().stream().map(FamilyDefinition::id).toList());
    List<GeneratedFile> files = new ArrayList<>();
    for (FamilyDefinition family : registry.ownFamilies()) {
      List<GeneratedFile> main = new ArrayList<>();
      JavaSources.addFamily(packages, registry, family, main);
      main.forEach(each -> files.add(in(MAIN, each)));
      files.add(in(TEST, AssertionSources.family(packages, registry, family)));
      files.add(in(RESOURCES, FamilyDescriptor.of(packages, registry, family)));
    }
    files.add(in(RESOURCES, FamilyDescriptor.index(packages.own())));
    return files;
  }

  /** Escapes all but ASCII, so that the files compile with any source encoding. */
  private static GeneratedFile in(String folder, GeneratedFile file) {
    String ascii =
        file.text()
            .chars()
            .mapToObj(c -> c < 0x80 ? Character.toString(c) : String.format("\\u%04x", c))
            .collect(Collectors.joining());
    return new GeneratedFile(folder + file.path(), ascii);
  }
}
