package io.meshspan.instrumentation.pekko;

import io.meshspan.api.crdt.CrdtBroadcastSpan;
import io.meshspan.api.crdt.CrdtMergeSpan;
import io.meshspan.api.crdt.CrdtSpans;
import io.meshspan.api.propagation.TraceContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.cluster.ddata.DeltaReplicatedData;
import org.apache.pekko.cluster.ddata.ReplicatedData;

/** Records updates and merges of replicated data. Runs on the replicator's thread. */
final class CrdtSpanRecorder {
  private CrdtSpanRecorder() {}

  /** Records a local update. Returns the recent updates of the new value. */
  static <D extends ReplicatedData> RecentUpdates broadcast(
      TracedData<D> before, D changed, TraceContext cause) {
    return before
        .tracing()
        .guard()
        .get(() -> recordBroadcast(before, changed, cause), before.updates());
  }

  private static <D extends ReplicatedData> RecentUpdates recordBroadcast(
      TracedData<D> before, D changed, TraceContext cause) {
    if (changed.equals(before.data()) || isZero(ChangeCounter.between(before.data(), changed))) {
      return before.updates();
    }
    PekkoTracing tracing = before.tracing();
    Instant now = Instant.now().truncatedTo(ChronoUnit.MICROS);
    CrdtBroadcastSpan span =
        tracing.meshspan().crdt().continuing(cause).detached().crdtBroadcast(typeOf(changed));
    span.nodeId(tracing.nodeId()).key(before.key());
    tracing.reachablePeers().ifPresent(span::peersCount);
    if (span.trace().isPresent()
        && changed instanceof DeltaReplicatedData deltas
        && deltas.delta().isDefined()) {
      tracing.guard().run(() -> span.deltaSize(tracing.sizeOf(deltas.delta().get())));
    }
    span.close();
    return span.trace().isPresent()
        ? before.updates().with(new UpdateContext(span.trace(), now))
        : before.updates();
  }

  /**
   * Records a merge with a received state or delta.
   *
   * @param receivedState empty for a delta
   */
  static <D extends ReplicatedData> void merged(
      TracedData<D> local,
      RecentUpdates receivedUpdates,
      Optional<D> receivedState,
      D merged,
      long startNanos) {
    Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
    local
        .tracing()
        .guard()
        .run(() -> recordMerge(local, receivedUpdates, receivedState, merged, duration));
  }

  private static <D extends ReplicatedData> void recordMerge(
      TracedData<D> local,
      RecentUpdates receivedUpdates,
      Optional<D> receivedState,
      D merged,
      Duration duration) {
    if (merged.equals(local.data())) {
      return;
    }
    boolean equalsReceivedState = receivedState.filter(merged::equals).isPresent();
    OptionalLong changes = ChangeCounter.between(local.data(), merged);
    if (isZero(changes)) {
      return; // a later write of the same value
    }
    PekkoTracing tracing = local.tracing();
    Instant end = Instant.now();
    List<UpdateContext> received = receivedUpdates.missingFrom(local.updates());
    CrdtMergeSpan span =
        causedBy(received, tracing.meshspan().crdt())
            .detached()
            .startedAt(end.minus(duration))
            .crdtMerge(typeOf(merged), tracing.nodeId());
    span.nodeId(tracing.nodeId()).key(local.key());
    if (changes.isPresent()) {
      span.changesCount(changes.getAsLong());
    }
    if (equalsReceivedState) {
      span.mergeConflict(false);
    }
    span.closeAt(end);
    if (!received.isEmpty()) {
      Duration lag = Duration.between(received.get(0).time(), end);
      tracing.meshspan().crdt().recordReplicationLag(Math.max(0, lag.toNanos() / 1e9));
    }
  }

  private static boolean isZero(OptionalLong changes) {
    return changes.isPresent() && changes.getAsLong() == 0;
  }

  /** A single update becomes the parent; several are linked. */
  private static CrdtSpans causedBy(List<UpdateContext> received, CrdtSpans spans) {
    return received.size() == 1
        ? spans.continuing(received.get(0).trace())
        : spans.root().linkedTo(RecentUpdates.traces(received));
  }

  /** The type's name in snake case, such as {@code lww_map} for {@code LWWMap}. */
  static String typeOf(ReplicatedData data) {
    return data.getClass()
        .getSimpleName()
        .replaceAll("([A-Z]+)([A-Z][a-z])", "$1_$2")
        .replaceAll("([a-z0-9])([A-Z])", "$1_$2")
        .toLowerCase(Locale.ROOT);
  }
}
