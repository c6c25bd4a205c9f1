package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_DIRECTORY;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_ERROR;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds {@code failed-disk} in the nodes' data directories. */
public final class Directories {
  static final int MAX_PER_NODE = 64;

  /** A node that reports only other directories for this long no longer has one. */
  private static final long REMOVED_AFTER = 30 * SECOND;

  private static final class Directory {
    ReceivedSpan latest;
    ReceivedSpan failure; // null while it works
  }

  private final Reporter reporter;
  private final NodeChecks checks;
  private final SustainedFindings failed;
  private final Map<Node, Map<String, Directory>> byNode = new LinkedHashMap<>();

  public Directories(Nodes nodes, Reporter reporter) {
    this.checks = new NodeChecks(nodes, reporter);
    this.reporter = reporter;
    this.failed = new SustainedFindings(reporter);
  }

  public void onStatus(Span span, Node node, long now) {
    Map<String, Directory> own = byNode.computeIfAbsent(node, any -> new TreeMap<>());
    String path = Brokers.nameIn(span, MESH_DISK_DIRECTORY);
    // Healthy directories leave room for failed ones.
    int limit = Attributes.text(span, MESH_DISK_ERROR).isEmpty() ? MAX_PER_NODE : 2 * MAX_PER_NODE;
    if (!own.containsKey(path) && !reporter.admits(own.size(), limit)) {
      return;
    }
    Directory directory = own.computeIfAbsent(path, any -> new Directory());
    if (directory.latest != null && directory.latest.isNewerThan(span, now)) {
      return;
    }
    ReceivedSpan status = new ReceivedSpan(node, span, now);
    directory.latest = status;
    if (Attributes.text(span, MESH_DISK_ERROR).isEmpty()) {
      directory.failure = null;
    } else if (directory.failure == null) {
      directory.failure = status;
    }
  }

  /** A failure outlives the node's process, since the node may have halted for it. */
  public void evaluate(long now) {
    byNode.keySet().removeIf(Node::isRetired);
    byNode.forEach(
        (node, own) -> {
          // A watcher's readings may be slow, lack the disks, or pause.
          long time = reportedAt(own) - (node.isWatched() ? 270 * SECOND : 0);
          if (node.isSending(now)) {
            own.values()
                .removeIf(it -> time - Math.max(it.latest.at(), node.steadyAt()) > REMOVED_AFTER);
          }
          for (Directory each : own.values()) {
            if (each.failure != null) {
              reportFailure(each.failure, now);
              break;
            }
          }
        });
    failed.forgetUnseen();
    checks.verify(KindNames.FAILED_DISK, byNode, (open, own) -> healthOf(own), now);
  }

  private static long reportedAt(Map<String, Directory> own) {
    return own.values().stream().mapToLong(each -> each.latest.at()).max().orElse(NEVER);
  }

  /** One status proves nothing: a restarted node sees a failure only when it next writes. */
  private static Health healthOf(Map<String, Directory> own) {
    boolean hasFailure = own.values().stream().anyMatch(each -> each.failure != null);
    return hasFailure ? Health.UNKNOWN : Health.healthy(reportedAt(own));
  }

  private void reportFailure(ReceivedSpan failure, long now) {
    long since = failure.span().endEpochNanos();
    failed.accept(
        new Detection(
            failure.node().findingKey(KindNames.FAILED_DISK),
            Confidence.CERTAIN,
            since,
            since + now - failure.at(),
            Sentence.DIRECTORY_FAILED.with(
                failure.node(),
                Brokers.nameIn(failure.span(), MESH_DISK_DIRECTORY),
                Brokers.nameIn(failure.span(), MESH_DISK_ERROR)),
            List.of(failure.ref())),
        0,
        now);
  }
}
