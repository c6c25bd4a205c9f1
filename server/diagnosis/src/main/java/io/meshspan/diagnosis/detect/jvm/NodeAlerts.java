package io.meshspan.diagnosis.detect.jvm;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.CounterReport;
import io.meshspan.model.runtime.ExitReport;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The open alerts that a node's evidence would confirm, also those of a predecessor. */
final class NodeAlerts {
  private final NodeEvidence node;
  private final Map<List<String>, Alert> alerts = new HashMap<>();

  record Alert(FindingKey key, Symptom symptom) {}

  NodeAlerts(NodeEvidence node) {
    this.node = node;
  }

  void clear() {
    alerts.clear();
  }

  Collection<Alert> all() {
    return alerts.values();
  }

  void add(FindingKey key, Symptom symptom) {
    alerts.put(List.of(key.kind(), symptom.id()), new Alert(key, symptom));
  }

  /** The open alert with this evidence. That then needs no duration, and has no excuse. */
  Optional<Alert> find(String kind, String id) {
    return Optional.ofNullable(alerts.isEmpty() ? null : alerts.get(List.of(kind, id)));
  }

  boolean contains(String kind, String id) {
    return find(kind, id).isPresent();
  }

  /** Describes one of the node's clues for an alert of this kind, whose first baseline stays. */
  Symptom symptomOf(Clue clue, String kind) {
    double baseline = Double.NaN;
    double level = 0;
    WatchedMessage message = node.messages.get(clue.id());
    if (clue.source() instanceof ExitReport exit) {
      level = (double) FailedExit.longerRun(exit);
    } else if (clue.source() instanceof CounterReport counter && counter.state().isEmpty()) {
      baseline = counter.usual() > 0 ? counter.usual() : 0;
      level = counter.value();
    } else if (clue.source() instanceof WorkRate.Fall fall) {
      baseline = fall.baseline();
    } else if (message != null && message.traits().exhausted().isEmpty()) {
      baseline = message.baseline();
      level = Math.max(message.rate(), message.recentRate());
    }
    baseline = find(kind, clue.id()).map(it -> it.symptom().baseline()).orElse(baseline);
    boolean needsRequests =
        switch (kind) {
          case KindNames.REPEATED_ERRORS, KindNames.DEGRADED_SERVER, KindNames.IMPAIRED_WORK ->
              node.hasServedAfter(clue.lastAt() - NodeEvidence.YOUNG);
          case KindNames.BLOCKED_THREADS -> node.hasServedAfter(clue.since() - NodeEvidence.YOUNG);
          default -> false;
        };
    return new Symptom(
        node.name(),
        clue.id(),
        node.service().name(),
        clue.lastAt(),
        baseline,
        level,
        node.hasRun(),
        needsRequests);
  }
}
