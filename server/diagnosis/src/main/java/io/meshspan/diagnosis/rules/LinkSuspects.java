package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Pair;
import io.meshspan.diagnosis.verdict.Reporter;

/** Tells the faults of a link from the effects of a fault of its nodes. */
record LinkSuspects(PartitionRule partitions, Reporter reporter) {
  /** Whether something else explains that this link does not work. */
  boolean isExplained(Pair link, long now) {
    return isUnfit(link.low(), now) || isUnfit(link.high(), now) || partitions.separates(link);
  }

  private boolean isUnfit(Node node, long now) {
    return !node.isSettled(now) || !node.isSending(now) || reporter.hasCauseOf("cut", node);
  }
}
