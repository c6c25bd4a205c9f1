package io.meshspan.api.core;

import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.Collections;

/**
 * The operations of one component family, and options for their spans. Generated subclasses have a
 * method per operation. Immutable and thread-safe: each method here returns a new family with the
 * option, which can start any number of spans.
 *
 * <pre>{@code
 * meshspan.mesh().continuing(message.trace()).as(SpanKind.CONSUMER).messageForwarding(from, to, id)
 * }</pre>
 *
 * @param <F> the type of the family
 */
public abstract class SpanFamily<F extends SpanFamily<F>> {
  private final SpanStart start;

  protected SpanFamily(SpanStart start) {
    this.start = start;
  }

  /** Returns this family with other options. */
  protected abstract F with(SpanStart other);

  /** Makes spans children of a received trace context. If it is absent, they are roots. */
  public final F continuing(TraceContext cause) {
    return isOff()
        ? self()
        : with(start.withParent(cause == null ? Context.root() : cause.asParent()));
  }

  /** Makes spans children of the span in this context; null is ignored. */
  public final F continuing(Context parent) {
    return isOff() || isMissing("parent", parent) ? self() : with(start.withParent(parent));
  }

  /** Makes spans roots of new traces. */
  public final F root() {
    return isOff() ? self() : with(start.withParent(Context.root()));
  }

  /** Adds a link to a cause that is not the parent. An absent one is ignored. */
  public final F linkedTo(TraceContext cause) {
    return isOff() ? self() : with(start.linkedTo(Collections.singletonList(cause)));
  }

  /** Adds a link to each of these causes, without duplicates. Absent ones are ignored. */
  public final F linkedTo(Iterable<TraceContext> causes) {
    return isOff() || isMissing("links", causes) ? self() : with(start.linkedTo(causes));
  }

  /**
   * Sets the start time, for operations that are recorded afterwards. Times before 1970 are ignored
   * and counted.
   */
  public final F startedAt(Instant time) {
    if (isOff() || isMissing("start", time)) {
      return self();
    }
    if (time.isBefore(Instant.EPOCH)) {
      start.telemetry().reject(Rejection.OUT_OF_RANGE, "start");
      return self();
    }
    return with(start.at(time));
  }

  /**
   * Sets the span kind, for operations that support several, such as the sender and receiver of a
   * message. An unsupported kind is replaced by the default and counted.
   */
  public final F as(SpanKind kind) {
    return isOff() || isMissing("kind", kind) ? self() : with(start.as(kind));
  }

  /** Does not make spans current, for spans that end on another thread or overlap. */
  public final F detached() {
    return isOff() ? self() : with(start.asDetached());
  }

  /** Whether tracing is off: there is no SDK, or it is disabled. */
  protected final boolean isOff() {
    return start.telemetry().instruments() == null;
  }

  /** The options for the generated methods. */
  protected final SpanStart start() {
    return start;
  }

  /** Records a metric of this family that is not derived from a span. */
  protected final void record(MetricType metric, double value, Attributes labels) {
    Instruments instruments = start.telemetry().instruments();
    if (instruments == null) {
      return;
    }
    double min =
        metric.instrument() == MetricType.Instrument.COUNTER ? 0 : Double.NEGATIVE_INFINITY;
    if (!Checks.isInRange(start.telemetry(), metric.name(), value, min, Double.POSITIVE_INFINITY)) {
      return;
    }
    try {
      instruments.record(metric, value, labels, Context.current());
    } catch (Throwable e) {
      start.telemetry().engineFailed(metric.name(), e);
    }
  }

  /** Whether a metric's attribute has a value; a missing one is counted. */
  protected final boolean isPresent(AttributeKey<String> label, WireValue value) {
    return Checks.isPresent(start.telemetry(), label.getKey(), value);
  }

  private boolean isMissing(String option, Object value) {
    return !Checks.isPresent(start.telemetry(), option, value);
  }

  @SuppressWarnings("unchecked") // F is this class, by contract
  private F self() {
    return (F) this;
  }
}
