package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.consumers.ConsumerGroups;
import io.meshspan.diagnosis.consumers.ConsumerSpans;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.model.names.SpanNames;

/** Finds the faults of consumer groups, from what their brokers report. */
final class ConsumerRule implements Rule {
  private final ConsumerSpans consumers;
  private final ConsumerGroups groups;

  ConsumerRule(Nodes nodes, Reporter reporter, Runnable onDropped) {
    consumers = new ConsumerSpans(reporter::countDropped);
    groups = new ConsumerGroups(nodes, reporter, consumers, onDropped);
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
  }

  ConsumerGroups groups() {
    return groups;
  }
}
