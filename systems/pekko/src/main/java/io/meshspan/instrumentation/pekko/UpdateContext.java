package io.meshspan.instrumentation.pekko;

import io.meshspan.api.propagation.TraceContext;
import java.time.Instant;
import java.util.Comparator;

/**
 * The update that caused a change.
 *
 * @param trace the span of the update
 * @param madeAt its time by the clock of its node, in whole microseconds
 */
record Cause(TraceContext trace, Instant madeAt) {
  /** Newest first. The order is the same on every node, so that all keep the same causes. */
  static final Comparator<Cause> NEWEST_FIRST =
      Comparator.comparing(Cause::madeAt)
          .reversed()
          .thenComparing(cause -> cause.trace().traceId())
          .thenComparing(cause -> cause.trace().spanId());
}
