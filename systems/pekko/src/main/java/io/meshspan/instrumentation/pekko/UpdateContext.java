package io.meshspan.instrumentation.pekko;

import io.meshspan.api.propagation.TraceContext;
import java.time.Instant;
import java.util.Comparator;

/**
 * The trace context and the time of one update of a replicated value.
 *
 * @param trace the span of the update
 * @param time by the clock of the updating node, in whole microseconds
 */
record UpdateContext(TraceContext trace, Instant time) {
  /** Newest first. The order is the same on every node, so all nodes keep the same updates. */
  static final Comparator<UpdateContext> NEWEST_FIRST =
      Comparator.comparing(UpdateContext::time)
          .reversed()
          .thenComparing(cause -> cause.trace().traceId())
          .thenComparing(cause -> cause.trace().spanId());
}
