package io.meshspan.query.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.TraceComparison.Operation;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TraceComparisonTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          db.query.text | SELECT t1.a FROM t1 WHERE id = 17     | SELECT t1.a FROM t1 WHERE id = ?
          db.statement  | SELECT a FROM t WHERE b = 'it' OR 1.5 | SELECT a FROM t WHERE b = ? OR ?
          db.statement  | SELECT a FROM t WHERE b IN (1, 2,3)   | SELECT a FROM t WHERE b IN (?)
          db.statement  | SELECT a FROM t WHERE b IN ($1, $2)   | SELECT a FROM t WHERE b IN ($?)
          db.statement  | GET cart:abcdef01-2345-6789           | GET cart:?
          """)
  void statementsThatDifferOnlyInValuesAreOneOperation(String key, String text, String expected) {
    Span span =
        Span.builder(new TraceId(1, 1), new SpanId(1), "SELECT")
            .attributes(List.of(Attribute.of(key, text)))
            .build();

    assertThat(Operation.of(span, new OperationNames()).statement()).isEqualTo(expected);
  }

  @Test
  void theReportOfASlowSpanIsNoOperation() {
    TraceId id = new TraceId(1, 1);
    Span request = Span.builder(id, new SpanId(1), "GET /orders").build();
    Span report =
        Span.builder(id, new SpanId(2), "runtime.open_span")
            .parent(Optional.of(request.spanId()))
            .build();
    try (SpanStore store = new MemoryStore(new StoreLimits(10, 10, 1 << 20))) {
      Trace slow = new Trace(id, List.of(request, report));

      assertThat(TraceComparison.of(slow, slow, QueryService.of(store)).rows())
          .extracting(row -> row.operation().name())
          .containsExactly("GET /orders");
    }
  }

  @Test
  void namesThatDifferOnlyInIdsAreOneOperation() {
    Span span = Span.builder(new TraceId(1, 1), new SpanId(1), "GET /orders/17").build();

    assertThat(Operation.of(span, new OperationNames()).name()).isEqualTo("GET /orders/{id}");
  }

  @Test
  void aServerSpanWithoutARouteIsNamedByItsPath() {
    Span span =
        Span.builder(new TraceId(1, 1), new SpanId(1), "POST")
            .kind(SpanKind.SERVER)
            .attributes(List.of(Attribute.of("url.path", "/carts/17")))
            .build();

    assertThat(Operation.of(span, new OperationNames()).name()).isEqualTo("POST /carts/{id}");
  }
}
