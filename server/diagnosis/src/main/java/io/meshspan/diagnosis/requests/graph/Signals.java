package io.meshspan.diagnosis.requests.graph;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.changepoint.ChangeTest;
import io.meshspan.diagnosis.changepoint.Policy;
import io.meshspan.diagnosis.changepoint.Vote;
import io.meshspan.store.model.Span;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Passes observations to signals, and evaluates the signals with a recent bad one. */
public final class Signals {
  /** A slowdown that lasts this long is the new normal. */
  public static final long SLOW_IS_ADOPTED = 60 * MINUTE;

  public static final long FAILING_IS_ADOPTED = 24 * 60 * MINUTE;

  private static final int MAX_CONTRASTS = 200;
  private static final int MAX_ACTIVE = 20_000;

  /**
   * Slow requests are rare by definition, hence the prior. Up to a tenth may still be slow
   * normally.
   */
  private static final Policy SLOW = new Policy(0.1, 4, 0.005, 20, 0.25, SLOW_IS_ADOPTED);

  /**
   * For a group in which all requests are slow, such as one tenant's. That is not chance, so a
   * smaller share counts.
   */
  private static final Policy SLOW_GROUP = new Policy(0.03, 8, 0.005, 20, 1, SLOW_IS_ADOPTED);

  private static final Policy SKIPPED = new Policy(0.01, 4, 0.0005, 0, 0.8, 10 * MINUTE);

  private final Policy failing;
  private final Runnable onDropped;
  private final Set<Signal> active = new LinkedHashSet<>();
  private int contrasts;

  public Signals(double minErrorShare, Runnable onDropped) {
    this.failing = new Policy(minErrorShare, 4, 0.005, 0, 0.5, FAILING_IS_ADOPTED);
    this.onDropped = onDropped;
  }

  /**
   * Adds an observation, unless the signal's last one had the same trace and second.
   *
   * @param example is called only for a bad observation
   */
  public void vote(
      Signal signal,
      Vote vote,
      Span request,
      ServiceProcess process,
      Supplier<BadRequest> example) {
    // Some programs continue one trace for hours.
    long voter = request.traceId().low() ^ (request.endEpochNanos() / SECOND);
    if (signal.lastVoter == voter) {
      return;
    }
    signal.lastVoter = voter;
    if (vote.isBad() && !signal.isActive()) {
      if (active.size() >= MAX_ACTIVE) {
        onDropped.run();
        return;
      }
      signal.examples = new ArrayDeque<>(2);
      active.add(signal);
    }
    signal.test.add(vote);
    if (vote.isBad() && signal.wantsExample(vote.end())) {
      signal.addExample(example.get());
    }
    if (signal.contrast != null && signal.test.isOngoing()) {
      signal.contrast.add(request, process, vote);
    }
  }

  /** Evaluates the detectors, and passes on the signals whose change has become the new normal. */
  public void evaluate(long now, Consumer<Signal> onAdopted) {
    for (Iterator<Signal> all = active.iterator(); all.hasNext(); ) {
      Signal signal = all.next();
      ChangeTest.State state = signal.test.evaluate(policyOf(signal), now);
      updateContrast(signal);
      if (state == ChangeTest.State.ADOPTED) {
        signal.adoptedAt = now;
        onAdopted.accept(signal);
      }
      if (state == ChangeTest.State.ADOPTED || state == ChangeTest.State.IDLE) {
        signal.examples = null;
        all.remove();
      }
    }
  }

  private Policy policyOf(Signal signal) {
    return switch (signal.measure) {
      case OWN_TIME, CALL_TIME, HARM ->
          signal.contrast != null && signal.contrast.isOneGroup() ? SLOW_GROUP : SLOW;
      case STALLS, QUEUE_WAIT -> SLOW;
      case OWN_FAILURE, CALL_FAILURE -> failing;
      case SKIPPED_CALLS -> SKIPPED;
    };
  }

  private void updateContrast(Signal signal) {
    boolean needsOne = signal.test.isNotable();
    if (!needsOne && signal.contrast != null) {
      signal.contrast = null;
      contrasts--;
    } else if (needsOne
        && signal.contrast == null
        // Half of the limit is reserved for confirmed changes, since suspicions are frequent.
        && contrasts < (signal.test.isChanged() ? MAX_CONTRASTS : MAX_CONTRASTS / 2)) {
      signal.contrast = new Contrast();
      contrasts++;
    }
  }

  /** Returns the signals with at least weak evidence of a change. */
  public Stream<Signal> suspicious() {
    return active.stream().filter(each -> each.test.isSuspicious());
  }
}
