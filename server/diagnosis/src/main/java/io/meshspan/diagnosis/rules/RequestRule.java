package io.meshspan.diagnosis.rules;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.requests.faults.Deployments;
import io.meshspan.diagnosis.requests.faults.FaultReporter;
import io.meshspan.diagnosis.requests.graph.RequestGraph;
import io.meshspan.diagnosis.requests.graph.Signals;
import io.meshspan.diagnosis.requests.graph.TracedService;
import io.meshspan.diagnosis.requests.measure.RequestAssembler;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.util.Collection;

/** Compares services, their calls and their queues with their own past. */
final class RequestRule implements Rule {
  /** The detectors count by the second, so more frequent evaluations add nothing. */
  private static final long EVALUATE_EVERY = 900 * MILLI;

  private final BlindSpots blindSpots;
  private final FaultReporter faults;
  private final RequestGraph graph;
  private final RequestAssembler requests;
  private long evaluatedAt = NEVER;

  RequestRule(DiagnosisSettings settings, Reporter reporter, BlindSpots blindSpots) {
    this.blindSpots = blindSpots;
    Signals signals =
        new Signals(
            settings.minErrorShare(), blindSpots.counter(BlindSpot.Reason.TOO_MANY_OPERATIONS));
    faults =
        new FaultReporter(
            signals, reporter, blindSpots.counter(BlindSpot.Reason.TOO_MANY_FINDINGS));
    graph = new RequestGraph(blindSpots, deployment -> Deployments.note(reporter, deployment));
    requests =
        new RequestAssembler(
            graph,
            signals,
            settings.minSlowdown().toNanos(),
            blindSpots.counter(BlindSpot.Reason.OVERLOAD));
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.addUntyped(requests::addUntyped);
    spans.addTyped(requests::addTyped);
    spans.addServerSpans(requests::addServerSpan);
  }

  void onSpansSkipped(long now) {
    requests.onSpansSkipped(now);
  }

  @Override
  public void evaluate(long now) {
    requests.flush(now);
    // Other rules' findings about a faulty service must join its incident before they alert.
    if (Math.abs(now - evaluatedAt) >= EVALUATE_EVERY || faults.hasFaults()) {
      evaluatedAt = now;
      graph.update(now);
      faults.evaluate(now);
    }
  }

  void countBlindSpots(long now) {
    Collection<TracedService> services = graph.services();
    blindSpots.set(
        BlindSpot.Reason.SERVICES_LEARNING,
        services.stream().filter(each -> each.isLearning(now)).count());
    blindSpots.set(
        BlindSpot.Reason.SERVICES_SAMPLED,
        services.stream()
            .filter(each -> each.hasOperations() && !each.sample().keepsAll())
            .count());
  }

  RequestGraph graph() {
    return graph;
  }
}
