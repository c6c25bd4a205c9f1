package io.meshspan.mesh.gossip;

import io.meshspan.instrumentation.pekko.PekkoTracing;
import io.meshspan.instrumentation.pekko.TracedData;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;

/** Changes one object of Pekko Distributed Data, and reports its state after every merge. */
final class ReplicatedObject {
  sealed interface Command<D> {}

  /** Changes this node's replica. The function also gets the node's address, as all types need. */
  record Change<D>(BiFunction<D, SelfUniqueAddress, D> function) implements Command<D> {}

  private record Changed<D extends ReplicatedData>(
      Replicator.SubscribeResponse<TracedData<D>> response) implements Command<D> {}

  private record Written<D extends ReplicatedData>(
      Replicator.UpdateResponse<TracedData<D>> response) implements Command<D> {}

  private ReplicatedObject() {}

  static <D extends ReplicatedData> Behavior<Command<D>> named(
      String name, D empty, Consumer<D> listener) {
    return Behaviors.setup(
        context ->
            DistributedData.withReplicatorMessageAdapter(
                (ReplicatorMessageAdapter<Command<D>, TracedData<D>> replicator) -> {
                  Key<TracedData<D>> key = TracedData.key(name);
                  TracedData<D> initial = PekkoTracing.get(context.getSystem()).traced(key, empty);
                  SelfUniqueAddress self =
                      DistributedData.get(context.getSystem()).selfUniqueAddress();
                  replicator.subscribe(key, Changed::new);
                  return Behaviors.receiveMessage(
                      command -> {
                        if (command instanceof Change<D> change) {
                          replicator.askUpdate(
                              replyTo ->
                                  new Replicator.Update<>(
                                      key,
                                      initial,
                                      Replicator.writeLocal(),
                                      replyTo,
                                      TracedData.changing(
                                          data -> change.function().apply(data, self))),
                              Written::new);
                        } else if (command instanceof Changed<D> changed
                            && changed.response()
                                instanceof Replicator.Changed<TracedData<D>> merged) {
                          listener.accept(merged.get(key).data());
                        }
                        return Behaviors.same();
                      });
                }));
  }
}
