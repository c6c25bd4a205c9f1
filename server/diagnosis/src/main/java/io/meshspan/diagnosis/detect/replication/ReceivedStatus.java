package io.meshspan.diagnosis.detect.replication;

import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFLINE_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OUT_OF_SYNC_BROKERS;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_BELOW_MINIMUM;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_OFFLINE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_STALLED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PARTITIONS_UNDER_REPLICATED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_BROKERS;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_TIME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_UNDER_REPLICATED_NAMES;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.replication.BrokerStatus;
import io.meshspan.model.replication.ClusterSnapshot;
import io.meshspan.model.replication.PartitionFault;
import java.util.List;

/** A {@code replication.status} as the diagnosis has received it. */
record ReceivedStatus(ReceivedSpan source, boolean isHealthy) implements BrokerStatus {
  private static final int MAX_EXAMPLES = 3;

  static ReceivedStatus of(ReceivedSpan source) {
    boolean isHealthy = true;
    for (PartitionFault fault : PartitionFault.values()) {
      isHealthy &= partitionsIn(source, fault) == 0;
    }
    return new ReceivedStatus(source, isHealthy);
  }

  Node node() {
    return source.node();
  }

  @Override
  public String broker() {
    return node().name();
  }

  @Override
  public long partitions(PartitionFault fault) {
    return isHealthy ? 0 : partitionsIn(source, fault);
  }

  private static long partitionsIn(ReceivedSpan source, PartitionFault fault) {
    return source.count(
        switch (fault) {
          case OFFLINE -> REPLICATION_PARTITIONS_OFFLINE;
          case BELOW_MINIMUM -> REPLICATION_PARTITIONS_BELOW_MINIMUM;
          case STALLED -> REPLICATION_PARTITIONS_STALLED;
          case UNDER_REPLICATED -> REPLICATION_PARTITIONS_UNDER_REPLICATED;
        });
  }

  private List<String> partitionNames(PartitionFault fault) {
    return switch (fault) {
      case OFFLINE -> source.names(REPLICATION_OFFLINE_NAMES);
      case BELOW_MINIMUM -> List.of();
      case STALLED -> source.names(REPLICATION_STALLED_NAMES);
      case UNDER_REPLICATED -> source.names(REPLICATION_UNDER_REPLICATED_NAMES);
    };
  }

  @Override
  public List<String> waitingFor() {
    return source.names(REPLICATION_STALLED_BROKERS);
  }

  @Override
  public List<String> outOfSync() {
    return source.names(REPLICATION_OUT_OF_SYNC_BROKERS);
  }

  long stalledNanos() {
    return source.nanos(REPLICATION_STALLED_TIME);
  }

  static long sum(List<ReceivedStatus> statuses, PartitionFault fault) {
    return statuses.stream().mapToLong(each -> each.partitions(fault)).sum();
  }

  /** Describes the partitions with a fault, such as {@code 334 partitions (orders-0, …)}. */
  static Statement describe(List<ReceivedStatus> statuses, PartitionFault fault) {
    long count = sum(statuses, fault);
    List<String> shown =
        statuses.stream()
            .flatMap(each -> each.partitionNames(fault).stream())
            .distinct()
            .sorted()
            .limit(MAX_EXAMPLES)
            .map(name -> Texts.shortened(name, 60))
            .toList();
    String examples =
        shown.isEmpty()
            ? ""
            : " (" + String.join(", ", shown) + (count > shown.size() ? ", …)" : ")");
    return (count == 1 ? Sentence.ONE_PARTITION : Sentence.PARTITIONS).with(count, examples);
  }

  static long latestEnd(List<ReceivedStatus> statuses) {
    return statuses.stream()
        .mapToLong(each -> each.source.span().endEpochNanos())
        .max()
        .orElseThrow();
  }

  static List<SpanRef> evidence(List<ReceivedStatus> statuses) {
    return statuses.stream().limit(MAX_EXAMPLES).map(each -> each.source.ref()).toList();
  }

  /** Each leader, and each follower that it lacks. */
  static List<Criterion> criteria(ClusterSnapshot.Blame<ReceivedStatus> blame) {
    return blame.leaders().stream()
        .flatMap(leader -> blame.followers().stream().map(it -> Criterion.of(leader.broker(), it)))
        .toList();
  }
}
