package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.topology.node.Nodes.MAX_NAME;
import static io.meshspan.diagnosis.topology.node.Nodes.RUNTIME_SPANS;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.ExitReport;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import io.meshspan.store.node.Workload;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Assigns each span to its node, and records what it shows of that node's life and role. */
public final class NodeAssigner {
  /** The registry's spans with this ending report a state, whatever the node's load. */
  private static final String STATUS = "status";

  private static final String START = SpanNames.MESH_NODE_START;
  private static final String STOP = SpanNames.MESH_NODE_STOP;
  private static final Set<String> HEARTBEATS =
      Set.of(
          SpanNames.MESH_VIEW,
          SpanNames.RAFT_STATUS,
          SpanNames.REPLICATION_STATUS,
          SpanNames.REPLICATION_RING_STATUS);

  private final SendingProcesses senders;
  private final WatchedNodes watched;
  private final BlindSpots blindSpots;

  /** See {@link Nodes#ageOffsets}. */
  final Map<Node, Long> ageOffsets = new HashMap<>();

  /** When a node last announced its start. */
  long announcedAt = NEVER;

  NodeAssigner(SendingProcesses senders, WatchedNodes watched, BlindSpots blindSpots) {
    this.senders = senders;
    this.watched = watched;
    this.blindSpots = blindSpots;
  }

  /**
   * Records a span and returns its node. Returns null if rules must skip the span, which then
   * counts as a blind spot.
   *
   * @param isRead whether a rule subscribes to spans of its name
   */
  public Node add(Span span, boolean isTyped, boolean isRead, long now) {
    SendingProcess sender = senders.of(span.resource(), now);
    if (sender.isIgnored) {
      return skip(BlindSpot.Reason.IGNORED_SERVICES);
    }
    String id =
        isTyped && sender.mayNameNode(isRead) ? Attributes.text(span, ProcessIdentity.NODE_ID) : "";
    id = !id.isEmpty() && sender.identity.namesOtherNode(id) ? id.strip() : "";
    ProcessRun run = SendingProcesses.knownRun(sender, id);
    if (!sender.age.isCurrent(span.endEpochNanos(), now)) {
      if (run != null) {
        run.node.add(span, false, now);
      }
      return skip(BlindSpot.Reason.OLD_SPANS);
    }
    if (run == null) {
      if (hasLongName(sender.identity.key(id))) {
        return skip(BlindSpot.Reason.LONG_NAMES);
      } else if (sender.identity.isWatcher()) {
        return watched.add(span, sender.identity, sender.identity.key(id), now);
      }
      run = senders.addRun(sender, id, span, now);
      if (isTyped && RUNTIME_SPANS.contains(span.name()) && run.node.isMember()) {
        // The gap of a restart must end with it. Later, it would look like a freeze.
        run.node.add(span, true, now);
      }
    }
    Node node = run.node;
    node.onSpanOf(run);
    if (sender.age.offset() != 0 || !ageOffsets.isEmpty()) {
      recordAgeOffset(node, sender.age.offset());
    }
    if (isTyped && RUNTIME_SPANS.contains(span.name())) {
      onRuntime(span, run, now);
      return node;
    }
    run.add(span, now);
    node.sentBy(sender.identity);
    node.add(span, true, now);
    if (isTyped) {
      onTyped(span, run, now);
    }
    return node;
  }

  /** The node of a process that has sent spans. Records nothing. */
  public Optional<Node> senderOf(Resource resource) {
    return senders
        .find(resource)
        .map(sender -> SendingProcesses.knownRun(sender, ""))
        .map(run -> run.node);
  }

  /** Whether a span that belongs to no node is recent enough for rules, and not ignored. */
  public boolean isCurrent(Span span, long now) {
    SendingProcess sender = senders.of(span.resource(), now);
    return !sender.isIgnored && sender.age.isCurrent(span.endEpochNanos(), now);
  }

  /** Only a promised status is a sign of life. Rare reports would blur the node's usual gaps. */
  private static void onRuntime(Span span, ProcessRun run, long now) {
    SpanFields fields = SpanFields.of(span);
    Node node = run.node;
    long period = fields.nanos(AttributeNames.RUNTIME_STATUS_PERIOD);
    if (period > 0) {
      run.add(span, now);
      node.addHeartbeat(span, Math.min(period, HOUR), now);
    } else if (span.name().equals(SpanNames.RUNTIME_EXIT)
        && ExitReport.read(span.endEpochNanos(), fields).isFailure()) {
      // A job or a command may fail without anybody missing it.
      run.hasFailed =
          run.process.workload() != Workload.JOB
              && (node.isMember() || run.hasServed || node.activity().hasPeriod());
      run.hasStopped |= !run.hasFailed;
      run.add(span, now);
      node.add(span, true, now);
      if (!run.hasFailed && !node.runs().hasSuccessor(run)) {
        node.lifecycle().onStop(now);
      }
    }
  }

  private Node skip(BlindSpot.Reason reason) {
    blindSpots.add(reason, 1);
    return null;
  }

  private static boolean hasLongName(NodeKey key) {
    return key.service().length() > MAX_NAME
        || key.mesh().name().length() > MAX_NAME
        || key.id().length() > (key.isNamed() ? MAX_NAME : 2 * MAX_NAME);
  }

  private void recordAgeOffset(Node node, long offset) {
    if (offset == 0) {
      ageOffsets.remove(node);
    } else {
      ageOffsets.put(node, offset);
    }
  }

  private void onTyped(Span span, ProcessRun run, long now) {
    Node node = run.node;
    if (HEARTBEATS.contains(span.name())) {
      node.activity().onHeartbeat();
    } else if (span.name().endsWith(STATUS)) {
      node.onStatus();
    }
    if (span.name().equals(START)) {
      senders.restartDetector().onAnnouncedStart(run, span, now);
      announcedAt = now;
    } else if (span.name().equals(STOP)) {
      run.hasStopped = true;
      if (!node.runs().hasSuccessor(run)) {
        node.lifecycle().onStop(now);
      }
    } else if (!node.hasTypedSpans() && MemberSpans.showsMembership(span.name(), node)) {
      node.becomeMember(true);
    }
  }
}
