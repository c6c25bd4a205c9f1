package io.meshspan.instrumentation.operatorsdk;

import io.meshspan.api.mapek.MapeKSpans;
import io.meshspan.api.mapek.ReconcileOutcome;
import io.meshspan.api.mapek.ReconcileSpan;
import io.meshspan.api.mapek.TriggerSpan;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.common.AttributeKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One reconciliation and its spans. The steps of a workflow join it from other threads. */
final class Reconciliation {
  private static final AttributeKey<String> NAMESPACE =
      AttributeKey.stringKey("k8s.namespace.name");

  final TracedController controller;
  final ResourceHistory history;
  final Attempt attempt;
  final long start;

  /** The trigger's span. It is exported even if the reconciliation never ends. */
  final TraceContext trace;

  private final ReconcileSpan span;
  private final List<Thread> threads = new ArrayList<>(2); // guarded by this
  private volatile Failure rejection; // of the latest request that failed; null if none has
  private volatile Failure failure; // null unless the reconciliation has failed

  Reconciliation(
      TracedController controller,
      ResourceHistory history,
      Attempt attempt,
      long submittedAt,
      long start) {
    this.controller = controller;
    this.history = history;
    this.attempt = attempt;
    this.start = start;
    threads.add(Thread.currentThread());
    Trigger trigger = history.onStart(submittedAt, start);
    Instant now = Instant.now();
    TriggerSpan parent =
        controller
            .spans
            .root()
            .detached()
            .startedAt(now.minusNanos(start - trigger.at()))
            .trigger(trigger.cause());
    if (trigger.changed() != null) {
      parent.changedResource(trigger.changed().name());
    }
    parent.closeAt(now);
    trace = parent.trace();
    Revision resource = attempt.resource();
    span =
        controller
            .spans
            .continuing(parent.context())
            .reconcile(controller.name, resource.name())
            .triggerCause(trigger.cause())
            .attempt(attempt.number())
            .queueTime((start - submittedAt) / 1e9);
    if (resource.generation() > 0) {
      span.generation(resource.generation());
    }
    if (!resource.namespace().isEmpty()) {
      span.attribute(NAMESPACE, resource.namespace());
    }
  }

  synchronized void join() {
    threads.add(Thread.currentThread());
  }

  synchronized void leave() {
    threads.remove(Thread.currentThread());
  }

  /** The thread of its oldest running step, or else its own; empty once it has ended. */
  synchronized Optional<Thread> worker() {
    return threads.stream().limit(2).reduce((own, step) -> step);
  }

  ApiRequest request(String method, String path) {
    // The application may have opened a span of its own within the reconciliation.
    boolean isInTrace = TraceContext.current().traceId().equals(trace.traceId());
    MapeKSpans spans = isInTrace ? controller.spans : controller.spans.continuing(span.context());
    return new ApiRequest(this, spans.apiRequest(controller.name), method, path);
  }

  void onRequestFailed(Failure ofRequest) {
    rejection = ofRequest;
  }

  /** Keeps the first failure: a later one comes from the handling of the error. */
  void fail(Failure thrown) {
    Failure latest = rejection;
    if (failure == null) {
      boolean isSame = latest != null && thrown.status() != 0 && thrown.status() == latest.status();
      failure = isSame ? latest : thrown;
    }
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /** An event that has arrived meanwhile starts another attempt, even after the last retry. */
  boolean isLastAttempt() {
    return attempt.isLast() && !history.hasPendingEvent();
  }

  /** Must be called on the thread that has started it. */
  void end(boolean isGivenUp) {
    try (span) {
      leave();
      ReconcileOutcome outcome = ReconcileOutcome.SUCCEEDED;
      if (failure != null) {
        failure.recordOn(span);
        outcome = isGivenUp ? ReconcileOutcome.EXHAUSTED : ReconcileOutcome.FAILED;
      }
      ResourceHistory.Series series = history.onEnd();
      controller.onEnd(this, outcome);
      span.outcome(outcome);
      if (series != null) {
        span.repeatCount(series.count())
            .repeatTime((series.lastAt() - series.since()) / 1e9)
            .repeatResource(series.resource());
        if (series.rival() != null) {
          span.rival(series.rival());
        }
      }
    }
  }
}
