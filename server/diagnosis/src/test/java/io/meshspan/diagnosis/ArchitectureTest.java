package io.meshspan.diagnosis;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.meshspan.diagnosis.explain.RootCauses;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import java.util.Optional;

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

  @ArchTest
  static final ArchRule detectorsShareOnlyTheTopology =
      slices().matching("io.meshspan.diagnosis.detect.(*)..").should().notDependOnEachOther();

  @ArchTest
  static final ArchRule detectorsCannotListFindingsOrDecideCauses =
      noClasses()
          .that()
          .resideInAPackage("..diagnosis.detect..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              ".*\\.diagnosis\\.(finding\\.(Finding|FindingLog|FindingHistory|CauseLinks)|(incident|explain)\\..*)");

  @ArchTest
  static final ArchRule findingsKnowNoOtherStep =
      noClasses()
          .that()
          .resideInAPackage("..diagnosis.finding..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*\\.diagnosis\\.(?!finding\\.|support\\.).*");

  /** An explainer may create such a note, but it has to offer it. */
  @ArchTest
  static final ArchRule onlyOneClassWritesARootCause =
      noClasses()
          .that()
          .doNotBelongToAnyOf(RootCauses.class)
          .should()
          .callMethod(FindingLog.class, "setCause", FindingKey.class, Optional.class);

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();
}
