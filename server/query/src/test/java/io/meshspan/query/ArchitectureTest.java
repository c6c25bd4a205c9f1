package io.meshspan.query;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.concurrent.atomic.AtomicReference;

@AnalyzeClasses(
    packages = "io.meshspan.query",
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
  @ArchTest
  static final ArchRule queriesWorkOnAnyStore =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "..store.memory..", "..store.disk..", "..store.segment..", "..store.clickhouse..")
          .because("all stores must give the same answers");

  @ArchTest
  static final ArchRule noCycles = slices().matching("io.meshspan.(**)").should().beFreeOfCycles();

  @ArchTest static final ArchRule noMutableStatics = fields().that().areStatic().should().beFinal();

  @ArchTest
  static final ArchRule noHolders =
      noFields()
          .that()
          .areStatic()
          .should()
          .haveRawType(JavaClass.Predicates.assignableTo(AtomicReference.class))
          .because("a final holder is still global state");
}
