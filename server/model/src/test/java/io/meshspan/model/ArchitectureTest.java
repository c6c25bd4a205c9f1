package io.meshspan.model;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(
    packages = {"io.meshspan.model", "io.meshspan.store.model", "io.meshspan.store.node"},
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule theModelUsesNeitherFilesNorTheNetwork =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("java.net..", "java.nio.file..", "java.nio.channels..");

  @ArchTest
  static final ArchRule spansDoNotDependOnWhatIsDerivedFromThem =
      noClasses()
          .that()
          .resideInAPackage("io.meshspan.store.model")
          .should()
          .dependOnClassesThat()
          .resideOutsideOfPackages("java..", "io.meshspan.store.model", "io.meshspan.model.names");

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();
}
