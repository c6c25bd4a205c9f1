package io.meshspan.query.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RootErrorTest {
  private static final TraceId TRACE = new TraceId(1, 1);

  private static SpanBuilder span(long id, String service, long start, long end) {
    return Span.builder(TRACE, new SpanId(id), "a")
        .parent(id == 1 ? Optional.empty() : Optional.of(new SpanId(id - 1)))
        .resource(Resource.ofService(service))
        .times(start, end);
  }

  /** The call starts at 1,100 on the caller's clock. */
  @ParameterizedTest
  @CsvSource({"1110, 1150, true", "9000, 1150, true", "1110, 1050, false", "10, 1050, false"})
  void aCallersExceptionCountsIfItFollowsTheCallWhateverTheCalleesClockSays(
      long calleeStart, long thrownAt, boolean isFound) {
    Event thrown =
        new Event("exception", thrownAt, List.of(Attribute.of("exception.type", "Boom")), 0);
    Span callee =
        span(3, "stock", calleeStart, calleeStart + 10)
            .attributes(List.of(Attribute.of("http.response.status_code", 500)))
            .build();
    List<Span> spans =
        List.of(
            span(1, "web", 1_000, 1_200).events(List.of(thrown)).build(),
            span(2, "web", 1_100, 1_140).build(),
            callee);

    assertThat(RootError.of(new Trace(TRACE, spans)))
        .contains(new RootError(callee, Optional.of("Boom").filter(any -> isFound)));
  }
}
