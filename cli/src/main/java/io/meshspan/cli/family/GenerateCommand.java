package io.meshspan.cli.family;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.OutputFolder;
import io.meshspan.codegen.java.OwnSources;
import io.meshspan.codegen.json.WeaverRegistry;
import io.meshspan.codegen.python.PythonNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code meshspan generate}: the generator for builds other than Maven. */
@Command(
    name = "generate",
    header = "Generates typed spans from your own families.",
    description =
        "Writes spans and metrics to main/java, their description to main/resources, and test"
            + " assertions to test/java. Add all three to your build. Files of an earlier run are"
            + " replaced or deleted; other files are left alone.",
    footer = {
      "  meshspan generate --families families --package com.example --out generated",
      "  meshspan generate --language python --out .",
      "  meshspan generate --families families --weaver --out model"
    })
public final class GenerateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private FamiliesOption families;

  @Option(
      names = "--package",
      paramLabel = "NAME",
      description = "The Java package, which gets a subpackage for each family.")
  private String javaPackage;

  @Option(
      names = "--language",
      paramLabel = "NAME",
      description =
          "java, the default, or python. For Python, writes the names and enum values of the"
              + " built-in families and yours to the module meshspan_names.py.")
  private String language;

  @Option(
      names = "--weaver",
      description =
          "Instead of Java, writes the built-in families and yours as a registry for"
              + " OpenTelemetry Weaver, which generates constants for other languages.")
  private boolean isForWeaver;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      required = true,
      description = "The folder to write to.")
  private Path out;

  GenerateCommand() {}

  @Override
  public Integer call() throws IOException {
    List<GeneratedFile> files = generate();
    OutputFolder.update(out, files);
    String what = files.size() == 1 ? files.get(0).path() : files.size() + " files";
    spec.commandLine().getOut().printf("Generated %s in %s.%n", what, out).flush();
    return 0;
  }

  private List<GeneratedFile> generate() throws IOException {
    if (isForWeaver) {
      require(javaPackage == null, "--weaver writes no Java; leave out --package");
      require(language == null, "--weaver is for any language; leave out --language");
      return WeaverRegistry.of(families.registry());
    }
    if ("python".equalsIgnoreCase(language)) {
      require(javaPackage == null, "--package is only for Java; leave it out");
      return List.of(PythonNames.of(families.registry()));
    }
    require(
        language == null || language.equalsIgnoreCase("java"),
        "--language must be java or python; for " + language + ", use --weaver");
    require(
        javaPackage != null && families.isSet(), "generating Java needs --families and --package");
    return OwnSources.of(families.registry(), javaPackage);
  }

  private void require(boolean isValid, String message) {
    if (!isValid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
