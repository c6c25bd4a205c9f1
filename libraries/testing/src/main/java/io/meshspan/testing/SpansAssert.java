package io.meshspan.testing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Assertions for the recorded spans, by family. Immutable.
 *
 * <pre>{@code
 * assertThat(spans).within(Duration.ofSeconds(10)).raft().logReplication().hasEntriesCount(3);
 * }</pre>
 */
public final class SpansAssert extends FamilyAsserts {
  private final Recorded recorded;

  SpansAssert(Recorded recorded) {
    this.recorded = recorded;
  }

  /**
   * For spans that are recorded elsewhere, for example by OpenTelemetry's extension: {@code
   * SpansAssert.of(otelTesting::getSpans)}.
   *
   * @param ended supplies the ended spans; called repeatedly while waiting
   */
  public static SpansAssert of(Supplier<? extends Collection<SpanData>> ended) {
    return new SpansAssert(new Recorded(ended, Optional.empty(), Duration.ZERO, any -> true, true));
  }

  /**
   * Waits up to this time for each assertion to become true, for spans that end on other threads.
   */
  public SpansAssert within(Duration limit) {
    return new SpansAssert(recorded.within(limit));
  }

  /** Requires a span with this name. */
  public NamedSpanAssert span(String name) {
    return new NamedSpanAssert(this, name);
  }

  /** Requires that no span with this name has ended. */
  public void hasNoSpan(String name) {
    recorded.hasNone(name);
  }

  /** Requires that no invariant is violated, and that at least one has spans to compare. */
  public void satisfies(Invariant first, Invariant... more) {
    recorded.satisfy(Stream.concat(Stream.of(first), Stream.of(more)).toList());
  }

  /** Requires that no span has ended. */
  public void isEmpty() {
    recorded.isEmpty();
  }

  @Override
  SpansAssert spans() {
    return this;
  }

  Recorded recorded() {
    return recorded;
  }
}
