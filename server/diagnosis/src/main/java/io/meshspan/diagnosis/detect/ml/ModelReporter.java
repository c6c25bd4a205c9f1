package io.meshspan.diagnosis.detect.ml;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.node.Node;
import java.util.List;
import java.util.Optional;

/**
 * Reports the faults of one model. Their subject is the node, so that they explain its requests.
 */
record ModelReporter(Observations observations, Node node, String model) {
  /** A longer pause between two calls begins a new episode. */
  static final long MAX_GAP = MINUTE;

  /** A shorter fault may be a burst or a warm-up, and fires no alert. */
  static final long SUSTAINED = 30 * SECOND;

  /** Says what a call shows about the open findings of a kind. */
  void observe(String kind, Outcome outcome, long now) {
    observations.add(kind, node, it -> it.name().equals(model), outcome, NEVER, now);
  }

  /** The baseline of this model's open alert, also if another process has raised it. */
  Optional<String> baselineOfAlert(String kind, long now) {
    return observations
        .ofAlert(kind, node, it -> it.name().equals(model), now)
        .map(Criterion::value);
  }

  /** {@code baseline} is "" for a kind that has none. */
  void report(
      String kind,
      long since,
      long hintFor,
      ModelCall latest,
      Statement statement,
      String baseline,
      long now) {
    boolean isSustained = latest.start() - since >= hintFor;
    observations.report(
        new Detection(
            node.findingKey(kind),
            isSustained ? Confidence.LIKELY : Confidence.POSSIBLE,
            since,
            latest.end(),
            statement,
            List.of(latest.span()),
            List.of(new Criterion(node.name(), model, baseline, !baseline.isEmpty()))),
        MAX_GAP,
        now);
  }
}
