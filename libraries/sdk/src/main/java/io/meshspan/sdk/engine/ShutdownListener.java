package io.meshspan.sdk.engine;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A processor that observes the shutdown of its tracer provider. */
final class ShutdownListener implements SpanProcessor {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");

  private final AtomicBoolean isLogged = new AtomicBoolean();
  private volatile boolean isShutDown;

  boolean isShutDown() {
    return isShutDown;
  }

  /** Logs the first span that starts after the shutdown. */
  void logLateSpan(String spanName) {
    if (isLogged.compareAndSet(false, true)) {
      LOGGER.log(
          Level.WARNING,
          "The span {0} and all later ones are lost: the SDK is closed. To trace the shutdown of"
              + " the process, start the SDK with atExit(NOTHING) and close it last.",
          spanName);
    }
  }

  @Override
  public CompletableResultCode shutdown() {
    isShutDown = true;
    return CompletableResultCode.ofSuccess();
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {
    // Not required.
  }

  @Override
  public boolean isStartRequired() {
    return false;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    // Not required.
  }

  @Override
  public boolean isEndRequired() {
    return false;
  }
}
