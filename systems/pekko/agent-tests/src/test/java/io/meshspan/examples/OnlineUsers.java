package io.meshspan.examples;

import com.typesafe.config.ConfigFactory;
import io.meshspan.instrumentation.pekko.PekkoTracing;
import io.meshspan.instrumentation.pekko.TracedData;
import io.meshspan.sdk.MeshspanSdk;
import org.apache.pekko.actor.*;
import org.apache.pekko.cluster.ddata.*;

public final class OnlineUsers extends AbstractActor {
  static final Key<TracedData<GSet<String>>> USERS = TracedData.key("users");

  // Arguments: this node's port, the first node's port, a user.
  public static void main(String[] args) {
    MeshspanSdk.start();
    String settings =
        """
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
        pekko.cluster.seed-nodes = ["pekko://chat@127.0.0.1:%s"]
        """
            .formatted(args[0], args[1]);
    ActorSystem system = ActorSystem.create("chat", ConfigFactory.parseString(settings));
    ActorRef printer = system.actorOf(Props.create(OnlineUsers.class));
    ActorRef replicator = DistributedData.get(system).replicator();
    replicator.tell(new Replicator.Subscribe<>(USERS, printer), printer);

    TracedData<GSet<String>> empty = PekkoTracing.get(system).traced(USERS, GSet.create());
    replicator.tell(
        new Replicator.Update<>(
            USERS, empty, Replicator.writeLocal(), TracedData.changing(set -> set.add(args[2]))),
        printer);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(Replicator.Changed.class, this::print).build();
  }

  private void print(Replicator.Changed<?> changed) {
    System.out.println("online: " + changed.get(USERS).data().getElements());
  }
}
