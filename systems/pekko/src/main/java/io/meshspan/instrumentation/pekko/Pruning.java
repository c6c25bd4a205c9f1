package io.meshspan.instrumentation.pekko;

import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.RemovedNodePruning;
import org.apache.pekko.cluster.ddata.ReplicatedData;
import scala.collection.immutable.Set;
import scala.collection.immutable.Set$;

/** Forwards the pruning of removed nodes to a wrapped value or delta, if its type supports it. */
@SuppressWarnings("unchecked") // pruning keeps the type
record Pruning<D extends ReplicatedData>(D value) {
  Set<UniqueAddress> modifiedByNodes() {
    return value instanceof RemovedNodePruning prunable
        ? prunable.modifiedByNodes()
        : Set$.MODULE$.empty();
  }

  boolean needPruningFrom(UniqueAddress removed) {
    return value instanceof RemovedNodePruning prunable && prunable.needPruningFrom(removed);
  }

  D prune(UniqueAddress removed, UniqueAddress collapseInto) {
    return value instanceof RemovedNodePruning prunable
        ? (D) prunable.prune(removed, collapseInto)
        : value;
  }

  D pruningCleanup(UniqueAddress removed) {
    return value instanceof RemovedNodePruning prunable
        ? (D) prunable.pruningCleanup(removed)
        : value;
  }
}
