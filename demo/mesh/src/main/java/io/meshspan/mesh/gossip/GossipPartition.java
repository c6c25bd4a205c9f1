package io.meshspan.mesh.gossip;

import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter$Direction$Both$;

/**
 * Drops all traffic between two actor systems, at one end. Pekko offers this for tests if {@code
 * pekko.remote.artery.advanced.test-mode} is on.
 */
@SuppressWarnings(
    "deprecation") // deprecated with classic remoting, but Artery uses the same messages
final class GossipPartition {
  private GossipPartition() {}

  static void set(ActorSystem system, String host, int port, boolean isCut) {
    ThrottlerTransportAdapter.ThrottleMode mode =
        isCut
            ? ThrottlerTransportAdapter.Blackhole$.MODULE$
            : ThrottlerTransportAdapter.Unthrottled$.MODULE$;
    Address other = new Address("pekko", system.name(), host, port);
    RemoteActorRefProvider provider =
        (RemoteActorRefProvider) ((ExtendedActorSystem) system).provider();
    var unused =
        provider
            .transport()
            .managementCommand(
                new ThrottlerTransportAdapter.SetThrottle(
                    other, ThrottlerTransportAdapter$Direction$Both$.MODULE$, mode));
  }
}
