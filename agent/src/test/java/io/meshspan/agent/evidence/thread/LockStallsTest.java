package io.meshspan.agent.evidence.thread;

import static io.meshspan.agent.evidence.thread.ObservedThreads.await;
import static io.meshspan.agent.evidence.thread.ObservedThreads.awaitBlocked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Threads that wait for locks: their owners, deadlocks and contention. */
final class LockStallsTest extends StallFixture {
  private static final Phaser IN_INITIALIZERS = new Phaser(2);

  private final ReentrantLock lock = new ReentrantLock();

  @Test
  void namesTheOwnerAtTheEndOfAChainOfLocks() {
    threads.start("owner-secret", "Latch.await", () -> withLock(lock, this::awaitResult));
    threads.start("meshspan-middle", "park", () -> withMonitor(lock::lockInterruptibly));
    threads.start("waiter-secret", "withMonitor", () -> withMonitor(() -> {}));

    assertThat(threads.advance(9)).isEmpty();
    assertOneStall(1, "lock", "withMonitor")
        .containsEntry("time", 5.0)
        .containsEntry("thread.name", "waiter-…")
        .containsEntry("class", getClass().getName())
        .containsEntry("owner.name", "owner-…")
        .containsEntry("owner.function", StallFixture.class.getName() + ".awaitResult")
        .containsEntry("owner.activity", "wait");
  }

  @Test
  void reportsLessOftenAfterFiveMinutesAndNotAfterTheEnd() throws Exception {
    threads.start("owner", "Latch.await", () -> withMonitor(this::awaitResult));
    Thread waiter = threads.start("waiter", "withMonitor", () -> withMonitor(() -> {}));

    assertThat(threads.advance(300)).hasSize(59);
    assertThat(threads.advance(120)).hasSize(4);
    never.countDown();
    waiter.join();
    assertThat(threads.advance(60)).isEmpty();
  }

  @Test
  void aPauseOfTheJvmIsNoStall() {
    threads.start("owner", "Latch.await", () -> withMonitor(this::awaitResult));
    threads.start("waiter", "withMonitor", () -> withMonitor(() -> {}));
    threads.advance(5);
    threads.now += TimeUnit.MINUTES.toNanos(1);

    assertThat(threads.advance(3)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, deadlock", "true, lock"})
  void aCycleIsADeadlockUnlessAWaitTimesOut(boolean isTimed, String activity) {
    Executable acquire = isTimed ? () -> lock.tryLock(1, TimeUnit.DAYS) : lock::lockInterruptibly;
    Thread first =
        threads.start(
            "first",
            "Latch.await",
            () ->
                withMonitor(
                    () -> {
                      awaitResult();
                      acquire.execute();
                    }));
    threads.start("second", "withMonitor", () -> withLock(lock, () -> withMonitor(() -> {})));
    never.countDown();
    awaitBlocked(first, "ReentrantLock");

    assertThat(threads.advance(10)).extracting("activity").containsExactly(activity, activity);
  }

  @Test
  void aLockWhoseOwnerHasEndedIsADeadlock() throws Exception {
    assumeTrue(Runtime.version().feature() < 19 || Runtime.version().feature() >= 24);
    threads.start("owner", lock::lock).join();
    threads.start("waiter", "park", () -> withLock(lock, () -> {}));

    assertOneStall(10, "deadlock", "withLock")
        .containsEntry("owner.name", "owner")
        .doesNotContainKey("owner.function");
  }

  /** Nothing can end these two threads, so they stay until the JVM ends. */
  @Test
  void findsACycleOfClassInitializers() {
    assumeTrue(Runtime.version().feature() < 19 || Runtime.version().feature() >= 24);
    for (Thread thread :
        List.of(threads.start("a", () -> First.use()), threads.start("b", () -> Second.use()))) {
      await(
          () ->
              IN_INITIALIZERS.getPhase() == 1
                  && thread.getStackTrace()[0].getMethodName().equals("<clinit>"));
    }

    await(() -> threads.advance(5).size() == 2);
    assertThat(threads.advance(5)).extracting("activity").containsExactly("deadlock", "deadlock");
  }

  @Test
  void countsMoreBlockedThreadsThanItTakesStacksOf() {
    threads.start("owner", "Latch.await", () -> withMonitor(this::awaitResult));
    IntStream.range(0, 300)
        .mapToObj(i -> threads.start("handler-" + i, () -> withMonitor(() -> {})))
        .toList()
        .forEach(thread -> awaitBlocked(thread, "withMonitor"));

    assertOneStall(10, "lock", "withMonitor")
        .containsEntry("thread_count", 300L)
        .containsEntry("whole_pool", true);
  }

  @Test
  void findsAPoolThatContendsAlthoughEachThreadProgresses() {
    ReentrantLock fair = new ReentrantLock(true);
    Semaphore turns = new Semaphore(0);
    for (int i = 0; i < 4; i++) {
      threads.start(
          "handler-" + i,
          "park",
          () -> {
            while (!isOver) {
              withLock(fair, turns::acquire);
            }
          });
    }
    for (int check = 0; check < 2; check++) {
      assertThat(threads.advance(5)).isEmpty();
      for (int turn = 0; turn < 4; turn++) {
        turns.release();
        await(
            () ->
                turns.availablePermits() == 0
                    && fair.getQueueLength() == 3
                    && turns.hasQueuedThreads());
        threads.awaitAllBlocked("park");
      }
    }

    assertOneStall(5, "lock", "withLock").containsEntry("whole_pool", true);
  }

  private static final class First {
    static {
      IN_INITIALIZERS.arriveAndAwaitAdvance();
      Second.use();
    }

    static void use() {}
  }

  private static final class Second {
    static {
      IN_INITIALIZERS.arriveAndAwaitAdvance();
      First.use();
    }

    static void use() {}
  }
}
