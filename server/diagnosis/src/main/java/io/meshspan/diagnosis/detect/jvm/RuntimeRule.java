package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.store.model.Span;

/** Collects the nodes' JVM diagnostics, and reports the faults that they show. */
public final class RuntimeRule implements Rule {
  private static final long VERIFY_PERIOD = 2 * SECOND;

  private final Nodes nodes;
  private final Reporter reporter;
  private final EvidenceIndex index;
  private final AlertVerifier verifier;
  private long verifiedAt = NEVER;

  public RuntimeRule(Nodes nodes, Reporter reporter, Runnable onNodeDropped) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.index = new EvidenceIndex(reporter, onNodeDropped);
    this.verifier = new AlertVerifier(index, nodes, reporter);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    Nodes.RUNTIME_SPANS.forEach(name -> spans.add(name, index::add));
    spans.addRequests((span, node, now) -> index.addRequest(span, node));
    spans.add(SpanNames.MESH_NODE_START, (span, node, now) -> index.onStart(span, node));
    spans.add(SpanNames.MESH_NODE_STOP, (span, node, now) -> index.onStop(span, node));
  }

  /** Takes a span whose process is no node yet. Returns false for any other span. */
  public boolean takePending(Span span, long now) {
    if (!Nodes.RUNTIME_SPANS.contains(span.name())
        || !Launch.read(SpanFields.of(span)).isPending()) {
      return false;
    }
    if (nodes.assigner().isCurrent(span, now)) {
      index.addPending(span, now);
    }
    return true;
  }

  public EvidenceIndex index() {
    return index;
  }

  /** The health of another rule's alert whose criteria are symptoms. */
  public Health healthOf(FindingReport alert, long now) {
    return verifier.healthOf(alert, now);
  }

  public long withUnwatchedResources() {
    return index.withUnwatchedResources();
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    verifiedAt = NEVER;
  }

  @Override
  public void evaluate(long now) {
    index.forget(now);
    if (index.hasNewNode || Math.abs(now - verifiedAt) >= VERIFY_PERIOD) {
      index.hasNewNode = false;
      verifiedAt = now;
      reporter.accepted().forEach(index::accept); // also after a restart or a failover
      verifier.verify(now);
    }
    index
        .services()
        .forEach(each -> EvidenceFindings.evaluate(each, index.services(), reporter, now));
  }
}
