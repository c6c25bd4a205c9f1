package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * An interval in which no spans of a node arrived, and what later spans reveal about it. The node
 * was frozen if operations lasted through the gap. It was working if operations began or ended in
 * it.
 */
public final class Gap {
  private static final int SLICES = 256;

  /** Operations that were frozen end within this time of each other, and arrive in one batch. */
  private static final long RESUMING = 6 * SECOND;

  /** One or two long calls may be polls. */
  private static final int MIN_BLOCKED_CALLS = 3;

  private final long from;
  private final long length;
  private final long usual;
  private final long returnedAt;
  private final BitSet slicesWithWork = new BitSet(SLICES);
  private final List<Span> covering = new ArrayList<>();
  private long until;
  private boolean wasWaiting;
  private int earlierCalls;
  private SpanRef delayedCall; // null if there is none

  /**
   * Creates a gap.
   *
   * @param from the end of the last span before it
   * @param length its length, by arrival times
   * @param usual the longest time without spans that is still normal
   */
  Gap(long from, long length, long usual, long returnedAt) {
    this.from = from;
    this.length = length;
    this.usual = usual;
    this.returnedAt = returnedAt;
    this.until = from + length;
  }

  void add(Span span, long now) {
    long start = span.startEpochNanos();
    long end = span.endEpochNanos();
    if (start > from + length) {
      return;
    }
    markWork(start);
    markWork(end);
    boolean endsWithGap = end > from + length / 2 && end > from + length - RESUMING - usual;
    if (endsWithGap) {
      until = Math.min(until, end);
    }
    if (endsWithGap
        && start < from + usual
        && end - start > length / 2
        && now - returnedAt <= RESUMING) {
      if (waitsForAnotherProcess(span)) {
        wasWaiting = true;
        // A background poll has no parent, and blocks no worker.
        boolean isOfWorker = span.kind() == SpanKind.CLIENT && span.parent().isPresent();
        earlierCalls += isOfWorker && start < from - SECOND ? 1 : 0;
      } else if (covering.size() < 2
          && !isStream(span)
          && covering.stream().noneMatch(each -> each.traceId().equals(span.traceId()))) {
        covering.add(span);
      }
    }
  }

  /** A producer's span counts too: it may last until a broker acknowledges the message. */
  private static boolean waitsForAnotherProcess(Span span) {
    SpanKind kind = span.kind();
    return kind == SpanKind.CLIENT || kind == SpanKind.PRODUCER || kind == SpanKind.CONSUMER;
  }

  /** A request that was already long when the gap began is no evidence of a freeze. */
  private boolean isStream(Span span) {
    return span.kind() == SpanKind.SERVER && span.startEpochNanos() < from - usual;
  }

  /** Records a request that began {@code delay} after it was sent, while its caller waited. */
  public void addDelayedCall(SpanRef request, long start, long delay) {
    if (delay > length / 2 && Math.abs(start - until) < usual) {
      delayedCall = request;
    }
  }

  /** A request that was sent during the gap, and began only after it. */
  public Optional<SpanRef> delayedCall() {
    return Optional.ofNullable(delayedCall);
  }

  private void markWork(long time) {
    if (time > from && time < from + length) {
      slicesWithWork.set((int) ((double) (time - from) / length * SLICES));
    }
  }

  /** Returns true if late spans show that the node worked throughout the gap. */
  public boolean isFilled() {
    int longest = 0;
    for (int slice = 0; slice < SLICES; ) {
      int next = slicesWithWork.nextSetBit(slice);
      int end = next < 0 ? SLICES : next;
      longest = Math.max(longest, end - slice);
      slice = end + 1;
    }
    return length / SLICES * longest <= Math.min(usual, length / 2);
  }

  /**
   * Up to two spans of different traces that lasted through the gap. There are none if the node was
   * waiting for an answer or a message, which explains them.
   */
  public List<Span> coveringSpans() {
    return wasWaiting ? List.of() : List.copyOf(covering);
  }

  /** Whether its calls had been piling up before the gap, so that all its workers were waiting. */
  public boolean wasBlocked() {
    return earlierCalls >= MIN_BLOCKED_CALLS;
  }

  /** Returns true if the gap is long enough to count even if no peer failed to reach the node. */
  public boolean isLong() {
    return until - from > 2 * usual;
  }

  public long from() {
    return from;
  }

  public long until() {
    return until;
  }

  public long returnedAt() {
    return returnedAt;
  }
}
