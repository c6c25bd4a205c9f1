package io.meshspan.diagnosis.topology.node;

import io.meshspan.store.node.ProcessIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A process that sends spans, and the nodes that it hosts. */
final class SendingProcess {
  private static final int ENOUGH_SPANS = 100;

  final ProcessIdentity identity;

  final SpanAge age;

  /** The runs of the nodes that its spans name, by id, if that differs from the resource's. */
  final Map<String, ProcessRun> named = new HashMap<>(2);

  /** The run for spans without a node id; null before the first. */
  ProcessRun main;

  long lastSeenAt;
  boolean isIgnored;

  /** Whether its resource names no node, or a span has named another. */
  boolean hostsOthers;

  private int typedSpans;

  SendingProcess(ProcessIdentity identity, SpanAge ofService, boolean isIgnored, long now) {
    this.age = new SpanAge(ofService);
    this.identity = identity;
    this.isIgnored = isIgnored;
    this.hostsOthers = identity.nodeId().isEmpty();
    this.lastSeenAt = now;
  }

  /** Whether each of its nodes has announced its stop, or is no longer tracked. */
  boolean hasEnded() {
    return Stream.concat(Stream.ofNullable(main), named.values().stream())
        .allMatch(run -> run.hasStopped || run.node.isRetired());
  }

  /**
   * Returns true if a typed span may name another node. Reading the attribute costs a tenth of the
   * processing time. It is skipped if no rule reads the span and the process has only ever been the
   * node that its resource names.
   */
  boolean mayNameNode(boolean isRead) {
    typedSpans = Math.min(typedSpans + 1, ENOUGH_SPANS);
    return isRead || typedSpans < ENOUGH_SPANS || hostsOthers;
  }
}
