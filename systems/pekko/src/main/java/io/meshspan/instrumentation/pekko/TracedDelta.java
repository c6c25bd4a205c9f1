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
 * A delta with the updates that caused it. Pekko determines by the type of a delta whether it must
 * be delivered in order: see {@link Ordered}. Immutable.
 */
class TracedDelta<D extends ReplicatedData> extends AbstractReplicatedData<TracedDelta<D>>
    implements ReplicatedDelta, ReplicatedDeltaSize, RemovedNodePruning, TracedValue {
  private final PekkoTracing tracing;
  private final String key;
  private final ReplicatedDelta delta;
  private final Causes causes;

  private TracedDelta(PekkoTracing tracing, String key, ReplicatedDelta delta, Causes causes) {
    this.tracing = tracing;
    this.key = key;
    this.delta = delta;
    this.causes = causes;
  }

  static <D extends ReplicatedData> TracedDelta<D> of(
      PekkoTracing tracing, String key, ReplicatedDelta delta, Causes causes) {
    return delta instanceof RequiresCausalDeliveryOfDeltas
        ? new Ordered<>(tracing, key, delta, causes)
        : new TracedDelta<>(tracing, key, delta, causes);
  }

  private static final class Ordered<D extends ReplicatedData> extends TracedDelta<D>
      implements RequiresCausalDeliveryOfDeltas {
    private Ordered(PekkoTracing tracing, String key, ReplicatedDelta delta, Causes causes) {
      super(tracing, key, delta, causes);
    }
  }

  /** Combines several updates of one node into one message. */
  @Override
  public TracedDelta<D> mergeData(TracedDelta<D> later) {
    ReplicatedData both = delta.merge(later.delta);
    return of(tracing, key, (ReplicatedDelta) both, causes.join(later.causes));
  }

  @Override
  @SuppressWarnings("unchecked") // the zero of a delta has the value's type
  public DeltaReplicatedData zero() {
    return new TracedData<>(
        tracing, key, (D) delta.zero(), Causes.NONE, Causes.NONE, TracedData.Origin.HERE);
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
    return of(tracing, key, new Pruning<>(delta).prune(removed, collapseInto), causes);
  }

  /** Pekko cleans a late delta of a pruned node; a counter would otherwise count it twice. */
  @Override
  public TracedDelta<D> pruningCleanup(UniqueAddress removed) {
    return of(tracing, key, new Pruning<>(delta).pruningCleanup(removed), causes);
  }

  String key() {
    return key;
  }

  ReplicatedDelta delta() {
    return delta;
  }

  Causes causes() {
    return causes;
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
