package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Span;
import java.util.List;

/**
 * A node's latest span of one kind.
 *
 * @param at when it arrived
 */
record Latest(Node node, Span span, long at) {
  /** Allows for an exporter that sends every five seconds. */
  private static final long MAX_AGE = 8 * SECOND;

  /** Whether it still describes the node. */
  boolean isCurrent(long now) {
    return now - at <= MAX_AGE && node.isSending(now) && at >= node.startedAt() - SECOND;
  }

  /** Spans of one batch are in no order. */
  boolean isNewerThan(Span other, long now) {
    return span.endEpochNanos() > other.endEpochNanos() && now - at <= MAX_AGE;
  }

  /** Returns 0 if there is none. */
  long count(String key) {
    return Math.max(0, (long) Attributes.number(span, key));
  }

  /** An attribute in seconds, as nanoseconds; 0 if there is none. */
  long nanos(String key) {
    return Times.bounded((long) (Attributes.number(span, key) * SECOND));
  }

  List<String> names(String key) {
    return Attributes.texts(span, key);
  }

  SpanRef ref() {
    return SpanRef.of(span, node.name());
  }
}
