package io.meshspan.diagnosis.detect.consumers;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.SpanNames;
import java.util.function.BiConsumer;

/** Finds the faults of consumer groups, from what their brokers report. */
public final class ConsumerRule implements Rule {
  private final ConsumerSpans consumers;
  private final ConsumerGroups groups;

  /** {@code onFailure} gets the error with which a stuck group's consumer keeps failing. */
  public ConsumerRule(
      Nodes nodes,
      Reporter reporter,
      BiConsumer<FindingKey, Statement> onFailure,
      Runnable onDropped) {
    consumers = new ConsumerSpans(reporter::countDropped);
    groups = new ConsumerGroups(nodes, reporter, consumers, onFailure, onDropped);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.CONSUMER_GROUP_STATUS, groups::onStatus);
    spans.add(SpanNames.CONSUMER_GROUP_LOG_STATUS, groups::onLogStatus);
    spans.add(SpanNames.CONSUMER_GROUP_MEMBER_CHANGE, groups::onMemberChange);
    spans.add(SpanNames.CONSUMER_GROUP_OPEN_TRANSACTION, groups::onOpenTransaction);
    spans.addUntyped(consumers::onSpan);
  }

  @Override
  public void restore(FindingReport open, long now) {
    groups.restore(open, now);
  }

  @Override
  public void evaluate(long now) {
    groups.forgetUnreported(now);
    groups.verify(now);
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    groups.accept(accepted);
  }

  public ConsumerGroups groups() {
    return groups;
  }
}
