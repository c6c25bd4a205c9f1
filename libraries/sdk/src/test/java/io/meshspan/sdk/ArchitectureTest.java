package io.meshspan.sdk;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.meshspan.api.catalog.NearestName;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.core.DirectTracer;
import io.meshspan.log.text.TextFile;
import io.meshspan.sdk.otlp.DelegatingSpan;
import io.meshspan.sdk.otlp.Flagged;

@AnalyzeClasses(packages = "io.meshspan.sdk", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule noClassDependsOnABackend =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.meshspan.backend..", "io.meshspan.store..", "io.meshspan.mesh..", "org.slf4j..");

  @ArchTest
  static final ArchRule onlyTheApiIsPublic =
      classes()
          .that()
          .arePublic()
          .and()
          .areTopLevelClasses()
          .and()
          .resideInAPackage("io.meshspan.sdk")
          .should()
          .haveSimpleName("MeshspanSdk")
          .orShould()
          .haveSimpleName("Configuration")
          .orShould()
          .haveSimpleName("FlushResult")
          .orShould()
          .haveSimpleName("Delivery")
          .orShould()
          .haveSimpleName("TracingStatus")
          .orShould()
          .haveSimpleName("PipelineCustomizer")
          .orShould()
          .haveSimpleName("SamplerProvider")
          .orShould()
          .haveSimpleName("TailSampling")
          .because("a service loader makes what others only start");

  @ArchTest
  static final ArchRule samplersDoNotDependOnExport =
      noClasses()
          .that()
          .resideInAnyPackage("io.meshspan.sdk.sampling", "io.meshspan.sdk.tail")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.meshspan.sdk", "io.opentelemetry.sdk.trace.export");

  @ArchTest
  static final ArchRule redactionDependsOnlyOnTheCatalogAndSpanFlags =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.sdk.redaction")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.meshspan..")
                  .and(
                      not(
                          resideInAnyPackage(
                              "io.meshspan.sdk.redaction",
                              "io.meshspan.sdk.settings",
                              "io.meshspan.api.catalog")))
                  .and(not(type(TextFile.class)))
                  .and(not(type(Flagged.class)))
                  .and(not(type(DelegatingSpan.class))));

  @ArchTest
  static final ArchRule settingsDoNotDependOnTheirUsers =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.sdk.settings")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.meshspan..")
                  .and(not(resideInAPackage("io.meshspan.sdk.settings")))
                  .and(not(type(NearestName.class)))
                  .and(not(type(SpanCatalog.class))));

  @ArchTest
  static final ArchRule otlpDependsOnNoOtherPackage =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.sdk.otlp")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.meshspan..").and(not(resideInAPackage("io.meshspan.sdk.otlp"))));

  @ArchTest
  static final ArchRule theSpoolDependsOnNeitherSpansNorExporters =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.sdk.spool")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.meshspan..", "io.opentelemetry..")
                  .and(not(resideInAnyPackage("io.meshspan.sdk.spool", "io.meshspan.log"))));

  @ArchTest
  static final ArchRule theEngineDependsOnOneTypeOfTheApiAndNotOnExport =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.sdk.engine")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.meshspan..")
                  .and(not(resideInAnyPackage("io.meshspan.sdk.engine", "io.meshspan.sdk.otlp")))
                  .and(not(type(DirectTracer.class))));

  @ArchTest
  static final ArchRule noClassHasMutableStatics = fields().that().areStatic().should().beFinal();
}
