package io.meshspan.api.core;

import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import kotlin.internal.LowPriorityInOverloadResolution;

/**
 * A span of one operation. It is started by its creation and, unless detached, current until it is
 * closed. Generated subclasses have a setter per optional attribute and a method per event.
 *
 * <p>Prefer {@link #run}, {@link #call} and {@link #callAsync}, which record exceptions. With
 * try-with-resources, {@code close()} does not know the exception: call {@link #failed(Throwable)}.
 *
 * <p>No method throws because of tracing: invalid values are omitted or truncated, and counted (see
 * {@link Rejection}). Setters may be called from any thread until the span is closed. A current
 * span must be closed on the thread that started it.
 *
 * @param <S> the type of the span
 */
public abstract class TypedSpan<S extends TypedSpan<S>> extends StartedSpan
    implements AutoCloseable {
  /** The maximum length of strings, in characters. Longer ones are truncated. */
  public static final int MAX_TEXT_LENGTH = 4096;

  /** The maximum size of lists. Longer ones are truncated. */
  public static final int MAX_LIST_SIZE = 256;

  /**
   * A placeholder for an unknown integer: the attribute is omitted and counted as missing, provided
   * that it has a minimum.
   */
  public static final long MISSING_WHOLE = Long.MIN_VALUE;

  /** OpenTelemetry's value for an unknown error type. */
  private static final String UNKNOWN_ERROR = "_OTHER";

  private static final AttributeKey<String> NODE_ID = AttributeKey.stringKey("mesh.node.id");

  /** Creates the shared no-op span of a type. */
  protected TypedSpan(SpanType type) {
    super(type);
  }

  /** Starts a span. */
  protected TypedSpan(SpanType type, SpanStart start) {
    super(type, start);
  }

  // --- attributes, events and links

  /** Sets {@code mesh.node.id}, for processes with several nodes; others set it on the resource. */
  public final S nodeId(String nodeId) {
    setText(NODE_ID, nodeId);
    return self();
  }

  /**
   * Records a failure: status ERROR, the exception as an event, and its class as {@code
   * error.type}. An exception that an inner span of the trace has recorded is not recorded again.
   */
  public final S failed(Throwable failure) {
    if (isOff()) {
      return self();
    }
    if (failure == null) {
      return failed("");
    }
    label(ExceptionRecorder.typeOf(failure));
    if (recording) {
      ExceptionRecorder.record(this, failure);
    }
    return self();
  }

  /** Records a failure without an exception. The reason should be short, without IDs. */
  public final S failed(String reason) {
    if (isOff()) {
      return self();
    }
    label(UNKNOWN_ERROR);
    if (recording) {
      put(SpanType.ERROR_TYPE, UNKNOWN_ERROR);
      String description = reason == null ? "" : Checks.truncate(telemetry, type.name(), reason);
      guarded(() -> span.setStatus(StatusCode.ERROR, description));
    }
    return self();
  }

  /**
   * Records a failure whose message may quote the application's data: status ERROR and the class as
   * {@code error.type}, without message and stack trace.
   */
  public final S failedWithoutMessage(Throwable failure) {
    if (isOff() || failure == null) {
      return failed("");
    }
    String errorType = ExceptionRecorder.typeOf(failure);
    label(errorType);
    if (recording) {
      put(SpanType.ERROR_TYPE, errorType);
      guarded(() -> span.setStatus(StatusCode.ERROR));
    }
    return self();
  }

  /** Sets an attribute that is not in the registry, with the same validation. */
  public final <T> S attribute(AttributeKey<T> key, T value) {
    if (isOff()
        || !Checks.isPresent(telemetry, type.name(), key)
        || !Checks.isPresent(telemetry, key.getKey(), value)) {
      return self();
    }
    if (value instanceof Double real && !Checks.isFinite(telemetry, key.getKey(), real)) {
      return self();
    }
    if (recording) {
      if (value instanceof String text) {
        put(AttributeKey.stringKey(key.getKey()), Checks.truncate(telemetry, key.getKey(), text));
      } else {
        put(key, value);
      }
    }
    return self();
  }

  /** Adds an event that is not in the registry; long strings are truncated. */
  public final S event(String name, Attributes attributes) {
    if (isOff()
        || !Checks.isPresent(telemetry, type.name(), name)
        || !Checks.isPresent(telemetry, name, attributes)
        || !recording) {
      return self();
    }
    return event(Checks.truncate(telemetry, type.name(), name), values().all(attributes));
  }

  /** Adds an event of the registry. */
  protected final S event(String name, EventValues values) {
    if (recording) {
      guarded(() -> span.addEvent(name, values.build()));
    }
    return self();
  }

  /** Adds a link to a cause that became known after the start; an absent one is ignored. */
  public final S link(TraceContext cause) {
    if (recording && cause != null && cause.isPresent()) {
      guarded(() -> span.addLink(cause.spanContext()));
    }
    return self();
  }

  /**
   * The trace context to pass on in a message, log entry or task, whose spans then join this trace.
   */
  public final TraceContext trace() {
    if (isOff()) {
      return TraceContext.none();
    }
    try {
      return TraceContext.of(span);
    } catch (Throwable e) {
      telemetry.engineFailed(type.name(), e);
      return TraceContext.none();
    }
  }

  /** The context with this span; the current context if tracing is off. */
  public final Context context() {
    return context == null ? Context.current() : context;
  }

  /** The underlying OpenTelemetry span; invalid if tracing is off. */
  public final Span span() {
    return span;
  }

  // --- running code in the span

  /** Runs the action and closes the span. An exception is recorded and rethrown. */
  @LowPriorityInOverloadResolution
  public final <X extends Throwable> void run(Action<? super S, X> action) throws X {
    try {
      action.run(self());
    } catch (Throwable e) {
      failed(e);
      throw e;
    } finally {
      close();
    }
  }

  /**
   * Calls the operation, closes the span and returns the result. An exception is recorded and
   * rethrown.
   */
  @LowPriorityInOverloadResolution
  public final <T, X extends Throwable> T call(Operation<? super S, T, X> operation) throws X {
    try {
      return operation.call(self());
    } catch (Throwable e) {
      failed(e);
      throw e;
    } finally {
      close();
    }
  }

  /**
   * Calls an asynchronous operation. The span is current during the call and ends when the returned
   * stage completes, on any thread. A failure of the stage is recorded.
   *
   * @return the operation's stage
   */
  public final <T, X extends Throwable> CompletionStage<T> callAsync(
      Operation<? super S, ? extends CompletionStage<T>, X> operation) throws X {
    CompletionStage<T> stage;
    try {
      stage = operation.call(self());
    } catch (Throwable e) {
      failed(e);
      close();
      throw e;
    }
    if (!isOff()) {
      detach();
      endWith(stage);
    }
    return stage;
  }

  private void endWith(CompletionStage<?> stage) {
    if (stage == null) {
      failed("the operation returned no stage");
      finish();
      return;
    }
    try {
      stage.whenComplete(
          (result, failure) -> {
            if (failure != null) {
              failed(unwrapped(failure));
            }
            finish();
          });
    } catch (RuntimeException e) { // a stage that does not support callbacks
      telemetry.reject(Rejection.UNREADABLE, type.name());
      finish();
    }
  }

  private static Throwable unwrapped(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /**
   * Returns the value, so that a lambda can set attributes and return a result in one expression.
   */
  public final <T> T result(T value) {
    return value;
  }

  /** Only for Kotlin, where {@code span.run { }} resolves to it; see {@link KotlinCalls}. */
  public final KotlinCalls.Run<S> getRun() {
    return this::run;
  }

  /** Only for Kotlin, where {@code span.call { }} resolves to it; see {@link KotlinCalls}. */
  public final KotlinCalls.Call<S> getCall() {
    return this::call;
  }

  // --- ending

  /** Ends the span. Further calls, and calls on another thread, are safe and counted. */
  @Override
  public final void close() {
    if (!isOff()) {
      detach();
      finish();
    }
  }

  /**
   * Ends the span with an earlier end time, for operations that are recorded afterwards. Null means
   * now.
   */
  public final void closeAt(Instant end) {
    if (end == null) {
      close();
    } else if (!isOff()) {
      detach();
      finishAt(end);
    }
  }

  @SuppressWarnings("unchecked") // S is this class, by contract
  private S self() {
    return (S) this;
  }

  /** Code to run in a span. */
  @FunctionalInterface
  public interface Action<S, X extends Throwable> {
    /** Runs with the current span. */
    void run(S span) throws X;
  }

  /** Code with a result to run in a span. */
  @FunctionalInterface
  public interface Operation<S, T, X extends Throwable> {
    /** Runs with the current span and returns the result. */
    T call(S span) throws X;
  }
}
