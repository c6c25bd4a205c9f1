package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_LOG_EPOCHS;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_LOG_IDS;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_END;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_OFFSETS_EPOCH_START;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_PARTITIONS;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reports the partitions of one cluster whose new leader began below an earlier high watermark. The
 * new leader's own high watermark proves nothing, since it lags after any election.
 */
final class PartitionLosses {
  /** A loss has no duration. Its finding stays open so that alerting systems see it. */
  private static final long KEEP = 5 * MINUTE;

  private static final class Log {
    long id;
    long epoch;
    long watermark;
    long at = NEVER;
    long replacedAt = NEVER;
    boolean isSuspect;
  }

  private record Loss(long since, long records, Set<String> partitions, Set<String> leaders) {}

  private final MeshId mesh;
  private final Reporter reporter;
  private final BoundedMap<String, Log> logs;
  private final BoundedMap<String, Loss> byTopic;

  PartitionLosses(MeshId mesh, Reporter reporter) {
    this.mesh = mesh;
    this.reporter = reporter;
    byTopic = new BoundedMap<>(1_000, Loss::since, reporter::countDropped);
    logs = new BoundedMap<>(50_000, each -> each.at, reporter::countDropped);
  }

  /** When offsets of a partition were last given to other records. */
  long replacedAt(String partition) {
    Log log = logs.get(partition);
    return log == null ? NEVER : log.replacedAt;
  }

  long reportedAt(String partition) {
    Log log = logs.get(partition);
    return log == null ? NEVER : log.at;
  }

  void onLogStatus(SpanFields span, long at, SpanRef ref, long now) {
    List<String> names = span.texts(CONSUMER_GROUP_PARTITIONS);
    long[] ids = span.numbers(CONSUMER_GROUP_LOG_IDS, names.size());
    long[] epochs = span.numbers(CONSUMER_GROUP_LOG_EPOCHS, names.size());
    long[] starts = span.numbers(CONSUMER_GROUP_OFFSETS_EPOCH_START, names.size());
    long[] ends = span.numbers(CONSUMER_GROUP_OFFSETS_END, names.size());
    for (int i = 0; i < names.size(); i++) {
      Log log = logs.getOrAdd(names.get(i), any -> new Log(), now);
      boolean isSame = ids[i] >= 0 && ids[i] == log.id;
      if (at <= log.at || (isSame && epochs[i] < log.epoch)) {
        continue; // a late report, or a deposed leader
      }
      log.at = at;
      boolean isShort =
          isSame && epochs[i] > log.epoch && starts[i] >= 0 && starts[i] < log.watermark;
      // A report during an election may mix two epochs, so the next must confirm it.
      log.isSuspect = isShort && !log.isSuspect;
      if (log.isSuspect) {
        continue;
      }
      if (isShort) {
        report(names.get(i), log.watermark - starts[i], at, ref, now);
      }
      if (isShort || (!isSame && log.watermark > (ids[i] == log.id ? ends[i] : 0))) {
        log.replacedAt = at;
        log.watermark = 0;
      }
      log.id = ids[i];
      log.epoch = epochs[i];
      log.watermark = Math.max(log.watermark, ends[i]);
    }
  }

  private void report(String partition, long records, long at, SpanRef ref, long now) {
    String topic = LogStatus.topicOf(partition);
    Loss old = byTopic.get(topic);
    Loss loss =
        old == null || at - old.since() > KEEP
            ? new Loss(at, records, new TreeSet<>(), new TreeSet<>())
            : new Loss(old.since(), old.records() + records, old.partitions(), old.leaders());
    loss.partitions().add(partition);
    loss.leaders().add(ref.node());
    byTopic.put(topic, loss, now);
    FindingKey key = FindingKey.of(mesh, KindNames.LOST_WRITES, new Subject.OfTopic(topic));
    Statement text = Sentence.LOST_WRITES.with(loss.partitions(), loss.records(), loss.leaders());
    reporter.report(
        new Detection(key, Confidence.CERTAIN, loss.since(), at, text, List.of(ref)), KEEP, now);
  }
}
