package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.RAFT_COMMIT_INDEX;
import static io.meshspan.model.names.AttributeNames.RAFT_PROTOCOL;
import static io.meshspan.model.names.AttributeNames.RAFT_TERM;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.systems.TracedSystem.Consensus;
import java.util.List;

/**
 * Reports a consensus group whose leader has restarted with less than an earlier leader committed.
 * A new group under the old names looks the same, unless a server still knows the later term.
 */
final class QuorumLosses {
  /** A loss has no duration. Its finding stays open so that alerting systems see it. */
  private static final long KEEP = 5 * MINUTE;

  /** The earlier leader reports within this time, if it still leads a group of the same name. */
  private static final long CONFIRMED_AFTER = 10 * SECOND;

  private final Reporter reporter;
  private final Quorum group;
  private ReceivedSpan furthest; // null before the first leader's status
  private ReceivedSpan behind; // the first status of a leader that is behind it, or null
  private boolean hasWitness;

  QuorumLosses(Reporter reporter, Quorum group) {
    this.group = group;
    this.reporter = reporter;
  }

  void onStatus(ReceivedSpan status) {
    long term = status.count(RAFT_TERM);
    long waited = behind == null ? 0 : status.end() - behind.end();
    if (!GroupReport.of(status.span()).leads()) {
      hasWitness |=
          waited > CONFIRMED_AFTER / 2
              && term > behind.count(RAFT_TERM)
              && term >= furthest.count(RAFT_TERM);
    } else if (behind != null
        && behind.node().equals(status.node())
        && behind.count(RAFT_TERM) == term) {
      if (waited >= CONFIRMED_AFTER) {
        report(status);
        advanceTo(status);
      }
    } else if (status.fields().number(RAFT_COMMIT_INDEX) >= 0) {
      if (furthest == null || !isBehind(status)) {
        advanceTo(status);
      } else if (status.node().startedAt() > furthest.at() && status.end() > furthest.end()) {
        behind = status;
        hasWitness = false;
      }
    }
  }

  private void advanceTo(ReceivedSpan status) {
    furthest = status;
    behind = null;
  }

  /** Compares indexes only within a term, since some protocols start them again in each. */
  private boolean isBehind(ReceivedSpan status) {
    String key =
        status.count(RAFT_TERM) == furthest.count(RAFT_TERM) ? RAFT_COMMIT_INDEX : RAFT_TERM;
    return status.count(key) < furthest.count(key);
  }

  private void report(ReceivedSpan status) {
    Statement statement =
        (hasWitness ? Sentence.LOST_LOG : Sentence.LOST_OR_NEW_LOG)
            .with(
                Sentence.LOG_WENT_BACK.with(
                    group.name(), positionOf(furthest), positionOf(behind), status.node()));
    reporter.report(
        new Detection(
            group.findingKey(KindNames.LOST_WRITES),
            hasWitness ? Confidence.CERTAIN : Confidence.POSSIBLE,
            behind.end(),
            status.end(),
            statement,
            List.of(furthest.ref(), behind.ref())),
        KEEP,
        status.at());
  }

  private static Statement positionOf(ReceivedSpan status) {
    String word = Consensus.of(status.fields().text(RAFT_PROTOCOL)).term();
    return Sentence.LOG_POSITION.with(
        status.count(RAFT_COMMIT_INDEX), word, status.count(RAFT_TERM));
  }
}
