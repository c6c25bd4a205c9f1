package io.meshspan.instrumentation.ratis;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(
    packages = "io.meshspan.instrumentation.ratis",
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule dependsOnNoSdkAndNoOtherModule =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.opentelemetry.sdk..", "io.meshspan.sdk..", "io.meshspan.backend..", "io.grpc..");

  @ArchTest
  static final ArchRule onlyTheApiIsPublic =
      classes()
          .that()
          .arePublic()
          .should()
          .haveSimpleName("RatisTracing")
          .orShould()
          .haveSimpleName("TracedMessage")
          .orShould()
          .haveSimpleName("TracedGrpc")
          .orShould()
          .haveSimpleName("TracedNetty")
          .orShould()
          .haveSimpleName("TracedWrites")
          .because("Ratis makes the RPC types by their names; users need the others");

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();

  @ArchTest
  static final ArchRule usesNoInternalsOfRatis =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.ratis.server.impl..")
          .because("only what Ratis offers to extend stays in the next version");
}
