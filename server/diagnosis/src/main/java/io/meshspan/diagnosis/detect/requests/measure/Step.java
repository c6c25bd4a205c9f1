package io.meshspan.diagnosis.detect.requests.measure;

import io.meshspan.diagnosis.detect.requests.graph.Outcome;
import io.meshspan.diagnosis.detect.requests.graph.ServiceProcess;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.topology.contact.ChildSpan;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.node.CallTarget;

/** The fields of a descendant span that are kept until its request is measured. */
final class Step {
  final SpanId id;
  final long key;
  final String name;
  final long start;
  final long end;
  final boolean isCall;
  final boolean hasClientSpan;

  /** Null if the span does not name its target. */
  final CallTarget target;

  Outcome outcome;

  /** "" unless it has failed. */
  String error;

  /** A failed span whose exception may still arrive as a log record; otherwise null. */
  Span withoutException;

  /** The next step with the same parent. */
  Step sibling;

  /** The server span of a call; null unless it has arrived. */
  ServerSpan serverSpan;

  record ServerSpan(
      ServiceProcess process, String operation, long start, long duration, boolean hasFailed) {}

  Step(Span span, boolean isCall) {
    this.id = span.spanId();
    this.key = SpanKeys.of(span);
    this.name = span.name();
    this.start = span.startEpochNanos();
    this.end = start + span.durationNanos();
    this.isCall = isCall;
    this.hasClientSpan = isCall;
    this.target = isCall ? CallTarget.of(span).orElse(null) : null;
    readOutcome(span);
  }

  /** Creates a call that has no client span, from its server span. */
  Step(ChildSpan served) {
    this.id = served.id();
    this.key = SpanKeys.of(served.trace(), served.id());
    this.name = served.name();
    this.start = served.start();
    this.end = start + served.duration();
    this.isCall = true;
    this.hasClientSpan = false;
    this.target = null;
    this.error = "";
    this.outcome = Outcome.SUCCESS;
  }

  void readOutcome(Span span) {
    this.outcome = Outcome.of(span, isCall);
    this.error = span.failed() || outcome.isFailure() ? SpanErrors.of(span) : "";
  }

  /** Whether either end of a call reports a failure. */
  boolean hasFailed() {
    return outcome.isFailure()
        || (outcome == Outcome.SUCCESS && serverSpan != null && serverSpan.hasFailed());
  }

  long duration() {
    return end - start;
  }

  /** Whether its name has the form {@code Service/Method}. */
  boolean isRpc() {
    return name.indexOf(' ') < 0
        && name.indexOf('/') > 0
        && name.indexOf('/') == name.lastIndexOf('/');
  }

  /** Such a call may have failed before it had a connection. */
  boolean isRpcWithoutAddress() {
    return isTo(CallTarget.Type.SERVER) && target.address().isEmpty() && isRpc();
  }

  boolean isTo(CallTarget.Type type) {
    return target != null && target.type() == type;
  }

  /** Returns true for a call whose target may be a traced service. */
  boolean mayHaveServerSpan() {
    return isCall && (target == null || target.type() == CallTarget.Type.SERVER);
  }

  /**
   * Returns true if the caller got no response. A timeout that the callee reported in its response
   * does not count.
   */
  boolean isUnanswered() {
    return outcome.isUnanswered() && (serverSpan == null || serverSpan.duration() >= duration());
  }

  /** Returns the name of the target, or the span's name if it has none. */
  String targetName() {
    return target == null ? name : target.name();
  }
}
