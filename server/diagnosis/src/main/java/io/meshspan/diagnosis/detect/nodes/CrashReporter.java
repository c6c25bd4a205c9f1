package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.detect.nodes.Recurrences.MIN_LOOP;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.nodes.Recurrences.Series;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Restart;
import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.List;

/** Reports processes that were replaced without announcing a stop. A crash loop is one incident. */
final class CrashReporter {
  private static final String KIND = KindNames.KILL;

  /** How long a crash stays open after the restart, if alerting has had no time to notice it. */
  private static final long KEEP_OPEN = MINUTE;

  /** Alertmanager's default group_wait: it notifies nobody of an alert that ends sooner. */
  private static final long NOTICED_OUTAGE = 30 * SECOND;

  private final Reporter reporter;
  private final Recurrences recurrences;

  CrashReporter(Reporter reporter, Recurrences recurrences) {
    this.reporter = reporter;
    this.recurrences = recurrences;
  }

  /**
   * Records a restart.
   *
   * @param isConfirmedByPeer whether others have failed to reach the node
   */
  void add(Restart restart, long since, boolean isConfirmedByPeer, long now) {
    Node node = restart.node();
    if (restart.kind() == Restart.Kind.DISPROVED) {
      recurrences.forget(node.findingKey(KIND));
      reporter.withdraw(node.findingKey(KIND), since);
    } else if (restart.kind() != Restart.Kind.ROLLOUT) {
      Series series = recurrences.add(node.findingKey(KIND), since, restart.until(), now);
      if (restart.kind() != Restart.Kind.PROBABLY_ROLLOUT || series.count() >= MIN_LOOP) {
        report(restart, series, since, isConfirmedByPeer, now);
      }
    }
  }

  private void report(
      Restart restart, Series series, long since, boolean isConfirmedByPeer, long now) {
    Node node = restart.node();
    boolean isLoop = series.count() >= MIN_LOOP;
    boolean isCrash = restart.kind() == Restart.Kind.CRASH;
    long until = Math.max(since, restart.until());
    Statement statement =
        isLoop
            ? Sentence.CRASH_LOOP.with(
                node, series.count(), Duration.ofNanos(until - series.from()))
            : (isCrash ? Sentence.CRASHED : Sentence.RESTARTED)
                .with(node, Duration.ofNanos(until - since));
    Confidence inferred = isLoop || isConfirmedByPeer ? Confidence.VERY_LIKELY : Confidence.LIKELY;
    Confidence confidence = isCrash ? Confidence.CERTAIN : inferred;
    recurrences.report(
        new Detection(
            node.findingKey(KIND),
            confidence,
            since,
            until,
            statement,
            List.of(restart.evidence())),
        series,
        wasNoticed(node, since, until, confidence) ? 0 : KEEP_OPEN,
        now);
  }

  /**
   * Whether the open finding about this outage has had time to alert. Receivers that ignore what is
   * only likely have not seen it if it takes the restart to raise its confidence.
   */
  private boolean wasNoticed(Node node, long since, long until, Confidence confidence) {
    return until - since >= NOTICED_OUTAGE
        && reporter
            .find(node.findingKey(KIND))
            .filter(open -> open.since() == since)
            .filter(
                open -> open.confidence() != Confidence.LIKELY || confidence == Confidence.LIKELY)
            .isPresent();
  }
}
