package io.meshspan.diagnosis.servers;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_DIRECTORY;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_ERROR;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_FREE;
import static io.meshspan.model.names.AttributeNames.MESH_DISK_SIZE;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Finds {@code failed-disk} and {@code filling-disk} in the nodes' data directories. */
public final class Directories {
  private static final int MAX_PER_NODE = 64;

  /** A running node that has not reported a directory for this long no longer has it. */
  private static final long REMOVED_AFTER = 30 * SECOND;

  /** A prediction comes and goes with the writes, so its finding stays open in between. */
  private static final long KEEP_FILLING = 2 * MINUTE;

  private static final class Directory {
    final FreeSpace space = new FreeSpace();
    ReceivedSpan latest;
    ReceivedSpan failure; // null while it works
  }

  private final Reporter reporter;
  private final SustainedFindings failed;
  private final Map<Node, Map<String, Directory>> byNode = new LinkedHashMap<>();

  public Directories(Reporter reporter) {
    this.reporter = reporter;
    this.failed = new SustainedFindings(reporter);
  }

  public void onStatus(Span span, Node node, long now) {
    Map<String, Directory> own = byNode.computeIfAbsent(node, any -> new TreeMap<>());
    String path = Brokers.nameIn(span, MESH_DISK_DIRECTORY);
    if (own.size() >= MAX_PER_NODE && !own.containsKey(path)) {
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
      predict(path, directory.space, status, now);
    } else if (directory.failure == null) {
      directory.failure = status;
      reporter.expire(node.findingKey(KindNames.FILLING_DISK));
    }
  }

  private void predict(String path, FreeSpace space, ReceivedSpan status, long now) {
    long size = status.count(MESH_DISK_SIZE);
    if (size == 0 || Attributes.text(status.span(), MESH_DISK_FREE).isEmpty()) {
      return;
    }
    long free = status.count(MESH_DISK_FREE);
    long end = status.span().endEpochNanos();
    space.add(end, free);
    FindingKey key = status.node().findingKey(KindNames.FILLING_DISK);
    OptionalLong left = space.timeUntilFull(size, reporter.limits(key).nanos(Limit.THRESHOLD));
    if (left.isPresent() && !failed.isOpen(status.node().findingKey(KindNames.FAILED_DISK))) {
      Statement statement =
          Sentence.DIRECTORY_FILLS.with(
              status.node(),
              path,
              Duration.ofNanos(Math.max(SECOND, left.getAsLong())),
              Math.round(100.0 * free / size));

      reporter.report(
          new Detection(key, Confidence.LIKELY, end, end, statement, List.of(status.ref())),
          KEEP_FILLING,
          now);
    }
  }

  /** A failure outlives the node's process, since the node may have halted for it. */
  public void evaluate(long now) {
    byNode.keySet().removeIf(Node::isRetired);
    byNode.forEach(
        (node, own) -> {
          if (node.isSending(now)) {
            own.values()
                .removeIf(
                    each -> now - Math.max(each.latest.at(), node.steadyAt()) > REMOVED_AFTER);
          }
          own.values().stream()
              .filter(each -> each.failure != null)
              .findFirst()
              .ifPresent(each -> reportFailure(each.failure, now));
        });
    failed.endUnseen();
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
