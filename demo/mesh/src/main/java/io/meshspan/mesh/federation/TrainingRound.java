package io.meshspan.mesh.federation;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A round on the aggregator. Thread-safe. */
final class TrainingRound {
  private final GlobalModel base;
  private final Set<NodeId> invited;
  private final TraceContext trace;
  private final Map<NodeId, Received> received = new TreeMap<>();
  private boolean isOver;

  /** An update, and the span of its upload. */
  record Received(ModelUpdate update, TraceContext trace) {}

  TrainingRound(GlobalModel base, Set<NodeId> invited, TraceContext trace) {
    this.base = base;
    this.invited = new TreeSet<>(invited);
    this.trace = trace;
  }

  long number() {
    return base.rounds() + 1;
  }

  GlobalModel base() {
    return base;
  }

  /** The span of the invitation. */
  TraceContext trace() {
    return trace;
  }

  int invited() {
    return invited.size();
  }

  /**
   * Adds an update; replaces an earlier one of the same client.
   *
   * @return why it was rejected; empty if it was accepted
   */
  synchronized Optional<String> add(NodeId client, ModelUpdate update, TraceContext upload) {
    if (isOver || update.round() != number()) {
      return Optional.of("the round is over");
    }
    if (!invited.contains(client)) {
      return Optional.of("not invited");
    }
    Optional<String> rejection = update.rejectReason(base.weights().size());
    if (rejection.isEmpty()) {
      received.put(client, new Received(update, upload));
    }
    return rejection;
  }

  /** The invited clients without an update. */
  synchronized List<String> missing() {
    return invited.stream().filter(id -> !received.containsKey(id)).map(NodeId::toString).toList();
  }

  synchronized boolean isComplete() {
    return received.size() == invited.size();
  }

  /** Ends the round; later updates are rejected. Empty if it had ended before. */
  synchronized Optional<Map<NodeId, Received>> end() {
    if (isOver) {
      return Optional.empty();
    }
    isOver = true;
    return Optional.of(new TreeMap<>(received));
  }
}
