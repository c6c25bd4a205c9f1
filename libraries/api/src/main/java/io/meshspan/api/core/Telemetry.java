package io.meshspan.api.core;

import io.opentelemetry.api.OpenTelemetry;
import java.util.Map;
import java.util.Objects;

/**
 * One OpenTelemetry and the counts of rejected values, shared by all families of a {@code
 * Meshspan}. Thread-safe.
 */
public final class Telemetry {
  /** The instrumentation scope of all spans and metrics. */
  public static final String SCOPE = "io.meshspan";

  private final RejectionCounts rejections = new RejectionCounts();
  private final RecordedFailures recordedFailures = new RecordedFailures();
  private final boolean followsGlobal;
  private final Instruments instruments; // null if off, or if the global one is used
  private volatile Instruments ofGlobal; // benign race: two threads create equal instances

  /** Null selects the global one. */
  private Telemetry(OpenTelemetry openTelemetry) {
    followsGlobal = openTelemetry == null;
    instruments =
        followsGlobal || openTelemetry == OpenTelemetry.noop()
            ? null
            : instrumentsOf(openTelemetry);
  }

  /** Uses the given OpenTelemetry. */
  public static Telemetry of(OpenTelemetry openTelemetry) {
    return new Telemetry(Objects.requireNonNull(openTelemetry, "openTelemetry"));
  }

  /**
   * Uses the process's global OpenTelemetry, whichever is set when a span starts. Off while there
   * is none; never sets one itself.
   */
  public static Telemetry global() {
    return new Telemetry(null);
  }

  /** The number of rejections by reason; empty if none. */
  public Map<Rejection, Long> rejections() {
    return rejections.snapshot();
  }

  void reject(Rejection reason, String where) {
    rejections.add(reason, where);
  }

  /**
   * Counts an exception of OpenTelemetry. Even errors of the virtual machine are not rethrown: a
   * stack overflow while an exception is recorded must not replace that exception.
   */
  void engineFailed(String where, Throwable failure) {
    rejections.add(Rejection.ENGINE_FAILED, where, failure);
  }

  boolean isNewFailure(Throwable failure, String traceId) {
    return recordedFailures.isNew(failure, traceId);
  }

  /** Null while tracing is off, which makes that path a single comparison. */
  Instruments instruments() {
    try {
      Instruments active = followsGlobal ? ofGlobal() : instruments;
      return active != null && active.isEnabled() ? active : null;
    } catch (Throwable e) {
      engineFailed(SCOPE, e);
      return null;
    }
  }

  /** For a span whose family has just checked that tracing is on. */
  Instruments instrumentsInUse() {
    Instruments active = followsGlobal ? ofGlobal : instruments;
    return active == null ? instruments() : active;
  }

  private Instruments ofGlobal() {
    OpenTelemetry current = GlobalReference.get();
    Instruments active = ofGlobal;
    if (current == null || (active != null && active.isOf(current))) {
      return current == null ? null : active;
    }
    active = instrumentsOf(current);
    ofGlobal = active;
    return active;
  }

  /** An OpenTelemetry that cannot provide a tracer is turned off. */
  private Instruments instrumentsOf(OpenTelemetry openTelemetry) {
    try {
      return new Instruments(openTelemetry, openTelemetry);
    } catch (Throwable e) {
      engineFailed(SCOPE, e);
      return new Instruments(openTelemetry, OpenTelemetry.noop());
    }
  }
}
