package io.meshspan.backend.receive.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.Arrivals;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ArrivalCounterTest {
  private static final long SECOND = 1_000_000_000L;

  private long second = 600;
  private final ArrivalCounter counter = new ArrivalCounter(() -> Instant.ofEpochSecond(second));

  /** The spans start at 1 s, 2 s and so on. */
  private static DecodedBatch batch(String... services) {
    DecodedBatch batch = new DecodedBatch(ReceiveLimits.standard());
    for (int i = 1; i <= services.length; i++) {
      batch.add(
          Span.builder(new TraceId(0, i), new SpanId(1), "GET")
              .times(i * SECOND, i * SECOND)
              .resource(Resource.ofService(services[i - 1]))
              .build());
    }
    return batch;
  }

  @Test
  void aMixedBatchCountsForEachOfItsServicesEvenIfAllSpansOfOneAreRefused() {
    DecodedBatch batch = batch("web", "stock", "web");
    batch.reject(RejectReason.NO_START, "mailer");
    batch.reject(RejectReason.NO_START, "");
    counter.add(batch);

    Optional<Long> now = Optional.of(600 * SECOND);
    Map<String, Long> refused = Map.of("start time is missing", 1L);
    assertThat(counter.arrivals())
        .containsExactly(
            new Arrivals("mailer", 0, refused, 0, Optional.empty(), Optional.empty()),
            new Arrivals("stock", 1, Map.of(), 0.2, now, Optional.of(2 * SECOND)),
            new Arrivals("web", 2, Map.of(), 0.4, now, Optional.of(3 * SECOND)));
  }

  @Test
  void theRateFollowsTheLastTwoMinutesAndFallsToZeroInSilence() {
    for (; second < 900; second++) {
      counter.add(second < 780 ? batch("web") : batch("web", "web"));
    }
    assertThat(counter.arrivals().get(0).spansPerSecond()).isEqualTo(2);

    second += 120;
    assertThat(counter.arrivals().get(0).spansPerSecond()).isZero();
    assertThat(counter.arrivals().get(0).lastReceived()).contains(899 * SECOND);
  }

  @Test
  void ofTooManyServicesTheOneThatWasSilentLongestIsForgotten() {
    counter.add(batch("web", "gone"));
    for (int i = 1; i < ArrivalCounter.MAX_SERVICES; i++) {
      counter.add(batch("web", "job-" + i));
    }

    assertThat(counter.arrivals())
        .hasSize(ArrivalCounter.MAX_SERVICES)
        .map(Arrivals::service)
        .contains("web")
        .doesNotContain("gone");
  }
}
