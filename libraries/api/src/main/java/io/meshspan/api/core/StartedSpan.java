package io.meshspan.api.core;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Instant;
import java.util.List;

/**
 * The OpenTelemetry side of a typed span: starts, records, ends and measures it. Catches everything
 * that OpenTelemetry throws, since an SDK's failure must not reach the application.
 */
abstract class StartedSpan {
  private static final VarHandle ENDED = ended();

  final SpanType type;
  final Telemetry telemetry; // null if tracing is off: all fields below are unused
  final Instruments instruments; // null if tracing was turned off in the meantime
  final Span span;
  final Context context;
  final boolean recording;
  // Not volatile: a span that other threads modify is safely published before it is closed.
  private Attributes labels;
  private Object previous; // restores the previous context; null if detached
  private final Thread owner;
  private final long startTick; // 0 if durations are not recorded
  private volatile boolean ended;

  StartedSpan(SpanType type) {
    this.type = type;
    telemetry = null;
    instruments = null;
    span = Span.getInvalid();
    context = null;
    owner = null;
    recording = false;
    startTick = 0;
    ended = true;
  }

  StartedSpan(SpanType type, SpanStart start) {
    this.type = type;
    telemetry = start.telemetry();
    instruments = telemetry.instrumentsInUse();
    Context current = Context.current();
    Context within = start.parent(current);
    Span started = Span.getInvalid();
    Object attached = null;
    boolean isRecording = false;
    boolean isMeasured = false;
    try {
      if (instruments != null) {
        isMeasured = instruments.isDurationMeasured();
        started = start.span(instruments, type, within);
        isRecording = instruments.isRecording(started);
        // An invalid span would hide the parent from child spans.
        within = isRecording || started.getSpanContext().isValid() ? within.with(started) : within;
      }
      attached = start.isDetached() ? null : CurrentContext.enter(within, current);
    } catch (Throwable e) {
      telemetry.engineFailed(type.name(), e);
    }
    span = started == null ? Span.getInvalid() : started;
    context = within;
    previous = attached;
    labels = type.labels();
    owner = attached == null ? null : Thread.currentThread();
    recording = isRecording;
    startTick = isMeasured ? System.nanoTime() - start.nanosAgo() : 0;
  }

  private static VarHandle ended() {
    try {
      return MethodHandles.lookup().findVarHandle(StartedSpan.class, "ended", boolean.class);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("StartedSpan has no field ended", e);
    }
  }

  /** Whether this is the shared no-op span. */
  protected final boolean isOff() {
    return telemetry == null;
  }

  /** Whether attributes are recorded; otherwise they need not be computed. */
  protected final boolean isRecording() {
    return recording;
  }

  // --- ending

  /** Restores the previous context. Not possible on another thread, which is counted. */
  final void detach() {
    Object toRestore = previous;
    if (toRestore == null) {
      return;
    }
    if (owner == Thread.currentThread()) {
      previous = null;
      try {
        CurrentContext.leave(context, toRestore);
      } catch (Throwable e) {
        telemetry.engineFailed(type.name(), e);
      }
    } else if (!ended) {
      telemetry.reject(Rejection.CLOSED_ELSEWHERE, type.name());
    }
  }

  /** Ends and measures the span. Only the first call has an effect. */
  final void finish() {
    if (tryEnd()) {
      measure(0);
      try {
        span.end();
      } catch (Throwable e) {
        telemetry.engineFailed(type.name(), e);
      }
    }
  }

  /**
   * Like {@link #finish}, with an end time. Separate, since the JIT compiler does not inline a
   * method that uses a class which is not loaded yet, such as Instant.
   */
  final void finishAt(Instant end) {
    if (tryEnd()) {
      measure(SpanStart.nanosBeforeNow(end));
      try {
        span.end(end);
      } catch (Throwable e) {
        telemetry.engineFailed(type.name(), e);
      }
    }
  }

  /** Marks the span as ended. A second call returns false, and is counted. */
  private boolean tryEnd() {
    if (!ENDED.compareAndSet(this, false, true)) {
      telemetry.reject(Rejection.CLOSED_TWICE, type.name());
      return false;
    }
    if (type.hasErrorOutcomes()) {
      failOnErrorOutcome();
    }
    return instruments != null;
  }

  /** Only the last outcome counts, and a recorded failure says more than it. */
  private void failOnErrorOutcome() {
    String outcome = labels.get(SpanType.OUTCOME);
    if (type.isError(outcome) && labels.get(SpanType.ERROR_TYPE) == null) {
      label(outcome);
      if (recording) {
        put(SpanType.ERROR_TYPE, outcome);
        guarded(() -> span.setStatus(StatusCode.ERROR, outcome));
      }
    }
  }

  private void measure(long nanosAgo) {
    if (!isMeasured()) {
      return;
    }
    try {
      if (startTick != 0) {
        long nanos = System.nanoTime() - startTick - nanosAgo;
        instruments.recordDuration(Math.max(0, nanos), labels, context);
      }
      List<MetricType> counters = type.counters();
      for (int i = 0; i < counters.size(); i++) { // avoids allocating an iterator
        instruments.record(counters.get(i), 1, labels, context);
      }
    } catch (Throwable e) {
      telemetry.engineFailed(type.name(), e);
    }
  }

  private boolean isMeasured() {
    return startTick != 0 || type.isCounted();
  }

  private boolean needsLabels() {
    return isMeasured() || type.hasErrorOutcomes();
  }

  final void label(String errorType) {
    if (needsLabels()) {
      labels = type.withError(labels, errorType);
    }
  }

  // --- for generated setters

  /** Sets a string; null is rejected, long ones are truncated. */
  protected final void setText(AttributeKey<String> key, String value) {
    if (!isOff() && Checks.isPresent(telemetry, key.getKey(), value) && recording) {
      put(key, Checks.truncate(telemetry, key.getKey(), value));
    }
  }

  /** Sets a list of strings; null elements are omitted. */
  protected final void setTexts(AttributeKey<List<String>> key, Iterable<String> values) {
    if (!isOff() && Checks.isPresent(telemetry, key.getKey(), values) && recording) {
      put(key, Checks.copyOf(telemetry, key.getKey(), values));
    }
  }

  /** Sets a list of integers. */
  protected final void setLongs(AttributeKey<List<Long>> key, long[] values) {
    if (!isOff() && Checks.isPresent(telemetry, key.getKey(), values) && recording) {
      put(key, Checks.copyOf(telemetry, key.getKey(), values));
    }
  }

  /** Sets an integer within a range; returns whether it was valid. */
  protected final boolean setLong(AttributeKey<Long> key, long value, long min, long max) {
    if (isOff() || !Checks.isInRange(telemetry, key.getKey(), value, min, max)) {
      return false;
    }
    if (recording) {
      put(key, value);
    }
    return true;
  }

  /** Sets a floating-point number within a range; returns whether it was valid. */
  protected final boolean setDouble(
      AttributeKey<Double> key, double value, double min, double max) {
    if (isOff() || !Checks.isInRange(telemetry, key.getKey(), value, min, max)) {
      return false;
    }
    if (recording) {
      put(key, value);
    }
    return true;
  }

  /** Sets a boolean. */
  protected final void setBoolean(AttributeKey<Boolean> key, boolean value) {
    if (recording) {
      put(key, value);
    }
  }

  /** Sets an enumerated value. */
  protected final void setEnum(AttributeKey<String> key, WireValue value) {
    setText(key, value == null ? null : value.wireValue());
  }

  /** Sets the operation's outcome, which also becomes a metric attribute. */
  protected final void setOutcome(AttributeKey<String> key, WireValue value) {
    setEnum(key, value);
    if (value != null && !isOff() && needsLabels()) {
      labels = type.withOutcome(labels, value.wireValue());
    }
  }

  /** Creates the attributes of an event. Only for recording spans. */
  protected final EventValues values() {
    return new EventValues(telemetry);
  }

  /** Records a metric that is derived from an attribute of this span. */
  protected final void measure(MetricType metric, double value) {
    if (instruments == null) {
      return;
    }
    try {
      instruments.record(metric, value, Attributes.empty(), context);
    } catch (Throwable e) {
      telemetry.engineFailed(metric.name(), e);
    }
  }

  final <T> void put(AttributeKey<T> key, T value) {
    try {
      span.setAttribute(key, value);
    } catch (Throwable e) {
      telemetry.engineFailed(key.getKey(), e);
    }
  }

  /** For rare calls, since the lambda allocates. */
  final void guarded(Runnable onSpan) {
    try {
      onSpan.run();
    } catch (Throwable e) {
      telemetry.engineFailed(type.name(), e);
    }
  }
}
