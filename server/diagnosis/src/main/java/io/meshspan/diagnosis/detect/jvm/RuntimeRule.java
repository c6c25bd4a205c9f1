package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.store.model.Span;
import java.util.HashMap;
import java.util.Map;

/** Collects the nodes' JVM diagnostics, and reports the faults that they show. */
public final class RuntimeRule implements Rule {
  private final Nodes nodes;
  private final Reporter reporter;
  private final EvidenceIndex index;

  /** Failed starts of an earlier run of the backend, and until when they stay open. */
  private final Map<FindingKey, Long> restored = new HashMap<>();

  public RuntimeRule(Nodes nodes, Reporter reporter, Runnable onNodeDropped) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.index = new EvidenceIndex(reporter, onNodeDropped);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    Nodes.RUNTIME_SPANS.forEach(name -> spans.add(name, this::onSpan));
    spans.add(SpanNames.MESH_NODE_STOP, (span, node, now) -> index.onStop(span, node));
  }

  private void onSpan(Span span, Node node, long now) {
    index.add(span, node, now);
    restored.remove(node.findingKey(KindNames.FAILED_START));
  }

  /** Takes a span whose process is no node yet. Returns false for any other span. */
  public boolean takePending(Span span, long now) {
    if (!Nodes.RUNTIME_SPANS.contains(span.name())
        || !Launch.read(SpanFields.of(span)).isPending()) {
      return false;
    }
    if (nodes.isCurrent(span, now)) {
      index.addPending(span, now);
    }
    return true;
  }

  public EvidenceIndex index() {
    return index;
  }

  public long withUnwatchedResources() {
    return index.withUnwatchedResources();
  }

  /** Restarts may be five minutes apart, and a finding would expire before the next one fails. */
  @Override
  public void restore(FindingReport open, long now) {
    if (open.kind().equals(KindNames.FAILED_START)) {
      restored.put(open.findingKey(), now + 6 * MINUTE);
    }
  }

  @Override
  public void evaluate(long now) {
    restored.keySet().stream().filter(this::isIgnored).forEach(key -> reporter.abandon(key, now));
    restored.entrySet().removeIf(each -> each.getValue() < now || isIgnored(each.getKey()));
    restored.keySet().forEach(key -> reporter.keep(key, now));
    index.forget(now);
    index
        .services()
        .forEach(each -> EvidenceFindings.evaluate(each, index.services(), reporter, now));
  }

  /** The name of a replica begins with its service's. That of a member does not tell. */
  private boolean isIgnored(FindingKey key) {
    Subject subject = key.subjects().get(0);
    return subject instanceof Subject.OfNode node
        ? !node.isMember() && reporter.settings().ignoresService(node.name().split(" ", 2)[0])
        : subject instanceof Subject.OfService
            && reporter.settings().ignoresService(subject.text());
  }
}
