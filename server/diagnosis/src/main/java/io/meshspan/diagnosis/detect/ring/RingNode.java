package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.RingStatus;
import java.util.List;

/** A node with its latest status. Times are by the backend's clock. */
public record RingNode(ReceivedSpan latest, RingStatus status, long stateSince, long schemaSince) {
  /** A node that has just begun to serve has cold caches, and code that is not compiled yet. */
  private static final long WARM_UP = MINUTE;

  private static final long RECOVERY = 10 * SECOND;

  Node node() {
    return latest.node();
  }

  public String name() {
    return node().name();
  }

  boolean isServing(long now) {
    return status.isNormal() && latest.isCurrent(now);
  }

  /** Whether its speed may be compared: it has not just started, joined or woken up. */
  boolean isSettled(long now) {
    return isServing(now)
        && now - Math.max(stateSince, node().startedAt()) > WARM_UP
        && now - node().steadyAt() > RECOVERY;
  }

  /** Healthy as of its latest status, unless that misses one of these peers. */
  Health healthOf(List<String> peers) {
    boolean missesAny = peers.stream().anyMatch(status.opinions()::containsKey);
    return missesAny ? Health.UNKNOWN : Health.healthy(latest.at());
  }

  /** The key of the finding that its datacenter lacks a quorum. */
  public FindingKey quorumKey() {
    return FindingKey.of(
        node().mesh(), KindNames.LOST_QUORUM, new Subject.OfDatacenter(status.datacenter()));
  }
}
