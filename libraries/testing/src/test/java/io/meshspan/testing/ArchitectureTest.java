package io.meshspan.testing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(
    packages = "io.meshspan.testing",
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule knowsTheApiAndWhatTestsHave =
      classes()
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..",
              "io.meshspan.testing",
              "io.meshspan.api..",
              "io.meshspan.diagram",
              "io.meshspan.linearizability",
              "io.opentelemetry..",
              "org.junit.jupiter.api.extension",
              "org.assertj.core.api")
          .because("it tells what any OpenTelemetry would be told");

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();
}
