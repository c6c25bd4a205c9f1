package io.meshspan.instrumentation.cassandra;

import com.codahale.metrics.Counting;
import com.codahale.metrics.Metric;
import io.meshspan.api.replication.RingState;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.db.commitlog.CommitLog;
import org.apache.cassandra.gms.ApplicationState;
import org.apache.cassandra.gms.EndpointState;
import org.apache.cassandra.gms.Gossiper;
import org.apache.cassandra.gms.VersionedValue;
import org.apache.cassandra.metrics.CassandraMetricsRegistry;
import org.apache.cassandra.schema.Schema;
import org.apache.cassandra.service.StorageService;
import org.apache.cassandra.utils.FBUtilities;

/** Reads the node's own state. Takes no lock. */
final class NodeReader {
  private static final String METRICS = CassandraLibrary.PACKAGE + "metrics.";

  /** Metrics are looked up by name, since their classes may not be initialised yet. */
  private static final List<String> FAILED_REQUESTS =
      Stream.of("Read", "RangeSlice", "Write", "CASRead", "CASWrite")
          .flatMap(type -> Stream.of("Timeouts." + type, "Unavailables." + type))
          .map(name -> METRICS + "ClientRequest." + name)
          .toList();

  private static final List<String> DROPPED_WRITES =
      Stream.of("MUTATION_REQ", "COUNTER_MUTATION_REQ")
          .map(verb -> METRICS + "DroppedMessage.Dropped." + verb)
          .toList();

  private NodeReader() {}

  /** The id is from the host ID, which stays when the address changes. */
  static ServerIdentity identity() {
    String cluster = DatabaseDescriptor.getClusterName();
    return new ServerIdentity(
        "cassandra",
        ServerIdentity.shortened(valueOf(ownState(), ApplicationState.HOST_ID)),
        cluster,
        cluster.replaceAll("[^\\p{L}\\p{N}._]+", "-"));
  }

  static NodeReading read() {
    return new NodeReading(
        state(),
        DatabaseDescriptor.getLocalDataCenter(),
        valueOf(ownState(), ApplicationState.RACK),
        FBUtilities.getBroadcastAddressAndPort().getHostAddressAndPort(),
        ServerIdentity.shortened(Objects.toString(Schema.instance.getVersion(), "")),
        sum(FAILED_REQUESTS),
        sum(DROPPED_WRITES),
        CommitLog.instance.metrics.pendingTasks.getValue());
  }

  /** Returns "" if {@code state} is null or lacks the value. */
  static String valueOf(EndpointState state, ApplicationState key) {
    VersionedValue value = state == null ? null : state.getApplicationState(key);
    return value == null ? "" : value.value;
  }

  private static EndpointState ownState() {
    return Gossiper.instance.getEndpointStateForEndpoint(FBUtilities.getBroadcastAddressAndPort());
  }

  private static RingState state() {
    RingState state =
        switch (StorageService.instance.getOperationMode()) {
          case "NORMAL" ->
              StorageService.instance.isDaemonSetupCompleted()
                  ? RingState.NORMAL
                  : RingState.JOINING;
          case "LEAVING", "DECOMMISSION_FAILED" -> RingState.LEAVING;
          case "DECOMMISSIONED" -> RingState.LEFT;
          case "DRAINING", "DRAINED" -> RingState.STOPPED;
          default -> RingState.JOINING;
        };
    return state == RingState.LEFT || Gossiper.instance.isEnabled() ? state : RingState.STOPPED;
  }

  private static long sum(List<String> names) {
    Map<String, Metric> metrics = CassandraMetricsRegistry.Metrics.getMetrics();
    long sum = 0;
    for (String name : names) {
      sum += metrics.get(name) instanceof Counting counter ? counter.getCount() : 0;
    }
    return sum;
  }
}
