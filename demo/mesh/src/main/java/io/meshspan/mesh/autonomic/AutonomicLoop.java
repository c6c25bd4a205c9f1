package io.meshspan.mesh.autonomic;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.api.mapek.CycleOutcome;
import io.meshspan.api.mapek.CycleSpan;
import io.meshspan.api.mapek.MapeKAttributes;
import io.meshspan.api.mapek.MapeKSpans;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The MAPE-K loop of one node. {@link #cycle()} must be called periodically, by one thread. */
public final class AutonomicLoop {
  private static final Logger LOG = LoggerFactory.getLogger(AutonomicLoop.class);
  private static final String DECISION = "mape_k.decision";
  private static final AttributeKey<String> METHOD =
      AttributeKey.stringKey("mape_k.analysis.method");
  private static final AttributeKey<String> WHY = AttributeKey.stringKey("mape_k.decision.why");
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(3);

  private final String nodeId;
  private final ManagedNode node;
  private final MapeKSpans spans;
  private final Knowledge knowledge;
  private final Sensors sensors;
  private long cycles;

  public AutonomicLoop(String nodeId, ManagedNode node, Meshspan meshspan) {
    this(nodeId, node, READ_TIMEOUT, meshspan);
  }

  /**
   * @param readTimeout for all sensors together
   */
  AutonomicLoop(String nodeId, ManagedNode node, Duration readTimeout, Meshspan meshspan) {
    this.nodeId = nodeId;
    this.node = node;
    this.sensors = new Sensors(node, readTimeout);
    this.spans = meshspan.mapeK();
    this.knowledge = new Knowledge(nodeId);
  }

  /**
   * Runs one cycle.
   *
   * @return the state of the node afterwards
   */
  public CycleOutcome cycle() {
    try (CycleSpan cycle = spans.root().cycle(nodeId)) {
      cycle.cycleNumber(++cycles);
      CycleOutcome outcome;
      try {
        outcome = phases();
      } catch (RuntimeException e) {
        LOG.warn("cycle {} failed: {}", cycles, e.toString());
        cycle.failed(e);
        outcome = CycleOutcome.FAILED;
      }
      cycle.outcome(outcome);
      return outcome;
    }
  }

  private CycleOutcome phases() {
    List<Reading> readings =
        spans
            .monitorPhase(nodeId)
            .call(
                span -> {
                  List<Reading> read = sensors.read();
                  return span.metricsCount(read.size()).result(read);
                });
    Analysis analysis = analyze(readings);
    Plan plan = plan(analysis);
    Map<ActionOutcome, Integer> outcomes = execute(plan);
    storeInsights();
    return outcome(analysis, outcomes);
  }

  private Analysis analyze(List<Reading> readings) {
    return spans
        .analyzePhase(nodeId)
        .call(
            span -> {
              Analysis analysis = Analysis.of(readings, knowledge);
              knowledge.history().evaluate(analysis.scores());
              span.attribute(METHOD, Analysis.METHOD);
              for (Anomaly anomaly : analysis.anomalies()) {
                span.anomaly(anomaly.kind().text(), anomaly.subject(), anomaly.score());
                LOG.info("{} {} score {}", anomaly.kind(), anomaly.subject(), anomaly.score());
              }
              return span.anomaliesCount(analysis.anomalies().size())
                  .analysisConfidence(analysis.confidence())
                  .result(analysis);
            });
  }

  /** Adds an event for each decision, with the anomaly and its reading. */
  private Plan plan(Analysis analysis) {
    return spans
        .planPhase(nodeId)
        .call(
            span -> {
              Plan plan = Plan.create(analysis, knowledge.history());
              for (Plan.Decision decision : plan.decisions()) {
                span.event(
                    DECISION,
                    Attributes.of(
                        MapeKAttributes.MAPE_K_ACTION_KIND,
                        decision.action().kind().text(),
                        MapeKAttributes.MAPE_K_ACTION_TARGET,
                        decision.action().target(),
                        WHY,
                        decision.why()));
              }
              return span.actionsPlanned(plan.decisions().size()).result(plan);
            });
  }

  private Map<ActionOutcome, Integer> execute(Plan plan) {
    return spans
        .executePhase(nodeId)
        .call(
            span -> {
              Map<ActionOutcome, Integer> outcomes = new EnumMap<>(ActionOutcome.class);
              for (Plan.Decision decision : plan.decisions()) {
                HealingAction action = decision.action();
                ActionOutcome outcome = carryOut(action);
                record(decision, outcome);
                outcomes.merge(outcome, 1, Integer::sum);
                span.action(action.kind().text(), action.target(), outcome);
                LOG.info("{} {}: {}", action.kind(), action.target(), outcome);
              }
              return span.actionsExecuted(outcomes.getOrDefault(ActionOutcome.SUCCEEDED, 0))
                  .actionsFailed(outcomes.getOrDefault(ActionOutcome.FAILED, 0))
                  .result(outcomes);
            });
  }

  private ActionOutcome carryOut(HealingAction action) {
    try {
      return node.execute(action);
    } catch (RuntimeException e) {
      LOG.error("{} {} failed", action.kind(), action.target(), e);
      return ActionOutcome.FAILED;
    }
  }

  private void record(Plan.Decision decision, ActionOutcome outcome) {
    HealingAction action = decision.action();
    ActionHistory history = knowledge.history();
    // A measure may be in force even if it failed, so it has to be reverted too.
    if (outcome != ActionOutcome.FAILED || action.kind().revertedBy().isPresent()) {
      knowledge.record(action);
    }
    if (outcome == ActionOutcome.FAILED) {
      decision.anomalies().forEach(anomaly -> history.failed(action, anomaly));
      return;
    }
    if (outcome == ActionOutcome.SUCCEEDED) {
      decision.anomalies().forEach(anomaly -> history.executed(action, anomaly));
    }
  }

  /** Stores new insights; if that fails, the next cycle tries again. */
  private void storeInsights() {
    spans
        .knowledgePhase(nodeId)
        .run(
            span -> {
              SortedMap<String, String> insights = knowledge.insights();
              CompletableFuture<?>[] writes =
                  insights.entrySet().stream()
                      .map(insight -> node.storeInsight(insight.getKey(), insight.getValue()))
                      .toArray(CompletableFuture<?>[]::new);
              try {
                CompletableFuture.allOf(writes)
                    .orTimeout(STORE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
                knowledge.markStored();
                span.insightsStored(insights.size());
              } catch (CompletionException e) {
                span.insightsStored(0).failed(e.getCause());
              }
            });
  }

  private static CycleOutcome outcome(Analysis analysis, Map<ActionOutcome, Integer> outcomes) {
    if (analysis.anomalies().isEmpty() && outcomes.isEmpty()) {
      return CycleOutcome.HEALTHY;
    }
    boolean allActionable =
        analysis.anomalies().stream().allMatch(anomaly -> !Plan.actionsFor(anomaly).isEmpty());
    boolean allSucceeded = outcomes.keySet().equals(Set.of(ActionOutcome.SUCCEEDED));
    return allActionable && allSucceeded ? CycleOutcome.HEALED : CycleOutcome.DEGRADED;
  }
}
