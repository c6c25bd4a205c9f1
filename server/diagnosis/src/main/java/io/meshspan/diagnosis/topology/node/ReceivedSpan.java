package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.model.Freshness;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import java.util.List;

/**
 * A span and the node that sent it.
 *
 * @param at when it arrived, by the backend's clock
 */
public record ReceivedSpan(Node node, Span span, long at) {
  /** Whether it is recent, and from the node's running process. */
  public boolean isCurrent(long now) {
    boolean isRecent = !Freshness.BATCH.isStale(at, now) || node.isWatched();
    return isRecent && node.isSending(now) && at >= node.startedAt() - SECOND;
  }

  /** Like {@link #isCurrent}, but tolerates a late batch, so that a figure does not flicker. */
  public boolean isRecent(long now) {
    return node.isUp() && (node.isWatched() || !Freshness.MEMBER.isStale(at, now));
  }

  /** Whether a span that arrives now is older than this one. Batches are not sorted. */
  public boolean isNewerThan(Span other, long now) {
    return span.endEpochNanos() > other.endEpochNanos() && !Freshness.BATCH.isStale(at, now);
  }

  /** Returns 0 if the attribute is absent. */
  public long count(String key) {
    return Math.max(0, (long) Attributes.number(span, key));
  }

  /** Converts an attribute from seconds to nanoseconds. Returns 0 if it is absent. */
  public long nanos(String key) {
    return Times.bounded((long) (Attributes.number(span, key) * SECOND));
  }

  public List<String> names(String key) {
    return Attributes.texts(span, key);
  }

  public SpanRef ref() {
    return SpanRef.of(span, node.name());
  }

  public SpanFields fields() {
    return key -> Attribute.find(span.attributes(), key);
  }

  /** The span's end, by its node's clock. */
  public long end() {
    return span.endEpochNanos();
  }
}
