package io.meshspan.diagnosis.detect.replication;

import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Verifies findings whose subject is one node. */
record NodeChecks(Nodes nodes, Reporter reporter) {
  /** Checks a rule's state of that node. Without one, the answer is unknown. */
  <T> void verify(
      String kind, Map<Node, T> states, BiFunction<FindingReport, T, Health> check, long now) {
    for (FindingReport open : reporter.open(kind)) {
      Function<Node, Health> ofNode =
          node -> states.containsKey(node) ? check.apply(open, states.get(node)) : Health.UNKNOWN;
      String name = open.subjects().get(0).text();
      reporter.answer(open.findingKey(), nodes.healthOf(open.mesh(), name, ofNode), now);
    }
  }
}
