package io.meshspan.examples;

import java.time.Duration;
import java.util.TreeSet;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.GSet;
import org.apache.pekko.cluster.ddata.GSetKey;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;

/** A replicated set of items. Its type contains no node ids, so its bytes repeat across runs. */
record Cart(ActorSystem system) {
  private static final Key<GSet<String>> KEY = GSetKey.create("cart");

  /** Adds an item, and tells whether the replica then holds the very same object. */
  String add(String item) {
    ask(new Replicator.Update<>(KEY, GSet.create(), Replicator.writeLocal(), set -> set.add(item)));
    @SuppressWarnings("ReferenceEquality")
    boolean isSame = value().getElements().stream().anyMatch(each -> each == item);
    return isSame ? "added" : "copied";
  }

  /** The class and the items of the local replica. */
  String read() {
    GSet<String> value = value();
    return value.getClass().getSimpleName() + " " + new TreeSet<>(value.getElements());
  }

  private GSet<String> value() {
    return ask(new Replicator.Get<>(KEY, Replicator.readLocal()))
            instanceof Replicator.GetSuccess<?> found
        ? found.get(KEY)
        : GSet.create();
  }

  private Object ask(Object command) {
    return Patterns.ask(DistributedData.get(system).replicator(), command, Duration.ofMinutes(1))
        .toCompletableFuture()
        .join();
  }
}
