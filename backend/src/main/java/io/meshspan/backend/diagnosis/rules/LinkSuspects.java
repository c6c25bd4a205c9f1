package io.meshspan.backend.diagnosis.rules;

import io.meshspan.backend.diagnosis.finding.FindingKinds;
import io.meshspan.backend.diagnosis.finding.FindingLog;

/** Tells the faults of a link from the effects of a fault of its nodes. */
record LinkSuspects(PartitionRule partitions, FindingLog log, FindingKinds kinds) {
  /** Whether something else explains that this link does not work. */
  boolean isExplained(Pair link, long now) {
    return isUnfit(link.low(), now) || isUnfit(link.high(), now) || partitions.separates(link);
  }

  private boolean isUnfit(Node node, long now) {
    return !node.isSettled(now)
        || now - node.heardAt > node.silenceLimit(true)
        || log.open()
            .anyMatch(
                each ->
                    !each.kind().equals("partition")
                        && each.subjects().contains(node.name)
                        && kinds.get(each.kind()).explains().contains("cut"));
  }
}
