package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** A service's latest outgoing calls that failed without a response. */
final class UnansweredCalls {
  private static final int KEPT = 64;
  private static final int MIN_CALLS = 3;

  /** The period over which the normal failure rate is measured. */
  private static final long PAST = 10 * MINUTE;

  /** Calls time out, and load balancers notice, within this time of a replica's end. */
  private static final long AFTERMATH = 40 * SECOND;

  /** A failed call may arrive before the last batch of the replica that it failed to reach. */
  private static final long EARLY = 5 * SECOND;

  private final Deque<Long> times = new ArrayDeque<>();
  private SpanRef last;

  void add(Span span, Node caller, long now) {
    if (SpanOutcome.isFailure(span)
        && StatusCodes.http(SpanFields.of(span)) == 0
        && CallTarget.of(span).map(each -> each.type() == CallTarget.Type.SERVER).orElse(true)) {
      times.addLast(now);
      last = SpanRef.of(span, caller.name());
      if (times.size() > KEPT) {
        times.removeFirst();
      }
    }
  }

  /** Returns one of the calls, if far more than normal have failed just after this time. */
  Optional<SpanRef> after(long time, long now) {
    long from = time - EARLY;
    if (now - time > AFTERMATH || times.isEmpty() || times.peekLast() < from) {
      return Optional.empty();
    }
    long after = times.stream().filter(each -> each >= from).count();
    long before = times.stream().filter(each -> each < from && each > from - PAST).count();
    long past = times.size() < KEPT ? PAST : Math.max(SECOND, from - times.peekFirst());
    double expected = (double) before * (now - from) / Math.min(past, PAST);
    return after >= (before == 0 ? MIN_CALLS : 2 * MIN_CALLS) + 5 * expected
        ? Optional.of(last)
        : Optional.empty();
  }
}
