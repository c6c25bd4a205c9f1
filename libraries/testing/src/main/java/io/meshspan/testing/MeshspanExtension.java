package io.meshspan.testing;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.AssertProvider;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * JUnit extension that records the spans of a test, for AssertJ's {@code assertThat}.
 *
 * <pre>{@code
 * @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
 *
 * @Test
 * void aMajorityElects() {
 *   new Candidate(spans.meshspan()).campaign();
 *   assertThat(spans).raft().leaderElection().hasTerm(7).hasOutcome(ElectionOutcome.WON);
 * }
 * }</pre>
 *
 * <p>Each instance has its own OpenTelemetry SDK, so that parallel tests do not see each other's
 * spans. An instance in a static field is shared by the tests of its class, which must then run
 * sequentially; its spans are cleared before each test. Thread-safe.
 */
public final class MeshspanExtension
    implements BeforeEachCallback, AfterEachCallback, AssertProvider<SpansAssert> {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(MeshspanExtension.class);
  private static final String NO_TEST = "";

  private final InMemorySpanExporter ended = InMemorySpanExporter.create();
  private final OpenTelemetrySdk openTelemetry =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(ended))
                  .build())
          .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
          .build();
  private final Meshspan meshspan = Meshspan.of(openTelemetry);
  private final AtomicReference<String> running = new AtomicReference<>(NO_TEST);
  private final boolean isGlobal;

  private MeshspanExtension(boolean isGlobal) {
    this.isGlobal = isGlobal;
  }

  /** For code that receives {@link #meshspan()} or {@link #openTelemetry()}. */
  public static MeshspanExtension create() {
    return new MeshspanExtension(false);
  }

  /**
   * For code that uses {@code Meshspan.global()}: registers this SDK as the process's global
   * OpenTelemetry during each test. Tests with such an extension run one at a time.
   */
  public static MeshspanExtension global() {
    return new MeshspanExtension(true);
  }

  /** The typed API whose spans are recorded. */
  public Meshspan meshspan() {
    return meshspan;
  }

  /** The underlying OpenTelemetry. */
  public OpenTelemetry openTelemetry() {
    return openTelemetry;
  }

  /** The ended spans, in the order in which they ended. */
  public List<SpanData> spans() {
    return ended.getFinishedSpanItems();
  }

  /** Called by AssertJ's {@code assertThat(spans)}. */
  @Override
  public SpansAssert assertThat() {
    return SpansAssert.of(this::spans);
  }

  @Override
  public void beforeEach(ExtensionContext test) throws InterruptedException {
    if (isGlobal) {
      globalLock(test).acquire();
    }
    if (!running.compareAndSet(NO_TEST, test.getUniqueId())) {
      throw new ExtensionConfigurationException(
          "Two tests share this MeshspanExtension and run concurrently, so that each would see the"
              + " other's spans. Make the field non-static, with a test instance per method.");
    }
    ended.reset();
    if (isGlobal) {
      GlobalOpenTelemetry.resetForTest();
      GlobalOpenTelemetry.set(openTelemetry);
    }
  }

  @Override
  public void afterEach(ExtensionContext test) {
    running.compareAndSet(test.getUniqueId(), NO_TEST);
    if (isGlobal) {
      GlobalOpenTelemetry.resetForTest();
      globalLock(test).release();
    }
  }

  private static Semaphore globalLock(ExtensionContext test) {
    return test.getRoot()
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(Semaphore.class, key -> new Semaphore(1), Semaphore.class);
  }
}
