package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.model.names.KindNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reports the records of one group that were deleted before it had committed them. */
final class LostRecords {
  /** Retention usually runs every five minutes. */
  private static final long KEEP = 6 * MINUTE;

  /** A backfill that goes on is one hint, even if some checks delete nothing uncommitted. */
  private static final long KEEP_HINT = 30 * MINUTE;

  static final List<String> CAUSES =
      List.of(KindNames.EMPTY_GROUP, KindNames.STUCK_CONSUMER, KindNames.LAGGING_GROUP);

  private final GroupReporter findings;
  private final GroupProgress progress;
  private final Set<String> topics = new TreeSet<>();
  private long records;
  private long lostAt = NEVER;

  LostRecords(GroupReporter findings, GroupProgress progress) {
    this.findings = findings;
    this.progress = progress;
  }

  void check(List<SpanRef> evidence, long at, long now) {
    if (at - lostAt > KEEP) {
      records = 0;
      topics.clear();
    }
    for (PartitionProgress each : progress.partitions()) {
      long lost = each.takeLost(at);
      if (lost > 0
          && !each.mayWaitForMarkers()
          && !progress.mayBeDropped(each)
          && progress.presence().isInUse(at)) {
        records += lost;
        topics.add(each.lag().topic());
        lostAt = at;
      }
    }
    if (records == 0) {
      return;
    }
    boolean isLost =
        progress.presence().wantsRecords(at)
            && progress.partitions().stream().anyMatch(each -> wasUnread(each, at));
    if (lostAt != at && !isLost) {
      return;
    }
    long keepFor = isLost || findings.alerts(KindNames.LOST_RECORDS) ? KEEP : KEEP_HINT;
    findings.report(
        new Detection(
            findings.keyOf(KindNames.LOST_RECORDS),
            isLost ? Confidence.LIKELY : Confidence.POSSIBLE,
            lostAt,
            lostAt,
            Sentence.LOST_RECORDS.with(records, topics, findings.group()),
            evidence,
            List.of(Criterion.hold(keepFor))),
        Optional.empty(),
        List.of(),
        lostAt + keepFor - at,
        now);
  }

  /** A consumer whose next commit is not due yet has probably read the records. */
  private boolean wasUnread(PartitionProgress partition, long at) {
    GroupPresence presence = progress.presence();
    return partition.hasDeletedRecords()
        && !partition.mayWaitForMarkers()
        && !progress.mayBeDropped(partition)
        && ((!presence.isActive() && presence.hasHadMembers())
            || (partition.pace().isLate(partition.lag().nanos(), at)
                && !partition.readsFetchedRecords())
            || CAUSES.stream().anyMatch(findings::alerts));
  }
}
