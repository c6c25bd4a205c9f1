package io.meshspan.backend.diagnosis.rules;

import io.meshspan.backend.diagnosis.finding.Evidence;
import io.meshspan.backend.diagnosis.finding.FindingKind;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.store.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/** Finds a replica that serves an operation slowly, in services without typed spans. */
final class SlowReplicaRule implements Rule {
  private static final String KIND = "slow-replica";
  private static final int MAX_OPERATIONS = 200;
  private static final int MAX_NAME = 200;

  private final FindingLog log;
  private final Map<Operation, SlowNodeRule> operations = new HashMap<>();

  private record Operation(String service, String name) {}

  SlowReplicaRule(FindingLog log) {
    this.log = log;
  }

  /** Takes a current SERVER span that is not typed. */
  void onRequest(Span span, Node node, long now) {
    if (node.hasReplicas && span.name().length() <= MAX_NAME) {
      Operation operation = new Operation(node.service, span.name());
      SlowNodeRule rule =
          operations.size() < MAX_OPERATIONS
              ? operations.computeIfAbsent(operation, this::newRule)
              : operations.get(operation);
      if (rule != null) {
        rule.onSpan(span, node, now);
      }
    }
  }

  private SlowNodeRule newRule(Operation operation) {
    String sentence =
        "{subject} serves " + operation.name() + " slowly: {value}, the other replicas {others}.";
    Evidence evidence =
        new Evidence(
            operation.name(), Optional.empty(), "", "", OptionalDouble.empty(), "", "duration", "");
    return new SlowNodeRule(
        log,
        new FindingKind(KIND, "", sentence, List.of(evidence), Set.of(), 0),
        evidence,
        SlowNodeRule.Patience.LONG);
  }

  @Override
  public void evaluate(long now) {
    operations.values().forEach(rule -> rule.evaluate(now));
    operations.values().removeIf(rule -> rule.isIdle(now));
  }
}
