package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Deploy;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;

/**
 * Traces the membership of one actor system with a system actor that subscribes to cluster events.
 * It changes no setting and sends nothing to other nodes. The agent uses it too, so it must load
 * without Distributed Data. Thread-safe.
 */
final class MembershipTracing {
  private static final String CLUSTER_PROVIDER = "org.apache.pekko.cluster.ClusterActorRefProvider";

  private final AtomicInteger reachablePeers = new AtomicInteger(-1);

  private MembershipTracing() {}

  /** Starts the listener if the system is a cluster node. Failures are logged, not thrown. */
  static MembershipTracing start(
      ExtendedActorSystem system, Meshspan meshspan, String nodeId, PekkoErrorGuard guard) {
    MembershipTracing tracing = new MembershipTracing();
    guard.run(
        () -> {
          if (isCluster(system)) {
            DiscoverySpanRecorder spans =
                new DiscoverySpanRecorder(meshspan, nodeId, defaultNodeId(system));
            ViewSpanRecorder views = new ViewSpanRecorder(meshspan, nodeId);
            Props listener =
                Props.create(MembershipListener.class, spans, views, tracing.reachablePeers, guard);
            // A local deployment is exempt from pekko.actor.serialize-creators.
            system.systemActorOf(listener.withDeploy(Deploy.local()), "meshspan-membership");
          }
        });
    return tracing;
  }

  /** The system's address, such as {@code shop@10.0.0.7:7355}; its name if it has no address. */
  static String defaultNodeId(ExtendedActorSystem system) {
    Address address = system.provider().getDefaultAddress();
    return address.hasGlobalScope() ? address.hostPort() : address.system();
  }

  /** Compares names, since the application may not have the cluster's classes. */
  private static boolean isCluster(ExtendedActorSystem system) {
    for (Class<?> type = system.provider().getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals(CLUSTER_PROVIDER)) {
        return true;
      }
    }
    return false;
  }

  /** The number of other reachable members; empty if the listener does not run. */
  OptionalInt reachablePeers() {
    int count = reachablePeers.get();
    return count < 0 ? OptionalInt.empty() : OptionalInt.of(count);
  }
}
