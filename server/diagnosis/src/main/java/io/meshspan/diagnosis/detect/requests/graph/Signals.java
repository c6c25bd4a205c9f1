package io.meshspan.diagnosis.detect.requests.graph;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.changepoint.ChangeDetector;
import io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.AlertStage;
import io.meshspan.diagnosis.baseline.changepoint.ChangePolicy;
import io.meshspan.diagnosis.baseline.changepoint.ChangePolicy.Floor;
import io.meshspan.diagnosis.baseline.changepoint.Observation;
import io.meshspan.diagnosis.support.Consumption;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Passes observations to signals, and evaluates the signals with a recent bad one. */
public final class Signals {
  /** A slowdown that lasts this long without an alert is the new normal. */
  private static final long SLOWDOWN_NORMAL_AFTER = 60 * MINUTE;

  private static final long FAILURES_NORMAL_AFTER = 24 * 60 * MINUTE;

  /**
   * Some healthy operations answer with errors this often. More is a fault, even if it was always
   * so.
   */
  private static final double MAX_NORMAL_FAILURES = 1.0 / 3;

  /** An operation is no longer called after this time, which covers common timeouts. */
  private static final long MIN_QUIET = 30 * SECOND;

  /** A consumer without messages may be stuck, and an alerting route may be called in bursts. */
  private static final long MAX_QUIET = 15 * MINUTE;

  /** Chance makes one gap in 20,000 this many times as long as the mean. */
  private static final int QUIET_GAPS = 10;

  /** Requests that have slowed further send no span for some of their last durations. */
  private static final int QUIET_DURATIONS = 3;

  private static final int MAX_COMPARISONS = 200;
  private static final int MAX_ACTIVE = 20_000;

  /** Failures alert within seconds from this share on, and below it once they have lasted. */
  private static final double SUDDEN_FAILURES = 0.2;

  private static final long LASTING_FAILURES = 90 * SECOND;
  private static final long LASTING_AFTER_RELEASE = 40 * SECOND;

  /** A burst of heavy requests is over before this. */
  private static final Floor LASTING_SLOWNESS = new Floor(0.01, 4 * MINUTE);

  private static final ChangePolicy SLOW = slow(1, false, LASTING_SLOWNESS);

  /** Unlike an operation or a queue, a link has no slow path such as a cache miss. */
  private static final ChangePolicy SLOW_LINK = slow(1, true, LASTING_SLOWNESS);

  private static final ChangePolicy SLOW_QUEUE = slow(1, false, Floor.NONE);
  private static final ChangePolicy DEGRADED =
      slow(MAX_NORMAL_FAILURES, false, new Floor(0.01, MINUTE));

  /**
   * For a group in which all requests are slow, such as one tenant's. That is not chance, so a
   * smaller share counts.
   */
  private static final ChangePolicy SLOW_GROUP =
      new ChangePolicy(
          0.03, 8, 0.005, 20, 1, SLOWDOWN_NORMAL_AFTER, 1, false, false, LASTING_SLOWNESS);

  /** Only its floor applies, and a release must be slower for longer than it takes to warm up. */
  private static final ChangePolicy REGRESSED =
      new ChangePolicy(
          2, 4, 0.1, 0, 0, SLOWDOWN_NORMAL_AFTER, 1, false, false, new Floor(0, 2 * MINUTE));

  private static final ChangePolicy REFUSED =
      new ChangePolicy(
          SUDDEN_FAILURES, 8, 0.005, 0, 0.5, 10 * MINUTE, 1, false, false, new Floor(0.05, MINUTE));
  private static final ChangePolicy SKIPPED =
      new ChangePolicy(0.01, 4, 0.0005, 0, 1, 10 * MINUTE, 1, false, false, Floor.NONE);

  private final ToDoubleFunction<Signal> minErrorShare;
  private final Runnable onDropped;
  private final Set<Signal> active = new LinkedHashSet<>();
  private int comparisons;

  public Signals(ToDoubleFunction<Signal> minErrorShare, Runnable onDropped) {
    this.minErrorShare = minErrorShare;
    this.onDropped = onDropped;
  }

  /**
   * Slow requests are rare by definition, hence the prior. Up to a tenth may still be slow
   * normally.
   */
  private static ChangePolicy slow(double maxNormal, boolean areExtremesRare, Floor floor) {
    return new ChangePolicy(
        0.1, 4, 0.005, 20, 0.25, SLOWDOWN_NORMAL_AFTER, maxNormal, false, areExtremesRare, floor);
  }

  private ChangePolicy failing(Signal signal, long now) {
    double least = minErrorShare.applyAsDouble(signal);
    Floor floor = new Floor(least, LASTING_FAILURES);
    if (signal.measure == Measure.PASSED_FAILURE) {
      floor = new Floor(least, 2 * LASTING_FAILURES); // the callee's signals name the fault better
    } else if (signal.measure == Measure.OWN_FAILURE
        && signal.service.newRelease(now).isPresent()) {
      floor = new Floor(least < SUDDEN_FAILURES ? least / 2 : least, LASTING_AFTER_RELEASE);
    }
    double share = Math.max(least, SUDDEN_FAILURES);
    return new ChangePolicy(
        share,
        4,
        0.005,
        0,
        0.5,
        FAILURES_NORMAL_AFTER,
        Math.max(share, MAX_NORMAL_FAILURES),
        true,
        false,
        floor);
  }

  /**
   * Adds an observation, unless the signal's last one had the same trace and second.
   *
   * @param example is called only for a bad observation
   */
  public void record(
      Signal signal,
      Observation observation,
      Span request,
      ServiceProcess process,
      Supplier<BadRequest> example) {
    // Some programs continue one trace for hours.
    long trace = SpanKeys.of(request.traceId()) ^ (request.endEpochNanos() / SECOND);
    if (signal.lastTrace == trace) {
      return;
    }
    signal.lastTrace = trace;
    signal.observedAt = process.usedAt;
    if (observation.isBad() && !signal.isActive()) {
      // Pooled signals show the fault of any busy operation, and a flood of names adds none.
      if (active.size() >= (signal.isPooled() ? 2 * MAX_ACTIVE : MAX_ACTIVE)) {
        onDropped.run();
        return;
      }
      signal.examples = new ArrayDeque<>(2);
      active.add(signal);
    }
    signal.detector.add(observation);
    boolean isConsumer = request.kind() == SpanKind.CONSUMER;
    if (observation.isBad() && signal.wantsExample(observation.end())) {
      Optional<Consumption> consumed =
          isConsumer ? Optional.of(Consumption.of(request)) : Optional.empty();
      signal.addExample(example.get().with(consumed, process.spanAge()));
    } else if (isConsumer && !observation.isBad() && !signal.detector.isSuspicious()) {
      signal.learnBatch(Consumption.messagesOf(request));
    }
    if (signal.comparison != null && signal.detector.isOngoing()) {
      signal.comparison.add(request, process, observation);
    }
  }

  /** Continues a change that an earlier run of the backend has saved. */
  void resume(Signal signal, String change, long now) {
    signal.detector.resume(change, now);
    signal.isResumed = true;
    signal.examples = new ArrayDeque<>(2);
    active.add(signal);
  }

  /** Makes the present level of a signal its baseline, and of others that show the same fault. */
  public void accept(Signal accepted, long now) {
    List<Signal> others =
        active.stream()
            .filter(each -> !each.isAlerting && showsSameFault(each, accepted))
            .filter(each -> each.detector.isSuspicious() || each.isOfDurations())
            .toList();
    for (Signal each : Stream.concat(Stream.of(accepted), others.stream()).toList()) {
      each.detector.accept();
      each.recoveredAt = NEVER;
      if (each.isOfDurations()) {
        // Learning them again would also take in a further slowdown, or another operation's.
        long[] slow = each.examples().stream().mapToLong(BadRequest::value).toArray();
        each.durations().ifPresent(baseline -> baseline.replaceWith(slow, now));
        each.detector.resetHistory(0, 0);
      } else {
        each.newNormalAt = now;
      }
    }
  }

  private static boolean showsSameFault(Signal other, Signal signal) {
    return other.service.equals(signal.service)
        && switch (other.measure) {
          case STALLS, REGRESSION -> !signal.measure.isOfFailures();
          case PASSED_FAILURE -> other.label.equals(signal.label);
          case OWN_TIME -> signal.measure == other.measure || signal.measure == Measure.REGRESSION;
          default -> other.measure == signal.measure && Objects.equals(other.edge, signal.edge);
        };
  }

  /** Evaluates the detectors, given the signals on which open alerts depend. */
  public void evaluate(Set<Signal> alerting, int services, long now) {
    Map<TracedService, Long> lastHarm = new HashMap<>();
    active.stream()
        .filter(each -> each.detector.isChanged() && each.measure != Measure.SKIPPED_CALLS)
        .filter(each -> each.isAlerting || each.measure != Measure.REFUSALS)
        .forEach(each -> lastHarm.merge(each.service, each.changePoint().lastBad(), Math::max));
    for (Iterator<Signal> all = active.iterator(); all.hasNext(); ) {
      Signal signal = all.next();
      boolean wasChanged = signal.detector.isChanged();
      signal.isAlerting = wasChanged && alerting.contains(signal);
      signal.lastBad = wasChanged ? signal.changePoint().lastBad() : signal.lastBad;
      ChangeDetector.State state =
          signal.detector.evaluate(policyOf(signal, now), alertOf(signal), services, now);
      if (wasChanged) {
        signal.recoveredAt = signal.detector.isChanged() ? NEVER : now;
      }
      if (signal.detector.isChanged()
          && (signal.isAlerting || state == ChangeDetector.State.CHANGED)
          && isNoLongerCalled(signal, lastHarm.getOrDefault(signal.service, now), now)) {
        state = signal.detector.abandon();
        // Other replicas serve the requests of one that has left.
        signal.recoveredAt = signal.hasLeft(now) ? now : NEVER;
      }
      signal.isAlerting &= signal.detector.isChanged();
      signal.isResumed &= signal.isAlerting;
      signal.isExplained &= state == ChangeDetector.State.CHANGED;
      updateComparison(signal);

      if (state == ChangeDetector.State.NEW_NORMAL) {
        signal.newNormalAt = now;
      }
      if (state == ChangeDetector.State.NEW_NORMAL || state == ChangeDetector.State.IDLE) {
        signal.examples = null;
        all.remove();
      }
    }
  }

  private static AlertStage alertOf(Signal signal) {
    if (!signal.isAlerting) {
      return AlertStage.NONE;
    }
    return signal.strongest != null && signal.strongest.recoveredAt - signal.lastBad > MIN_QUIET / 3
        ? AlertStage.ENDING
        : AlertStage.FIRING;
  }

  /** Whether a service has gone on serving requests without harm, and without this signal's. */
  private static boolean isNoLongerCalled(Signal signal, long lastHarm, long now) {
    long servedAt = signal.service.failures.detector.lastObservedAt();
    long gap = signal.changePoint().meanGap();
    // A gap in the data does not count.
    long step = Math.min(servedAt - signal.servedAt, Math.max(MIN_QUIET / 3, gap));
    long sinceCalled = servedAt - Math.max(lastHarm, signal.detector.lastObservedAt());
    signal.quiet = Math.max(0, Math.min(sinceCalled, signal.quiet + step));
    signal.servedAt = servedAt;
    boolean mayStillCome =
        signal.measure == Measure.QUEUE_WAIT
            || (signal.isAlerting && !signal.hasLeft(now))
            || signal.examples().stream()
                .anyMatch(
                    each ->
                        each.consumed().isPresent()
                            || signal.quiet <= QUIET_DURATIONS * each.span().durationNanos());
    return signal.quiet > Math.max(mayStillCome ? MAX_QUIET : MIN_QUIET, QUIET_GAPS * gap)
        && (!signal.isAlerting || signal.service.activeProcesses().anyMatch(it -> it.isWarm(now)));
  }

  private ChangePolicy policyOf(Signal signal, long now) {
    return switch (signal.measure) {
      case OWN_TIME -> unlessOneGroup(signal, SLOW);
      case CALL_TIME ->
          unlessOneGroup(signal, signal.edge.callee instanceof TracedService ? SLOW_LINK : SLOW);
      case DEGRADATION -> unlessOneGroup(signal, DEGRADED);
      case STALLS -> SLOW;
      case QUEUE_WAIT -> SLOW_QUEUE;
      case REGRESSION -> REGRESSED;
      case REFUSALS -> REFUSED;
      case OWN_FAILURE, PASSED_FAILURE, CALL_FAILURE -> failing(signal, now);
      case SKIPPED_CALLS -> SKIPPED;
    };
  }

  private static ChangePolicy unlessOneGroup(Signal signal, ChangePolicy policy) {
    return signal.comparison != null && signal.comparison.isOneGroup() ? SLOW_GROUP : policy;
  }

  private void updateComparison(Signal signal) {
    boolean needsOne = signal.detector.isNotable();
    if (!needsOne && signal.comparison != null) {
      signal.comparison = null;
      comparisons--;
    } else if (needsOne
        && signal.comparison == null
        // Half of the limit is reserved for confirmed changes, since suspicions are frequent.
        && comparisons < (signal.detector.isChanged() ? MAX_COMPARISONS : MAX_COMPARISONS / 2)) {
      signal.comparison = new FeatureComparison();
      comparisons++;
    }
  }

  /** Returns the signals with at least weak evidence of a change. */
  public Stream<Signal> suspicious() {
    return active.stream().filter(each -> each.detector.isSuspicious());
  }

  /** Counts the operations whose normal share of failures would be a finding if it were new. */
  public long steadilyFailing() {
    return active.stream()
        .filter(each -> each.measure == Measure.OWN_FAILURE && !each.label.isEmpty())
        .filter(
            each ->
                !each.detector.isChanged()
                    && each.detector.usualShare()
                        >= Math.max(minErrorShare.applyAsDouble(each), SUDDEN_FAILURES))
        .count();
  }
}
