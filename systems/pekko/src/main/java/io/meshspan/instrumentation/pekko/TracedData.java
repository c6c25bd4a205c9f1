package io.meshspan.instrumentation.pekko;

import io.meshspan.api.propagation.TraceContext;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.AbstractDeltaReplicatedData;
import org.apache.pekko.cluster.ddata.DeltaReplicatedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.RemovedNodePruning;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import scala.collection.immutable.Set;

/**
 * A traced replicated value. It carries the trace contexts of its latest updates (at most 16, about
 * 40 bytes each) and converges like the wrapped value. Immutable.
 *
 * <p>It is replicated like the wrapped value: as deltas if supported, and as full state if a
 * replica missed one. A replica without a value adopts the first full state without a merge, so no
 * span is recorded for it. A merge is marked as free of conflicts only if its result equals the
 * received state.
 *
 * <p>The wrapper is part of the value on the wire and in durable storage. Every node of the cluster
 * must have this module on its class path, and a key must never have held an unwrapped value.
 * Equality is that of the key and the wrapped value.
 *
 * @param <D> the type of the wrapped value
 */
public final class TracedData<D extends ReplicatedData>
    extends AbstractDeltaReplicatedData<TracedData<D>, TracedDelta<D>>
    implements RemovedNodePruning, TracedValue {
  private static final int MAX_ID_LENGTH = 255;

  private final PekkoTracing tracing;
  private final String key; // the key's ID
  private final D data;
  private final RecentUpdates updates;
  private final RecentUpdates deltaUpdates; // the updates in the value's pending delta
  private final Origin origin;

  TracedData(
      PekkoTracing tracing,
      String key,
      D data,
      RecentUpdates updates,
      RecentUpdates deltaUpdates,
      Origin origin) {
    this.deltaUpdates = deltaUpdates;
    this.tracing = tracing;
    this.key = key;
    this.data = data;
    this.updates = updates;
    this.origin = origin;
  }

  /** Where a value comes from. Pekko also merges local changes, which get no merge span. */
  enum Origin {
    LOCAL,
    REMOTE
  }

  /**
   * Creates the key of a traced replicated object.
   *
   * @param id at most 255 characters
   */
  public static <D extends ReplicatedData> Key<TracedData<D>> key(String id) {
    if (id.length() > MAX_ID_LENGTH) {
      throw new IllegalArgumentException(
          "the ID must have at most " + MAX_ID_LENGTH + " characters, got " + id.length());
    }
    return new TracedKey<>(id);
  }

  /** The wrapped value. */
  public D data() {
    return data;
  }

  /**
   * Wraps the change of a {@code Replicator.Update}, which runs later on the replicator's thread,
   * so that the change joins the current trace. Changes without effect are not recorded.
   */
  public static <D extends ReplicatedData> UnaryOperator<TracedData<D>> changing(
      UnaryOperator<D> change) {
    TraceContext cause = TraceContext.current();
    return traced -> traced.changed(change, cause);
  }

  private TracedData<D> changed(UnaryOperator<D> change, TraceContext cause) {
    // Keep a result that equals the old value: it may have a delta, or state that equals ignores.
    D changed = Objects.requireNonNull(change.apply(data), "the change returned null");
    RecentUpdates updated = CrdtSpanRecorder.broadcast(this, changed, cause);
    RecentUpdates added = RecentUpdates.of(updated.missingFrom(updates));
    return new TracedData<>(tracing, key, changed, updated, deltaUpdates.join(added), Origin.LOCAL);
  }

  @Override
  public Optional<TracedDelta<D>> deltaData() {
    if (data instanceof DeltaReplicatedData deltas && deltas.delta().isDefined()) {
      return Optional.of(TracedDelta.of(tracing, key, deltas.delta().get(), deltaUpdates));
    }
    return Optional.empty();
  }

  @Override
  public TracedData<D> resetDelta() {
    return new TracedData<>(tracing, key, withoutDelta(data), updates, RecentUpdates.NONE, origin);
  }

  @SuppressWarnings("unchecked") // resetting the delta keeps the type
  private static <D extends ReplicatedData> D withoutDelta(D data) {
    return data instanceof DeltaReplicatedData deltas ? (D) deltas.resetDelta() : data;
  }

  @Override
  @SuppressWarnings("unchecked") // merging keeps the type
  public TracedData<D> mergeData(TracedData<D> that) {
    long startNanos = System.nanoTime();
    D merged = (D) data.merge(that.data);
    if (that.origin == Origin.LOCAL) {
      return joined(merged, that.updates, origin);
    }
    CrdtSpanRecorder.merged(this, that.updates, Optional.of(that.data), merged, startNanos);
    return joined(merged, that.updates, Origin.REMOTE);
  }

  @Override
  @SuppressWarnings("unchecked") // merging a delta keeps the type
  public TracedData<D> mergeDeltaData(TracedDelta<D> that) {
    if (!(data instanceof DeltaReplicatedData deltas)) {
      // Pekko rejects a write on this exception, as it does without the wrapper.
      throw new IllegalArgumentException(
          "received a delta for " + key + ", but " + data.getClass().getName() + " has no deltas");
    }
    long startNanos = System.nanoTime();
    D merged = (D) deltas.mergeDelta(that.delta());
    CrdtSpanRecorder.merged(this, that.updates(), Optional.empty(), merged, startNanos);
    return joined(merged, that.updates(), Origin.REMOTE);
  }

  private TracedData<D> joined(D merged, RecentUpdates received, Origin from) {
    return new TracedData<>(tracing, key, merged, updates.join(received), RecentUpdates.NONE, from);
  }

  PekkoTracing tracing() {
    return tracing;
  }

  String key() {
    return key;
  }

  RecentUpdates updates() {
    return updates;
  }

  /** Pekko requires a subclass of Key. */
  private static final class TracedKey<D extends ReplicatedData> extends Key<TracedData<D>> {
    private static final long serialVersionUID = 1;

    private TracedKey(String id) {
      super(id);
    }
  }

  @Override
  public Set<UniqueAddress> modifiedByNodes() {
    return new Pruning<>(data).modifiedByNodes();
  }

  @Override
  public boolean needPruningFrom(UniqueAddress removed) {
    return new Pruning<>(data).needPruningFrom(removed);
  }

  @Override
  public TracedData<D> prune(UniqueAddress removed, UniqueAddress collapseInto) {
    return withData(new Pruning<>(data).prune(removed, collapseInto));
  }

  @Override
  public TracedData<D> pruningCleanup(UniqueAddress removed) {
    return withData(new Pruning<>(data).pruningCleanup(removed));
  }

  private TracedData<D> withData(D other) {
    return new TracedData<>(tracing, key, other, updates, RecentUpdates.NONE, origin);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TracedData<?> that && key.equals(that.key) && data.equals(that.data);
  }

  @Override
  public int hashCode() {
    return 31 * key.hashCode() + data.hashCode();
  }

  @Override
  public String toString() {
    return "TracedData[" + key + ": " + data + "]";
  }
}
