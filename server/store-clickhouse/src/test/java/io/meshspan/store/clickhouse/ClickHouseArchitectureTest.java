package io.meshspan.store.clickhouse;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.meshspan.store.segment.EnumCodes;
import java.util.concurrent.atomic.AtomicReference;

@AnalyzeClasses(
    packages = "io.meshspan.store.clickhouse",
    importOptions = ImportOption.DoNotIncludeTests.class)
final class ClickHouseArchitectureTest {
  @ArchTest
  static final ArchRule theClientDependsOnNoLibraryAndNoOtherStore =
      noClasses()
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.resideOutsideOfPackages(
                      "java..",
                      "javax.net.ssl",
                      "io.meshspan.store",
                      "io.meshspan.store.bytes",
                      "io.meshspan.store.clickhouse",
                      "io.meshspan.store.model",
                      "io.meshspan.store.node")
                  .and(not(JavaClass.Predicates.equivalentTo(EnumCodes.class))));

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
