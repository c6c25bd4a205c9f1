package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Pair;
import io.meshspan.diagnosis.verdict.Reporter;

/** Distinguishes faults of a link from the effects of a fault of its nodes. */
record LinkSuspects(PartitionRule partitions, Reporter reporter) {
  /** Returns true if a partition or the state of one of its nodes explains the link's failure. */
  boolean isExplained(Pair link, long now) {
    return isUnfit(link.low(), now) || isUnfit(link.high(), now) || partitions.separates(link);
  }

  private boolean isUnfit(Node node, long now) {
    return !node.isSettled(now) || !node.isSending(now) || reporter.hasCauseOf("cut", node);
  }
}
