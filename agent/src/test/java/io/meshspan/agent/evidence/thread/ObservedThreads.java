package io.meshspan.agent.evidence.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.FilteredException;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import io.meshspan.api.Meshspan;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.function.Executable;

/** Real threads, and a source with an injected clock that sees only them. */
@SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
final class ObservedThreads implements TextFilter {
  private static final long SECOND = 1_000_000_000;
  private static final SdkTracerProvider TRACERS =
      SdkTracerProvider.builder()
          .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
          .build();
  private static final Meshspan MESHSPAN =
      Meshspan.of(OpenTelemetrySdk.builder().setTracerProvider(TRACERS).build());

  /** By thread id. The real time would depend on the machine's load. */
  LongUnaryOperator cpuNanos = id -> 0;

  long now;

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final ThreadSource source =
      new ThreadSource(
          this,
          new ThreadSampler() {
            @Override
            long[] threadIds() {
              return ObservedThreads.this.threads.stream().mapToLong(Thread::getId).toArray();
            }

            @Override
            long cpuNanos(long id) {
              return cpuNanos.applyAsLong(id);
            }
          });

  ObservedThreads() {
    source.poll(now, report -> {});
  }

  Thread create(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler((ended, interruption) -> {});
    threads.add(thread);
    return thread;
  }

  Thread start(String name, Executable task) {
    Thread thread =
        create(
            name,
            () -> {
              try {
                task.execute();
              } catch (Throwable e) {
                throw new IllegalStateException(e);
              }
            });
    thread.start();
    return thread;
  }

  /** Starts a thread, and waits until it blocks below a frame that contains the text. */
  Thread start(String name, String frame, Executable task) {
    Thread thread = start(name, task);
    awaitBlocked(thread, frame);
    return thread;
  }

  void awaitAllBlocked(String frame) {
    threads.forEach(thread -> awaitBlocked(thread, frame));
  }

  static void awaitBlocked(Thread thread, String frame) {
    await(
        () -> {
          var info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId(), 64);
          String stack = List.of(info.getStackTrace()).toString();
          return (info.isInNative() || info.getThreadState() != Thread.State.RUNNABLE)
              && stack.contains(frame)
              && !stack.contains("ClassLoader");
        });
  }

  static void await(BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - start).as("time waited").isLessThan(30 * SECOND);
      LockSupport.parkNanos(200_000);
    }
  }

  /** Polls once a second, and returns the attributes of each span without their prefix. */
  List<Map<String, Object>> advance(int seconds) {
    List<Map<String, Object>> stalls = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      source.poll(
          now,
          report -> {
            var span = report.start(MESHSPAN.runtime());
            Map<String, Object> stall = new HashMap<>();
            ((ReadableSpan) Span.fromContext(span.context()))
                .getAttributes()
                .forEach(
                    (key, value) ->
                        stall.put(key.getKey().replaceFirst("runtime\\.\\w+\\.", ""), value));
            span.close();
            stalls.add(stall);
          });
    }
    return stalls;
  }

  void interruptAll() {
    threads.forEach(Thread::interrupt);
  }

  @Override
  public String threadName(String name) {
    return name.replace("secret", "…");
  }

  @Override
  public String message(String text, List<StackTraceElement> callers, ClassLoader loader) {
    throw new AssertionError("a stall has no message");
  }

  @Override
  public FilteredException exception(ExceptionCopy thrown, ClassLoader loader) {
    throw new AssertionError("a stall has no exception");
  }
}
