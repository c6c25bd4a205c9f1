package io.meshspan.sdk.slow;

import static io.opentelemetry.api.common.AttributeKey.doubleKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static org.awaitility.Awaitility.await;

import io.meshspan.sdk.stack.ApplicationCode;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.testing.time.TestClock;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;

/** Real threads, whose spans have the test's clock. The test runs the sampler's rounds. */
@SuppressWarnings("try") // scopes are only closed
abstract class SamplerFixture {
  static final Duration ROUND = Duration.ofMillis(100);
  static final int MAX_THREADS = 4;
  static final String HERE = SamplerFixture.class.getName() + ".";
  private static final AttributeKey<String> TYPE = stringKey("runtime.activity.type");
  private static final AttributeKey<String> FUNCTION = stringKey("code.function.name");

  final TestClock clock = TestClock.create();
  final InMemorySpanExporter exported = InMemorySpanExporter.create();
  final OpenTelemetrySdk sdk =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .setClock(clock)
                  .addSpanProcessor(SimpleSpanProcessor.create(exported))
                  .build())
          .build();
  final ThreadContexts storage =
      new ThreadContexts(ContextStorage.defaultStorage(), MAX_THREADS, this::tick);
  final Map<String, SpanProfile> profiles = new HashMap<>();
  final List<ReadableSpan> open = new ArrayList<>();
  final List<Thread> threads = new ArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong ticks = new AtomicLong();
  final AtomicLong progress = new AtomicLong();
  SpanLimits limits = SpanLimits.getDefault();
  ThreadFactory factory = Thread::new;
  private volatile boolean isOver;
  SpanSampler sampler = sampler(ThreadReader.open());

  SpanSampler sampler(ThreadReader reader) {
    Budget cpu = new Budget(1, Duration.ofSeconds(1), 0);
    StackSampler stacks =
        new StackSampler(reader, new ApplicationCode(getClass().getName()), clock::nanoTime, cpu);
    return new SpanSampler(
        profiles, ROUND.toNanos(), storage, reader, stacks, new UnfinishedRequests(() -> sdk));
  }

  /** Like a real clock, it never gives the same time twice. */
  private long tick() {
    return clock.nanoTime() + ticks.incrementAndGet();
  }

  @AfterEach
  void stopThreads() throws InterruptedException {
    isOver = true;
    threads.forEach(Thread::interrupt);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  Span start(SpanKind kind, Span parent) {
    Span span =
        sdk.getTracer("test")
            .spanBuilder("GET /")
            .setSpanKind(kind)
            .setParent(Context.root().with(parent))
            .startSpan();
    open.add((ReadableSpan) span);
    return span;
  }

  Span request() {
    return start(SpanKind.SERVER, Span.getInvalid());
  }

  Thread run(Span span, Callable<?> work) {
    Thread thread =
        factory.newThread(
            new FutureTask<>(
                () -> {
                  try (Scope scope = storage.attach(Context.root().with(span))) {
                    return work.call();
                  }
                }));
    threads.add(thread);
    thread.start();
    return thread;
  }

  Thread park(Span span, Callable<?> work) {
    Thread thread = run(span, work);
    await()
        .until(
            () ->
                thread.getState() == Thread.State.WAITING
                    && LockSupport.getBlocker(thread) != null);
    return thread;
  }

  void rounds(int count) {
    for (int i = 0; i < count; i++) {
      clock.advance(ROUND);
      sampler.sample(open, ROUND.toNanos());
    }
  }

  SpanData end(Span span) {
    span.end();
    open.remove((ReadableSpan) span);
    return new ProfiledSpan(
            (ReadableSpan) span, profiles.get(span.getSpanContext().getSpanId()), limits)
        .toSpanData();
  }

  static List<String> activities(SpanData span) {
    return span.getEvents().stream()
        .map(EventData::getAttributes)
        .map(
            each ->
                each.get(TYPE)
                    + " "
                    + String.valueOf(each.get(FUNCTION)).replace(HERE, "")
                    + " "
                    + each.get(doubleKey("runtime.activity.duration")))
        .toList();
  }

  Object borrow() throws InterruptedException {
    new Semaphore(0).acquire();
    return this;
  }

  Object awaitResult() throws Exception {
    return new CompletableFuture<>().get();
  }

  Object load() throws Exception {
    lock.lockInterruptibly();
    try {
      return borrow();
    } finally {
      lock.unlock();
    }
  }

  Object compute() {
    while (!Thread.currentThread().isInterrupted()) {
      progress.addAndGet(new ArrayList<>(Collections.nCopies(1_000, "")).size());
    }
    return this;
  }

  Object spin() {
    while (!isOver) {
      progress.lazySet(1);
    }
    return this;
  }
}
