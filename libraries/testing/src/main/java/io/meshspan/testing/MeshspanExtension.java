package io.meshspan.testing;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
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
  private final StartedOperations operations = new StartedOperations();
  private final TestClock clock = new TestClock();
  private final Random ids = new Random();
  private final Map<String, TestNode> nodes = new ConcurrentHashMap<>();

  /** For each situation of {@link #sometimes}, why it was last missed; "" once it has occurred. */
  private final Map<String, String> situations = new ConcurrentSkipListMap<>();

  /** A notice is logged once in a test, however many runs it has. */
  private final Set<String> notices = ConcurrentHashMap.newKeySet();

  private final OpenTelemetry openTelemetry = sdkOf(Resource.getDefault());
  private final Meshspan meshspan = Meshspan.of(openTelemetry);
  private final AtomicReference<String> running = new AtomicReference<>(NO_TEST);
  private final boolean isGlobal;

  private MeshspanExtension(boolean isGlobal) {
    this.isGlobal = isGlobal;
  }

  private OpenTelemetry sdkOf(Resource resource) {
    return OpenTelemetrySdk.builder()
        .setTracerProvider(
            SdkTracerProvider.builder()
                .setResource(resource)
                .setClock(clock)
                .setIdGenerator(new SeededIds(ids))
                .addSpanProcessor(operations)
                .addSpanProcessor(SimpleSpanProcessor.create(ended))
                .build())
        .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
        .build();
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

  /** The node with this ID. It is the same object until the end of the test or run. */
  public TestNode node(String id) {
    return nodes.computeIfAbsent(id, any -> new TestNode(id, this::sdkOf));
  }

  /**
   * Takes the times of spans from a simulation, until the end of the test or run. Call it before
   * the first span.
   *
   * @param elapsed the time since the simulation's start, which spans show as midnight UTC
   */
  public void useClock(LongSupplier elapsed, TimeUnit unit) {
    clock.follow(elapsed, unit);
  }

  /**
   * Calls {@code run} with each seed from {@code first} to {@code last}, inclusive. Each run begins
   * without spans and nodes, and its trace and span IDs follow from its seed.
   *
   * @throws AssertionError at the first run that throws, with its seed
   * @throws IllegalArgumentException if there is no seed
   */
  public void forEachSeed(long first, long last, LongConsumer run) {
    if (first > last) {
      throw new IllegalArgumentException(
          "The first seed, " + first + ", is above the last, " + last + ".");
    }
    LongStream.rangeClosed(first, last)
        .forEach(
            seed -> {
              reset();
              // The simulation may use the same seed, and close seeds begin alike.
              ids.setSeed(new SplittableRandom(seed).nextLong());
              try {
                run.accept(seed);
              } catch (RuntimeException | Error e) {
                throw new AssertionError(
                    "Seed "
                        + seed
                        + " failed: "
                        + (e instanceof AssertionError ? e.getMessage() : e),
                    e);
              }
            });
  }

  /**
   * Checks the spans so far, but fails only at the end of the test, if no call for this situation
   * has passed. It shows that some run has reached a rare state.
   *
   * @param situation such as "a log is truncated"
   */
  public void sometimes(String situation, Consumer<SpansAssert> assertion) {
    if (!"".equals(situations.get(situation))) {
      try {
        assertion.accept(assertion(/* writesFiles= */ false));
        situations.put(situation, "");
      } catch (AssertionError e) {
        String miss =
            "No run has reached the situation \""
                + situation
                + "\". In the last one: "
                + e.getMessage();
        situations.merge(situation, miss, (old, next) -> old.isEmpty() ? old : next);
      }
    }
  }

  private void reset() {
    ended.reset();
    operations.clear();
    nodes.clear();
    clock.reset();
  }

  /** The ended spans, in the order in which they ended. */
  public List<SpanData> spans() {
    return ended.getFinishedSpanItems();
  }

  /** Called by AssertJ's {@code assertThat(spans)}. */
  @Override
  public SpansAssert assertThat() {
    return assertion(/* writesFiles= */ true);
  }

  private SpansAssert assertion(boolean writesFiles) {
    return new SpansAssert(
        new Recorded(
            this::spans, Optional.of(operations), Duration.ZERO, notices::add, writesFiles));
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
    reset();
    situations.clear();
    notices.clear();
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
    String misses =
        situations.values().stream().filter(it -> !it.isEmpty()).collect(Collectors.joining("\n"));
    if (!misses.isEmpty() && test.getExecutionException().isEmpty()) {
      throw new AssertionError(misses);
    }
  }

  private static Semaphore globalLock(ExtensionContext test) {
    return test.getRoot()
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(Semaphore.class, key -> new Semaphore(1), Semaphore.class);
  }
}
