package io.meshspan.query.traceql.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.SpanPredicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data that a store gets for a comparison. */
final class ComparisonBoundsTest {
  private static SpanPredicate predicate(String condition) {
    return TraceQl.parse("{ " + condition + " }").requiredPredicate();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      span.k = "a"      ; TextIn[texts=[a]]
      span.k = 5.0      ; TextIn[texts=[5]]
      span.k = true     ; TextIn[texts=[true]]
      span.k = 0        ; NumberRange[min=0.0, max=0.0]
      span.k > 499      ; NumberRange[min=499.0, max=Infinity]
      499 > span.k      ; NumberRange[min=-Infinity, max=499.0]
      span.k =~ "a|a"   ; TextIn[texts=[a]]
      span.k =~ "a.*"   ; Regex[pattern=a.*]
      span.k !~ "a"     ; Unbounded[]
      span.k != 5       ; Unbounded[]
      span.k > "a"      ; Unbounded[]
      span.k != nil     ; Unbounded[]
      """)
  void anAttributeHasABound(String condition, String bound) {
    assertThat(((SpanPredicate.OnAttribute) predicate(condition)).bound()).hasToString(bound);
  }

  @ParameterizedTest
  @CsvSource({
    "duration > 2us, 2001, 9223372036854775807",
    "2us > duration, 0, 1999",
    "duration <= 2us, 0, 2000",
    "duration = 2us, 2000, 2000"
  })
  void aDurationHasLimits(String condition, long min, long max) {
    assertThat(predicate(condition)).isEqualTo(SpanPredicate.OnDuration.between(min, max));
  }
}
