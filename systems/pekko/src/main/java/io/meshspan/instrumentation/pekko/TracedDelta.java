package io.meshspan.instrumentation.pekko;

import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.AbstractReplicatedData;
import org.apache.pekko.cluster.ddata.DeltaReplicatedData;
import org.apache.pekko.cluster.ddata.RemovedNodePruning;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedDelta;
import org.apache.pekko.cluster.ddata.ReplicatedDeltaSize;
import org.apache.pekko.cluster.ddata.RequiresCausalDeliveryOfDeltas;
import scala.collection.immutable.Set;

/**
 * A delta with the updates that caused it. Pekko decides from a delta's type whether it needs
 * causal delivery; see {@link Ordered}. Immutable.
 */
class TracedDelta<D extends ReplicatedData> extends AbstractReplicatedData<TracedDelta<D>>
    implements ReplicatedDelta, ReplicatedDeltaSize, RemovedNodePruning, TracedValue {
  private final PekkoTracing tracing;
  private final String key;
  private final ReplicatedDelta delta;
  private final RecentUpdates updates;

  private TracedDelta(
      PekkoTracing tracing, String key, ReplicatedDelta delta, RecentUpdates updates) {
    this.tracing = tracing;
    this.key = key;
    this.delta = delta;
    this.updates = updates;
  }

  static <D extends ReplicatedData> TracedDelta<D> of(
      PekkoTracing tracing, String key, ReplicatedDelta delta, RecentUpdates updates) {
    return delta instanceof RequiresCausalDeliveryOfDeltas
        ? new Ordered<>(tracing, key, delta, updates)
        : new TracedDelta<>(tracing, key, delta, updates);
  }

  private static final class Ordered<D extends ReplicatedData> extends TracedDelta<D>
      implements RequiresCausalDeliveryOfDeltas {
    private Ordered(
        PekkoTracing tracing, String key, ReplicatedDelta delta, RecentUpdates updates) {
      super(tracing, key, delta, updates);
    }
  }

  /** Combines several updates of one node into one message. */
  @Override
  public TracedDelta<D> mergeData(TracedDelta<D> later) {
    ReplicatedData both = delta.merge(later.delta);
    return of(tracing, key, (ReplicatedDelta) both, updates.join(later.updates));
  }

  @Override
  @SuppressWarnings("unchecked") // the zero of a delta has the value's type
  public DeltaReplicatedData zero() {
    return new TracedData<>(
        tracing,
        key,
        (D) delta.zero(),
        RecentUpdates.NONE,
        RecentUpdates.NONE,
        TracedData.Origin.LOCAL);
  }

  @Override
  public int deltaSize() {
    return delta instanceof ReplicatedDeltaSize sized ? sized.deltaSize() : 0;
  }

  @Override
  public Set<UniqueAddress> modifiedByNodes() {
    return new Pruning<>(delta).modifiedByNodes();
  }

  @Override
  public boolean needPruningFrom(UniqueAddress removed) {
    return new Pruning<>(delta).needPruningFrom(removed);
  }

  @Override
  public TracedDelta<D> prune(UniqueAddress removed, UniqueAddress collapseInto) {
    return of(tracing, key, new Pruning<>(delta).prune(removed, collapseInto), updates);
  }

  /** Pekko calls this for a late delta of a pruned node, or a counter would count it twice. */
  @Override
  public TracedDelta<D> pruningCleanup(UniqueAddress removed) {
    return of(tracing, key, new Pruning<>(delta).pruningCleanup(removed), updates);
  }

  String key() {
    return key;
  }

  ReplicatedDelta delta() {
    return delta;
  }

  RecentUpdates updates() {
    return updates;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TracedDelta<?> that && key.equals(that.key) && delta.equals(that.delta);
  }

  @Override
  public int hashCode() {
    return 31 * key.hashCode() + delta.hashCode();
  }

  @Override
  public String toString() {
    return "TracedDelta[" + key + ": " + delta + "]";
  }
}
