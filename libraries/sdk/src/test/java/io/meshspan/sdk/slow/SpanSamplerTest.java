package io.meshspan.sdk.slow;

import static io.opentelemetry.api.common.AttributeKey.doubleKey;
import static io.opentelemetry.api.common.AttributeKey.longKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("try") // scopes are only closed
@Tag("slow")
final class SpanSamplerTest extends SamplerFixture {
  @ParameterizedTest
  @CsvSource({"nio-127.0.0.1-exec-1,nio-127.0.0.1-exec-1", "job of user@example.org,thread \\d+"})
  void aLockHasItsOwnerWhoseNameIsSentOnlyIfItIsPlain(String name, String sent) {
    park(Span.getInvalid(), this::load).setName(name);
    Span span = request();
    park(span, this::load);
    rounds(30);

    SpanData ended = end(span);
    assertThat(activities(ended)).containsExactly("lock load 3.0");
    Attributes event = ended.getEvents().get(0).getAttributes();
    assertThat(event.get(stringKey("runtime.lock.owner.name"))).matches(sent);
    assertThat(event.get(stringKey("runtime.lock.owner.function"))).isEqualTo(HERE + "borrow");
    assertThat(event.get(stringKey("code.stacktrace")))
        .contains("ReentrantLock.lockInterruptibly(", "\n...\n");
    assertThat(ended.getTotalRecordedEvents()).isOne();
  }

  @Test
  void aBusyThreadHasItsCpuTimeAndAllocation() {
    Span span = request();
    run(span, this::compute);
    for (int i = 0; i < 4; i++) {
      long goal = progress.get() + 5_000_000;
      await().until(() -> progress.get() > goal);
      rounds(1);
    }

    SpanData ended = end(span);
    assertThat(activities(ended)).anyMatch(each -> each.startsWith("cpu compute"));
    assertThat(ended.getAttributes().get(doubleKey("runtime.span.cpu_time"))).isPositive();
    assertThat(ended.getAttributes().get(longKey("runtime.span.allocated")))
        .isGreaterThan(10_000_000);
  }

  /** A thread that computes, and of each round gets that much CPU time, as does its process. */
  private Span computingSpan(Duration perRound, boolean hasThreadTime) {
    ThreadReader real = ThreadReader.open();
    long start = clock.nanoTime();
    sampler =
        sampler(
            new ThreadReader() {
              @Override
              Map<Long, Dump> dumpAll(Set<Long> ids) {
                return real.dumpAll(ids);
              }

              @Override
              long cpuTime(Thread thread) {
                return hasThreadTime ? processCpuTime() : -1;
              }

              @Override
              long processCpuTime() {
                return (clock.nanoTime() - start) / ROUND.toNanos() * perRound.toNanos();
              }
            });
    rounds(1);
    Span span = request();
    run(span, this::spin);
    await().until(() -> progress.get() > 0);
    return span;
  }

  @ParameterizedTest
  @CsvSource({
    "100, true, 10, cpu spin 1.0",
    "90, true, 10, cpu spin 0.9",
    "25, true, 10, cpu spin 0.25|no_cpu spin 0.675",
    "25, false, 10, cpu spin 0.25|no_cpu spin 0.675",
    "25, true, 1, cpu spin 0.025"
  })
  void aRunnableThreadIsOnTheCpuOnlyForItsCpuTime(
      int millis, boolean hasThreadTime, int rounds, String expected) {
    Span span = computingSpan(Duration.ofMillis(millis), hasThreadTime);
    rounds(rounds);

    assertThat(activities(end(span))).containsExactlyInAnyOrder(expected.split("\\|"));
  }

  @Test
  void samplesGetOnlyTheRoomThatTheSpansLimitsLeave() {
    limits =
        SpanLimits.builder()
            .setMaxNumberOfEvents(2)
            .setMaxNumberOfAttributes(1)
            .setMaxNumberOfAttributesPerEvent(4)
            .setMaxAttributeValueLength(8)
            .build();
    Span span = request().addEvent("own").setAttribute("own", "is not cut again");
    rounds(2);
    park(span, this::borrow);
    rounds(5);

    SpanData ended = end(span);
    assertThat(activities(ended)).containsExactly("null null null", "pool io.meshs 0.5");
    assertThat(ended.getEvents().get(1).getAttributes().size()).isEqualTo(4);
    assertThat(ended.getAttributes())
        .isEqualTo(Attributes.of(stringKey("own"), "is not cut again"));
  }

  @Test
  void aSampleAfterALongGapDoesNotStandForAllOfIt() {
    Span span = request();
    park(span, this::borrow);
    clock.advance(Duration.ofSeconds(9));
    sampler.sample(open, Duration.ofSeconds(9).toNanos());

    assertThat(activities(end(span))).containsExactly("pool borrow 2.0");
  }

  /** Its threads lose their thread-locals whenever they run out of work. */
  @Test
  void theCommonPoolUsesUpNoSlots() throws Exception {
    Map<Thread, Thread> workers = new HashMap<>();
    for (int i = 0; i < 10 * MAX_THREADS; i++) {
      CompletableFuture<Thread> done = new CompletableFuture<>();
      ForkJoinPool.commonPool()
          .execute(
              () -> {
                storage.attach(Context.root()).close();
                done.complete(Thread.currentThread());
              });
      Thread worker = workers.computeIfAbsent(done.get(), same -> same);
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> worker.getState() != Thread.State.RUNNABLE);
    }

    assertThat(storage.slots()).hasSizeLessThanOrEqualTo(workers.size());
  }

  @Test
  void afterTooManyThreadsSamplingResumesAlsoForAThreadThatWasRefused() throws Exception {
    for (int i = 0; i < MAX_THREADS; i++) {
      park(Span.getInvalid(), this::borrow);
    }
    Span unseen = request();
    Span later = sdk.getTracer("test").spanBuilder("later").startSpan();
    CountDownLatch burst = new CountDownLatch(1);
    Thread refused =
        park(
            unseen,
            () -> {
              burst.await();
              try (Scope scope = storage.attach(Context.root().with(later))) {
                progress.set(1);
                return borrow();
              }
            });
    rounds(5);
    assertThat(activities(end(unseen))).isEmpty();

    for (Thread each : threads.subList(0, MAX_THREADS)) {
      each.interrupt();
      each.join();
    }
    storage.removeEndedThreads();
    burst.countDown();
    await().until(() -> progress.get() == 1 && refused.getState() == Thread.State.WAITING);
    open.add((ReadableSpan) later);
    Span queued = request();
    rounds(3);

    assertThat(activities(end(later))).containsExactly("pool borrow 0.3");
    assertThat(activities(end(queued))).containsExactly("no_thread null 0.3");
  }

  @Test
  void usageIsExtrapolatedOrOmittedForTimeOnTheCpuWithoutReadings() {
    Usage afterWaiting = Usage.UNKNOWN.plus(50, 0).plus(51, 0);

    assertThat(afterWaiting.estimate(0)).isOne();
    assertThat(afterWaiting.estimate(700)).isNegative();
    assertThat(afterWaiting.plus(101, 100).estimate(700)).isEqualTo(351);
  }

  @Test
  void aQueuedSpanIsNotBlamedForTheWorkBeforeIt() {
    Span queued = request();
    park(request(), this::awaitResult);
    rounds(5);
    park(queued, this::borrow);
    rounds(3);

    assertThat(activities(end(queued))).containsExactly("no_thread null 0.5", "pool borrow 0.3");
  }

  @Test
  void theThreadThatWorksIsPreferredToTheOneThatWaitsForIt() {
    Span span = request();
    park(span, this::borrow);
    park(span, this::awaitResult);
    rounds(5);

    assertThat(activities(end(span))).containsExactly("pool borrow 0.5");
  }

  @Test
  void theTimeOfAChildIsNotItsParents() {
    Span parent = request();
    Span child = start(SpanKind.CLIENT, parent);
    park(child, this::awaitResult);
    rounds(5);

    assertThat(activities(end(child))).containsExactly("wait awaitResult 0.5");
    assertThat(activities(end(parent))).isEmpty();
  }

  @Test
  @SuppressWarnings("MustBeClosedChecker") // the leak under test
  void aPoolsIdleThreadIsNotTheWorkOfALeakedScope() throws Exception {
    Span span = request();
    ExecutorService pool = Executors.newSingleThreadExecutor();
    Thread worker =
        pool.submit(
                () -> {
                  storage.attach(Context.root().with(span));
                  return Thread.currentThread();
                })
            .get();
    await().until(() -> worker.getState() == Thread.State.WAITING);
    rounds(5);
    pool.shutdown();

    assertThat(activities(end(span))).containsExactly("no_thread null 0.5");
  }

  @Test
  void aSampleIsDiscardedIfItsThreadWasInAnotherSpanMeanwhile() {
    Span span = request();
    sampler =
        sampler(
            new ThreadReader() {
              @Override
              ThreadState state(Thread thread) {
                try (Scope other = storage.attach(Context.root())) {
                  return super.state(thread);
                }
              }
            });
    try (Scope scope = storage.attach(Context.root().with(span))) {
      rounds(5);
    }

    assertThat(activities(end(span))).isEmpty();
  }

  @Test
  void aPauseOfTheJvmIsNoActivity() {
    Span span = request();
    park(span, this::borrow);
    rounds(2);
    clock.advance(Duration.ofSeconds(3));
    sampler.skip(open);

    assertThat(activities(end(span))).containsExactly("pool borrow 0.2");
  }

  @Test
  void slowSafepointsStayWithinHalfAPercentOfTheTime() {
    ThreadReader real = ThreadReader.open();
    sampler =
        sampler(
            new ThreadReader() {
              @Override
              ThreadState state(Thread thread) {
                return real.state(thread);
              }

              @Override
              Map<Long, Dump> dumpAll(Set<Long> ids) {
                clock.advance(Duration.ofMillis(15));
                progress.addAndGet(15);
                return Map.of();
              }
            });
    park(Span.getInvalid(), this::load);
    park(request(), this::load);
    rounds(600);

    assertThat(progress.get()).as("milliseconds in a minute").isBetween(15L, 300L);
  }

  @Test
  void aRequestThatDoesNotEndIsReportedWithItsCallWheneverItsAgeDoubles() {
    Span request = request();
    park(start(SpanKind.CLIENT, request), this::awaitResult);
    start(SpanKind.INTERNAL, Span.getInvalid());
    rounds(450);

    assertThat(exported.getFinishedSpanItems())
        .allMatch(each -> each.getParentSpanContext().equals(request.getSpanContext()))
        .flatExtracting(SamplerFixture::activities)
        .containsExactly("wait awaitResult 10.0", "wait awaitResult 20.0", "wait awaitResult 40.0");
  }

  @Test
  void ofThousandsOfSlowSpansSomeAreWatched() {
    for (int i = 0; i < 4_000; i++) {
      request();
    }
    rounds(12);

    assertThat(profiles).hasSizeBetween(100, 400);
  }

  @Test
  void theProfileOfAnEndedSpanIsForgotten() {
    Span span = request();
    rounds(2);
    assertThat(activities(end(span))).hasSize(1);
    rounds(100);

    assertThat(profiles).isEmpty();
  }
}
