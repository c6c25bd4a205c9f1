package io.meshspan.diagnosis;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(
    packages = "io.meshspan.diagnosis",
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule itKnowsNoNetworkAndNeverQueriesTheStore =
      noClasses()
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "(java|javax)\\.net\\..*|io\\.meshspan\\.(query\\..*|store\\.(?!model\\.|node\\.).*)")
          .because("a file and a live backend must give the same findings");

  @ArchTest
  static final ArchRule noCycles = slices().matching("io.meshspan.(**)").should().beFreeOfCycles();

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();
}
