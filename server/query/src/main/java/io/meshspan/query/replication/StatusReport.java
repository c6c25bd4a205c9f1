package io.meshspan.query.replication;

import io.meshspan.model.replication.BrokerStatus;
import io.meshspan.model.replication.PartitionFault;
import io.meshspan.store.model.TraceId;
import java.util.List;

/**
 * A stored {@code replication.status}.
 *
 * @param state according to the broker's own copy of the cluster's metadata
 * @param leading the number of partitions that it leads
 * @param watcherPeriod in nanoseconds; 0 if the broker has sent it
 */
public record StatusReport(
    String broker,
    long at,
    TraceId trace,
    String state,
    long leading,
    long following,
    Faults faults,
    long watcherPeriod)
    implements BrokerStatus {

  /**
   * The numbers of partitions with each fault, and the followers involved.
   *
   * @param offline in the whole cluster; the others count those that the broker leads
   */
  public record Faults(
      long offline,
      long belowMinimum,
      long stalled,
      long underReplicated,
      long stalledNanos,
      List<String> waitingFor,
      List<String> outOfSync) {
    static final Faults NONE = new Faults(0, 0, 0, 0, 0, List.of(), List.of());
  }

  @Override
  public long partitions(PartitionFault fault) {
    return switch (fault) {
      case OFFLINE -> faults.offline;
      case BELOW_MINIMUM -> faults.belowMinimum;
      case STALLED -> faults.stalled;
      case UNDER_REPLICATED -> faults.underReplicated;
    };
  }

  @Override
  public List<String> waitingFor() {
    return faults.waitingFor;
  }

  @Override
  public List<String> outOfSync() {
    return faults.outOfSync;
  }

  long maxAge() {
    return BrokerStates.MAX_REPORT_AGE + 2 * watcherPeriod;
  }

  Broker.PartitionCounts counts() {
    long stalled = watcherPeriod > 0 ? -1 : faults.stalled;
    return new Broker.PartitionCounts(leading, following, stalled, faults.underReplicated);
  }
}
