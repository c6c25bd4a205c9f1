package io.meshspan.diagnosis.node;

import io.meshspan.store.node.ProcessIdentity;
import java.util.HashMap;
import java.util.Map;

/** A process that sends spans, and the nodes that it works as. */
final class Sender {
  final ProcessIdentity identity;
  final boolean isIgnored;
  final SpanAge age = new SpanAge();

  /** By the ids in its spans, if they differ from the resource's. */
  final Map<String, Run> named = new HashMap<>(2);

  /** For spans without an id of their own; null before the first. */
  Run main;

  long lastSeenAt;

  Sender(ProcessIdentity identity, boolean isIgnored, long now) {
    this.identity = identity;
    this.isIgnored = isIgnored;
    this.lastSeenAt = now;
  }
}
