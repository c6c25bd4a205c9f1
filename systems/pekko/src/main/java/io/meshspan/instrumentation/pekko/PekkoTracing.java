package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import java.util.Objects;
import java.util.OptionalInt;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;
import org.apache.pekko.serialization.SerializationExtension;

/**
 * Traces one actor system. In a cluster, membership is recorded from the start: {@code
 * mesh.node_discovery} and {@code mesh.view}. Replicated data is traced if it is wrapped:
 *
 * <pre>{@code
 * Key<TracedData<LWWMap<String, String>>> LINKS = TracedData.key("links");
 * TracedData<LWWMap<String, String>> empty =
 *     PekkoTracing.get(system).traced(LINKS, LWWMap.create());
 * new Replicator.Update<>(LINKS, empty, Replicator.writeLocal(), replyTo,
 *     TracedData.changing(links -> links.put(self, "node-1>node-2", "4.2")));
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class PekkoTracing implements Extension {
  private final PekkoErrorGuard guard;
  private final Meshspan meshspan;
  private final String nodeId;
  private final MembershipTracing membership;
  private final ExtendedActorSystem system;

  private PekkoTracing(
      ExtendedActorSystem system,
      PekkoTracingSetup setup,
      MembershipTracing membership,
      PekkoErrorGuard guard) {
    this.system = system;
    this.meshspan = setup.meshspan();
    this.nodeId = setup.nodeId();
    this.membership = membership;
    this.guard = guard;
  }

  /** Returns the tracing of a typed or classic actor system. */
  public static PekkoTracing get(ClassicActorSystemProvider system) {
    return PekkoTracingExtension.INSTANCE.get(system.classicSystem());
  }

  static PekkoTracing start(ExtendedActorSystem system) {
    PekkoTracingSetup setup =
        system
            .settings()
            .setup()
            .get(PekkoTracingSetup.class)
            .orElseGet(
                () ->
                    PekkoTracingSetup.of(
                        Meshspan.global(), MembershipTracing.defaultNodeId(system)));
    PekkoErrorGuard guard = new PekkoErrorGuard();
    MembershipTracing membership =
        MembershipTracing.start(system, setup.meshspan(), setup.nodeId(), guard);
    return new PekkoTracing(system, setup, membership, guard);
  }

  /**
   * Wraps a replicated value: its updates are recorded as {@code crdt.broadcast} spans, and merges
   * that change it as {@code crdt.merge} spans.
   *
   * @param key the replicated object's key, from {@link TracedData#key}
   * @param data the initial value, usually empty
   */
  public <D extends ReplicatedData> TracedData<D> traced(Key<TracedData<D>> key, D data) {
    return new TracedData<>(
        this,
        key.id(),
        Objects.requireNonNull(data, "data"),
        RecentUpdates.NONE,
        RecentUpdates.NONE,
        TracedData.Origin.LOCAL);
  }

  /** The serialized size of a delta, without tracing data. */
  int sizeOf(ReplicatedDelta delta) {
    return SerializationExtension.get(system).findSerializerFor(delta).toBinary(delta).length;
  }

  PekkoErrorGuard guard() {
    return guard;
  }

  Meshspan meshspan() {
    return meshspan;
  }

  String nodeId() {
    return nodeId;
  }

  OptionalInt reachablePeers() {
    return membership.reachablePeers();
  }
}
