package io.meshspan.diagnosis.node;

import io.meshspan.store.node.ProcessIdentity;
import java.util.HashMap;
import java.util.Map;

/** A process that sends spans, and the nodes that it works as. */
final class Sender {
  private static final int ENOUGH_SPANS = 100;

  final ProcessIdentity identity;
  final boolean isIgnored;
  final SpanAge age = new SpanAge();

  /** By the ids in its spans, if they differ from the resource's. */
  final Map<String, Run> named = new HashMap<>(2);

  /** For spans without an id of their own; null before the first. */
  Run main;

  long lastSeenAt;

  /** Whether its resource names no node, or a span has named another. */
  boolean hostsOthers;

  private int typedSpans;

  Sender(ProcessIdentity identity, boolean isIgnored, long now) {
    this.identity = identity;
    this.isIgnored = isIgnored;
    this.hostsOthers = identity.nodeId().isEmpty();
    this.lastSeenAt = now;
  }

  /**
   * Whether to look for a node id in a typed span. Loading its attributes is a tenth of the work,
   * and needless if no rule reads them and the process has shown that it is the one node that its
   * resource names.
   */
  boolean mayNameNode(boolean isRead) {
    typedSpans = Math.min(typedSpans + 1, ENOUGH_SPANS);
    return isRead || typedSpans < ENOUGH_SPANS || hostsOthers;
  }
}
