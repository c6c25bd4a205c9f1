package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.BrokerState;
import io.meshspan.api.replication.StatusSpan;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports {@code replication.status} once a second, if this node is a broker. Used on the
 * reporter's thread.
 */
final class BrokerStatus {
  private static final long STALLED = 2 * Reporter.SECOND;

  private final Metadata metadata;
  private final Replicas replicas;
  private final Interval interval = new Interval(Reporter.SECOND);

  BrokerStatus(Metadata metadata, Replicas replicas) {
    this.metadata = metadata;
    this.replicas = replicas;
  }

  void report(NodeSpans spans) {
    Optional<BrokerState> state = metadata.brokers().stateOf(spans.identity().nodeId());
    Assignments.Summary share = metadata.assignments().summary();
    if (state.isEmpty() || share == null || !interval.isDue(spans.now())) {
      return;
    }
    StatusSpan span = spans.replication(spans.now()).status(share.leading(), share.following());
    span.brokerState(state.get())
        .underReplicated(share.underReplicated().size())
        .offline(share.offline().size());
    span.belowMinimum(share.underReplicated().isEmpty() ? 0 : replicas.countBelowMinimum());
    if (!share.underReplicated().isEmpty()) {
      span.underReplicatedNames(PartitionName.listed(share.underReplicated()))
          .outOfSyncBrokers(spans.identity().namesOf(share.outOfSync()));
    }
    if (!share.offline().isEmpty()) {
      span.offlineNames(PartitionName.listed(share.offline()));
    }
    addStalls(span, spans);
    spans.end(span, spans.now());
  }

  private void addStalls(StatusSpan span, NodeSpans spans) {
    List<PartitionName> stalled = new ArrayList<>();
    Set<Long> followers = new HashSet<>();
    long longest = 0;
    for (Replica replica : replicas.waiting()) {
      Optional<Replica.Wait> wait = replica.waitLongerThan(STALLED, spans.now());
      if (wait.isPresent()) {
        stalled.add(replica.name());
        followers.addAll(wait.get().followers());
        longest = Math.max(longest, wait.get().nanos());
      }
    }
    span.stalled(stalled.size());
    if (!stalled.isEmpty()) {
      span.stalledNames(PartitionName.listed(stalled))
          .waitingFor(spans.identity().namesOf(followers))
          .stalledTime((double) longest / Reporter.SECOND);
    }
  }
}
