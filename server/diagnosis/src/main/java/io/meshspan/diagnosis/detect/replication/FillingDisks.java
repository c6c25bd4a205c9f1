package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_DIRECTORY;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_ERROR;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_FREE;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_SIZE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_COMPACTIONS_DIRECTORIES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_COMPACTIONS_RECLAIMABLE;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Finds {@code filling-disk}. It is only a hint while the fall is likely to end in time. */
public final class FillingDisks {
  /** A prediction comes and goes with the writes, so its finding stays open in between. */
  private static final long KEEP_OPEN = 100 * SECOND;

  /** With less time left, an operator must know, whatever the cause. */
  private static final long URGENT = 10 * MINUTE;

  /** Down to this free share, a fall may be a compaction or a stream that is not reported. */
  private static final double RESERVE = 0.1;

  private static final class Disks {
    final Map<String, FreeSpace> byPath = new HashMap<>();
    boolean isInRing;
    ReceivedSpan compactions; // null until the node reports them

    /** Returns {@link SpanFields#ABSENT} if it is unknown. */
    long reclaimable(String path, long now) {
      if (compactions == null || now - compactions.at() > MINUTE) {
        return SpanFields.ABSENT;
      }
      SpanFields fields = compactions.fields();
      int index = fields.texts(REPLICATION_COMPACTIONS_DIRECTORIES).indexOf(path);
      return index < 0
          ? SpanFields.ABSENT
          : fields.numbers(REPLICATION_COMPACTIONS_RECLAIMABLE, index + 1)[index];
    }
  }

  private final Reporter reporter;
  private final NodeChecks checks;
  private final Map<Node, Disks> byNode = new HashMap<>();

  public FillingDisks(Nodes nodes, Reporter reporter) {
    this.checks = new NodeChecks(nodes, reporter);
    this.reporter = reporter;
  }

  public void onRingStatus(Span span, Node node, long now) {
    Disks disks = byNode.computeIfAbsent(node, any -> new Disks());
    disks.isInRing = true;
    if (SpanFields.of(span).get(REPLICATION_COMPACTIONS_DIRECTORIES) != null) {
      disks.compactions = new ReceivedSpan(node, span, now);
    }
  }

  public void onDiskStatus(Span span, Node node, long now) {
    ReceivedSpan status = new ReceivedSpan(node, span, now);
    SpanFields fields = status.fields();
    Disks disks = byNode.computeIfAbsent(node, any -> new Disks());
    String path = Brokers.nameIn(span, MESH_DISK_DIRECTORY);
    long size = fields.number(MESH_DISK_SIZE);
    long free = fields.number(MESH_DISK_FREE);
    disks.byPath.values().removeIf(each -> each.isOutdated(status.end()));
    if (size <= 0
        || free < 0
        || !fields.text(MESH_DISK_ERROR).isEmpty()
        || (disks.byPath.size() >= Directories.MAX_PER_NODE && !disks.byPath.containsKey(path))) {
      return;
    }
    FindingKey key = node.findingKey(KindNames.FILLING_DISK);
    FreeSpace space =
        disks.byPath.computeIfAbsent(path, any -> new FreeSpace(reporter.rhythms().of(key, path)));
    long reclaimable = disks.reclaimable(path, now);
    space.add(status.end(), size, free, Math.max(0, reclaimable));
    space.reportedAt = now;

    OptionalLong left = space.timeUntilFull(reporter.limits(key).nanos(Limit.THRESHOLD));
    if (left.isPresent() && !reporter.isOpen(node.findingKey(KindNames.FAILED_DISK))) {
      boolean mayBeCompacting = disks.isInRing && reclaimable < 0 && free >= RESERVE * size;
      boolean isHint =
          left.getAsLong() > URGENT
              && (mayBeCompacting || space.usuallyStopsWithin(left.getAsLong()));
      Statement statement =
          Sentence.DIRECTORY_FILLS.with(
              node,
              path,
              Duration.ofNanos(Math.max(SECOND, left.getAsLong())),
              Math.round(100.0 * free / size));
      reporter.report(
          new Detection(
              key,
              isHint ? Confidence.POSSIBLE : Confidence.LIKELY,
              status.end(),
              status.end(),
              statement,
              List.of(status.ref()),
              List.of(Criterion.of(node.name(), path, left.getAsLong()))),
          KEEP_OPEN,
          now);
      // Replicated data fills the disks of several nodes at once.
      reporter
          .topology()
          .dependsOn(
              key, List.of(new Place(node.mesh(), new Subject.OfService(node.service().name()))));
    }
  }

  public void evaluate(long now) {
    byNode.keySet().removeIf(Node::isRetired);
    checks.verify(KindNames.FILLING_DISK, byNode, this::healthOf, now);
  }

  /** Each criterion has a directory, and the time that it had left. */
  private Health healthOf(FindingReport open, Disks disks) {
    if (open.isHint() || disks.byPath.isEmpty()) {
      return Health.UNKNOWN;
    } else if (reporter.isOpen(
        new FindingKey(open.mesh(), KindNames.FAILED_DISK, open.subjects()))) {
      return Health.FAULTY;
    } else if (open.criteria().isEmpty()) {
      return Health.ofAll(disks.byPath.values().stream().map(it -> it.health(Long.MAX_VALUE)));
    }
    return Health.ofAll(
        open.criteria().stream().map(it -> healthOf(disks.byPath.get(it.name()), it)));
  }

  private static Health healthOf(FreeSpace space, Criterion criterion) {
    return space == null ? Health.GONE : space.health(criterion.number());
  }
}
