package io.meshspan.mesh.node;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's tracing, or no-ops.
 *
 * @param meshspan for typed spans
 * @param openTelemetry for other spans
 * @param end exports the last spans
 */
record NodeTracing(Meshspan meshspan, OpenTelemetry openTelemetry, Runnable end)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTracing.class);

  /**
   * Starts the SDK. Without it on the class path, the node works untraced.
   *
   * @param clockOffset how far this node's clock is ahead
   */
  static NodeTracing start(NodeOptions options, Supplier<Duration> clockOffset) {
    try {
      return SdkTracing.start(options, clockOffset);
    } catch (LinkageError e) { // the JVM links SdkTracing at its first use
      LOG.warn(
          "tracing is off: {} cannot be loaded; to trace this node, put meshspan-sdk and its"
              + " dependencies on the class path",
          e.getMessage());
      OpenTelemetry noop = OpenTelemetry.noop();
      return new NodeTracing(Meshspan.of(noop), noop, () -> {});
    }
  }

  Tracer tracer() {
    return openTelemetry.getTracer("io.meshspan.mesh");
  }

  /**
   * Runs an asynchronous operation in a root span that ends with it.
   *
   * @param onResult completes the span of a successful operation
   */
  <T> CompletableFuture<T> trace(
      SpanBuilder spanBuilder,
      Supplier<CompletableFuture<T>> operation,
      BiConsumer<Span, T> onResult) {
    Span span = spanBuilder.setParent(Context.root()).startSpan();
    CompletableFuture<T> started;
    try {
      started = Context.root().with(span).wrapSupplier(operation).get();
    } catch (RuntimeException e) {
      started = CompletableFuture.failedFuture(e);
    }
    return started.whenComplete(
        (result, failure) -> {
          if (failure == null) {
            onResult.accept(span, result);
          } else {
            span.setStatus(StatusCode.ERROR, "failed").recordException(failure);
          }
          span.end();
        });
  }

  @Override
  public void close() {
    end.run();
  }
}
