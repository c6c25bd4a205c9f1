package io.meshspan.diagnosis.detect.ml;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.RecentValues;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds inferences that became slow when one possible cause grew, such as the input's size. It
 * compares a window of the latest inferences with a baseline of earlier ones.
 */
final class Slowdown {
  private static final int WINDOW = 20;

  /** Far more than are needed to continue, so that a finding does not flap. */
  private static final int AFFECTED_TO_START = 15;

  private static final int AFFECTED_TO_CONTINUE = 5;
  private static final int MIN_BASELINE = 20;
  private static final int MAX_BASELINE = 300;
  private static final int SLOW_FACTOR = 3;

  /** Scheduling noise alone can triple the latency of a tiny model. */
  private static final long MIN_SLOWDOWN = 5 * MILLI;

  /** A cause has grown if it is more than twice this quantile of its baseline. */
  private static final double HIGH_QUANTILE = 0.9;

  private final ModelReporter reporter;
  private final String kind;
  private final Sentence sentence;
  private final ToLongFunction<ModelCall> cause;
  private final Deque<ModelCall> window = new ArrayDeque<>();
  private RecentValues usualCauses = new RecentValues(MAX_BASELINE);
  private UsualDurations usualDurations = new UsualDurations(MAX_BASELINE);
  private long causeLimit = Long.MAX_VALUE;
  private long learnedAt;
  private long reportedAt;
  private long since; // 0 outside an episode
  private boolean isAlerting;

  /** The baseline from before the episode, as its finding stores it. */
  private String baseline = "";

  Slowdown(
      ModelReporter reporter, String kind, Sentence sentence, ToLongFunction<ModelCall> cause) {
    this.reporter = reporter;
    this.kind = kind;
    this.sentence = sentence;
    this.cause = cause;
  }

  void onInference(ModelCall call, long now) {
    if (call.isFailed() || cause.applyAsLong(call) <= 0) {
      return;
    }
    Optional<String> ofAlert = reporter.baselineOfAlert(kind, now);
    ofAlert.filter(each -> !each.equals(baseline)).ifPresent(this::restore);
    isAlerting = ofAlert.isPresent();
    if (!isAffected(call)) {
      reporter.observe(kind, Outcome.HEALTHY, now);
    }
    if (!isAlerting
        && !window.isEmpty()
        && call.start() - window.getLast().end() > ModelReporter.MAX_GAP) {
      window.forEach(this::learn);
      window.clear();
      since = 0;
    }
    window.addLast(call);
    if (window.size() > WINDOW) {
      learn(window.removeFirst());
    }
    if (since != 0 || isAffected(call)) {
      evaluate(call, now);
    }
  }

  /** Learns the baseline anew, if its alert has just been accepted. */
  void accept(String acceptedKind, long now) {
    if (acceptedKind.equals(kind) && isAlerting && reporter.baselineOfAlert(kind, now).isEmpty()) {
      isAlerting = false;
      since = 0;
      forgetBaseline();
      window.forEach(this::learn);
    }
  }

  private void forgetBaseline() {
    usualCauses = new RecentValues(MAX_BASELINE);
    usualDurations = new UsualDurations(MAX_BASELINE);
    causeLimit = Long.MAX_VALUE;
  }

  private String storedBaseline() {
    return LongStream.concat(
            LongStream.of(usualCauses.quantile(0.5), causeLimit / 2), usualDurations.toNumbers())
        .mapToObj(Long::toString)
        .collect(Collectors.joining(" "));
  }

  private void restore(String stored) {
    long[] numbers = Stream.of(stored.split(" ")).mapToLong(Long::parseLong).toArray();
    forgetBaseline();
    baseline = stored;
    causeLimit = 2 * numbers[1];
    for (int i = 0; i < MIN_BASELINE; i++) {
      usualCauses.add(numbers[i < HIGH_QUANTILE * MIN_BASELINE ? 0 : 1]);
    }
    for (int i = 2; i < numbers.length; i += 2) {
      usualDurations.restore(numbers[i], numbers[i + 1]);
    }
  }

  private boolean isAffected(ModelCall call) {
    return cause.applyAsLong(call) > causeLimit && isSlow(call);
  }

  private boolean isSlow(ModelCall call) {
    long usual = usualDurations.of(call);
    return call.duration() >= Math.max(SLOW_FACTOR * usual, usual + MIN_SLOWDOWN);
  }

  /** Takes one call a second, so that the baseline covers minutes at any rate. */
  private void learn(ModelCall call) {
    if (since != 0
        || isAlerting
        || (usualCauses.size() >= MIN_BASELINE && call.end() - learnedAt < SECOND)) {
      return;
    }
    learnedAt = call.end();
    usualCauses.add(cause.applyAsLong(call));
    usualDurations.add(call);
    if (usualCauses.size() >= MIN_BASELINE) {
      causeLimit = 2 * usualCauses.quantile(HIGH_QUANTILE);
    }
  }

  private void evaluate(ModelCall latest, long now) {
    List<ModelCall> affected = window.stream().filter(this::isAffected).toList();
    if (affected.size() < (since == 0 && !isAlerting ? AFFECTED_TO_START : AFFECTED_TO_CONTINUE)) {
      since = 0;
      return;
    }
    if (since == 0) {
      since = affected.get(0).start();
      baseline = isAlerting ? baseline : storedBaseline();
    }
    if (isAffected(latest) && now != reportedAt) {
      reportedAt = now;
      Statement statement =
          sentence.with(
              reporter.node(),
              reporter.model(),
              Duration.ofNanos(median(affected, ModelCall::duration)),
              Duration.ofNanos(median(affected, usualDurations::of)),
              median(affected, cause),
              usualCauses.quantile(0.5));
      reporter.report(kind, since, ModelReporter.SUSTAINED, latest, statement, baseline, now);
    }
  }

  private static long median(List<ModelCall> calls, ToLongFunction<ModelCall> value) {
    return calls.stream().mapToLong(value).sorted().toArray()[calls.size() / 2];
  }
}
