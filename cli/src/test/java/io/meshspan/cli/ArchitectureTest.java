package io.meshspan.cli;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import io.meshspan.store.memory.StoreLimits;

@AnalyzeClasses(
    packages = {"io.meshspan.cli", "io.meshspan.demo"},
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule theMeshIsAJarAndAProcessOfItsOwn =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.meshspan.mesh..", "org.apache.ratis..", "org.apache.pekko..");

  @ArchTest
  static final ArchRule leavesKafkasClientToTheWatcherAndTheFixture =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.meshspan.fixture.kafka.client")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.apache.kafka..", "io.meshspan.fixture.kafka.client");

  @ArchTest
  static final ArchRule usesOnlyTheBackendsEntryPoints =
      noClasses()
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.meshspan.backend.receive..",
                      "io.meshspan.query..",
                      "io.meshspan.backend.api..",
                      "io.meshspan.store..")
                  .and(not(equivalentTo(ClickHouseOptions.class)))
                  .and(not(equivalentTo(StoreLimits.class))));

  @ArchTest
  static final ArchRule onlyTheCommandIsPublic =
      classes()
          .that()
          .arePublic()
          .and()
          .resideInAPackage("io.meshspan.cli")
          .should()
          .haveSimpleName("MeshspanCli");

  @ArchTest
  static final ArchRule theSyntheticMeshKnowsNoNetworkAndNoBackend =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.demo.load.mesh..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.meshspan.backend..",
              "io.opentelemetry.exporter..",
              "java.net.http..",
              "picocli..");

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();
}
