package io.meshspan.agent.evidence.thread;

import static io.meshspan.agent.evidence.thread.ObservedThreads.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Threads that are busy, idle, or stalled on something other than a lock. */
final class ThreadSourceTest extends StallFixture {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"0, 10", "-1, 15"})
  @EnabledOnOs(OS.LINUX)
  void findsABlockedFileWithAndWithoutProcessorTime(long cpuNanos, int seconds) throws Exception {
    threads.cpuNanos = id -> cpuNanos;
    FileChannel file = openFifo().getChannel();
    threads.start("writer", "write0", () -> fill(file));

    assertOneStall(seconds, "file", "fill").doesNotContainKey("owner.name");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aWriterThatUsesProcessorTimeIsBusyButNotStalled() throws Exception {
    threads.cpuNanos = id -> threads.now / 100;
    FileChannel file = openFifo().getChannel();
    threads.start("writer", "write0", () -> fill(file));

    assertThat(threads.advance(60)).isNotEmpty().noneMatch(it -> it.containsKey("still_time"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void tellsABufferedFileFromTheStreamsOfAChild() throws Exception {
    Process child = new ProcessBuilder("sleep", "600").start();
    resources.add(child::destroyForcibly);
    RandomAccessFile fifo = openFifo();
    InputStream file = new BufferedInputStream(new FileInputStream(fifo.getFD()));
    threads.start("stream-a", "readBytes", () -> child.getInputStream().read());
    threads.start("stream-b", "writeBytes", () -> child.getOutputStream().write(new byte[1 << 21]));
    threads.start("stream-c", "readBytes", file::read);
    await(() -> countSleepingTasks("stream-") == 3);

    assertThat(threads.advance(10))
        .singleElement(InstanceOfAssertFactories.MAP)
        .containsEntry("activity", "file")
        .containsEntry("thread.name", "stream-c");
    fifo.write(0);
  }

  @Test
  void aThreadThatIsNeverIdleIsSampledAlthoughItMovesOn() throws Exception {
    ExecutorService pool = usedPool(1);
    Semaphore steps = new Semaphore(0);
    occupy(
        pool,
        100,
        () -> {
          steps.acquire();
          return null;
        });
    threads.cpuNanos = id -> threads.now / 2;
    List<Map<String, Object>> reports = new ArrayList<>();
    for (int second = 0; second < 65; second++) {
      steps.release();
      await(() -> steps.availablePermits() == 0);
      threads.awaitAllBlocked("Semaphore.acquire");
      reports.addAll(threads.advance(1));
    }

    assertThat(reports).hasSizeBetween(2, 3).allMatch(it -> !it.containsKey("thread_count"));
    assertThat(reports.get(0)).containsEntry("time", 20.0).containsEntry("activity", "wait");
    assertThat(reports.get(0).get("code.stacktrace")).asString().contains("NeverIdle");
    steps.release(100);
    threads.awaitAllBlocked("getTask");
    assertThat(threads.advance(60)).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void findsAPoolThatWaitsForItsChildProcesses() throws Exception {
    ExecutorService pool = usedPool(3);
    for (int i = 0; i < 3; i++) {
      Process child = new ProcessBuilder("sleep", "600").start();
      resources.add(child::destroyForcibly);
      occupy(pool, 1, () -> outputOf(child));
    }
    threads.awaitAllBlocked("readBytes");

    assertOneStall(10, "wait", "outputOf").containsEntry("whole_pool", true);
  }

  @ParameterizedTest
  @CsvSource({"1000, true", "8, true", "2, false"})
  @EnabledOnOs(OS.LINUX)
  @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
  void anEventLoopIsBusyIfNearlyAllChecksFindItInFileCalls(int idleEvery, boolean isBusy)
      throws Exception {
    FileChannel file = openFifo().getChannel();
    RandomAccessFile disk = closeLater(new RandomAccessFile(folder.resolve("fifo").toFile(), "rw"));
    Selector selector = closeLater(Selector.open());
    AtomicInteger turn = new AtomicInteger(1);
    Selector other = closeLater(Selector.open());
    threads.start("loop-1", "doSelect", other::select);
    Thread loop =
        threads.start(
            "loop-2",
            "read0",
            () -> {
              for (; !isOver; turn.incrementAndGet()) {
                var unused =
                    turn.get() % idleEvery == 0
                        ? selector.select()
                        : file.read(ByteBuffer.allocate(1));
              }
            });
    threads.cpuNanos = id -> id == loop.getId() ? threads.now / 100 : 0;

    List<Map<String, Object>> reports = new ArrayList<>();
    for (int check = 1; check <= 20; check++) {
      boolean isIdle = check % idleEvery == 0;
      ObservedThreads.awaitBlocked(loop, isIdle ? "doSelect" : "read0");
      reports.addAll(threads.advance(5));
      if (isIdle) {
        selector.wakeup();
      } else {
        disk.write(0);
      }
      int next = check + 1;
      await(() -> turn.get() == next);
    }

    assertThat(reports.size()).isBetween(isBusy ? 2 : 0, isBusy ? 4 : 0);
    assertThat(reports)
        .allSatisfy(
            it ->
                assertThat(it)
                    .containsEntry("activity", "file")
                    .containsEntry("thread.name", "loop-2")
                    .doesNotContainKey("still_time"));
  }

  @Test
  void idleThreadsAreNotReported() throws Exception {
    ServerSocket server = listen();
    ServerSocket silent = listen();
    WatchService watcher = closeLater(folder.getFileSystem().newWatchService());
    for (int i = 0; i < 3; i++) {
      Selector selector = closeLater(Selector.open());
      SocketChannel socket = closeLater(SocketChannel.open(silent.getLocalSocketAddress()));
      threads.start("selector-" + i, "doSelect", selector::select);
      threads.start("connection-" + i, "read0", () -> socket.read(ByteBuffer.allocate(1)));
      threads.start("acceptor-" + i, i == 0 ? "Net.accept" : "park", server::accept);
      threads.start(
          "follower-" + i, i == 0 ? "park" : "withMonitor", () -> withMonitor(this::take));
      threads.start("watcher-" + i, "park", watcher::take);
      threads.start("sleeper-" + i, "sleep", () -> Thread.sleep(Long.MAX_VALUE));
      threads.start("parked-" + i, "park", LockSupport::park);
    }
    threads.start("main", "park", this::awaitResult);

    assertThat(threads.advance(120)).isEmpty();
  }

  @Test
  void findsAPoolThatWaitedBeforeTheFirstCheck() {
    occupy(pool(3), 3, this::awaitResult);
    threads.awaitAllBlocked("awaitResult");

    assertOneStall(10, "wait", "awaitResult")
        .containsEntry("thread_count", 3L)
        .containsEntry("whole_pool", true);
  }

  @Test
  void aPoolThatHasAlwaysTakenFromAQueueIsIdle() {
    occupy(pool(3), 3, this::take);
    threads.awaitAllBlocked("Test.take");

    assertThat(threads.advance(60)).isEmpty();
  }

  @Test
  void aPoolWhoseLoopsWakeUpBetweenChecksIsIdle() {
    Semaphore ticks = new Semaphore(0, true);
    occupy(
        pool(2),
        2,
        () -> {
          while (true) {
            ticks.acquire();
          }
        });

    for (int check = 0; check < 6; check++) {
      for (int i = 0; i < 2; i++) {
        ticks.release();
        await(() -> ticks.availablePermits() == 0 && ticks.getQueueLength() == 2);
        threads.awaitAllBlocked("park");
      }
      assertThat(threads.advance(5)).isEmpty();
    }
  }

  @Test
  void findsAPoolThatServedTasksAndNowReadsSockets() throws Exception {
    ServerSocket silent = listen();
    occupy(usedPool(2), 2, () -> call(silent));
    threads.awaitAllBlocked("read0");

    assertOneStall(10, "socket", "call");
  }

  @Test
  void aSpareThreadThatWaitsWithinATaskIsIdle() throws Exception {
    occupy(usedPool(1), 1, this::waitForTask);
    threads.awaitAllBlocked("waitForTask");

    assertThat(threads.advance(60)).isEmpty();
  }

  private Object waitForTask() throws InterruptedException {
    return new Semaphore(0).tryAcquire(1, TimeUnit.DAYS);
  }

  @Test
  void noWaitIsTheWorkOfTheBusiestThread() throws Exception {
    ServerSocket silent = listen();
    assertThat(
            List.of(
                threads.start("queue", "park", this::take),
                threads.start("latch", "park", this::awaitResult),
                threads.start("sleep", "sleep", () -> Thread.sleep(Long.MAX_VALUE)),
                threads.start("socket", "read0", () -> call(silent))))
        .noneMatch(ThreadSourceTest::isWorking);
    assertThat(isWorking(Thread.currentThread())).isTrue();
  }

  @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
  private static boolean isWorking(Thread thread) {
    var info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId(), 64);
    return BusiestThread.isWorking(info, StackSample.of(info));
  }

  @Test
  void findsASingleWorkerAfterHalfAMinute() throws Exception {
    occupy(usedPool(1), 1, this::awaitResult);
    threads.awaitAllBlocked("awaitResult");

    assertThat(threads.advance(30)).isEmpty();
    assertOneStall(5, "wait", "awaitResult").containsEntry("whole_pool", false);
  }

  @ParameterizedTest
  @CsvSource({"1, 35", "2, 20"})
  void findsThreadsThatSpin(int count, int seconds) {
    threads.cpuNanos = id -> threads.now;
    List<Thread> spinning = new CopyOnWriteArrayList<>();
    occupy(
        pool(count),
        count,
        () -> {
          spinning.add(Thread.currentThread());
          return spin();
        });
    await(
        () ->
            spinning.stream()
                    .filter(t -> t.getStackTrace()[0].getMethodName().equals("spin"))
                    .count()
                == count);

    assertOneStall(seconds, "compute", "spin");
  }

  private ExecutorService pool(int size) {
    AtomicInteger index = new AtomicInteger();
    ExecutorService pool =
        Executors.newFixedThreadPool(
            size, task -> threads.create("worker-" + index.incrementAndGet(), task));
    resources.add(pool::shutdownNow);
    return pool;
  }

  private ExecutorService usedPool(int size) throws Exception {
    ExecutorService pool = pool(size);
    for (int i = 0; i < 4 * size; i++) {
      pool.submit(() -> {}).get();
      threads.awaitAllBlocked("getTask");
    }
    assertThat(threads.advance(10)).isEmpty();
    return pool;
  }

  private static void occupy(ExecutorService pool, int tasks, Callable<?> task) {
    for (int i = 0; i < tasks; i++) {
      var unused = pool.submit(task);
    }
  }

  private static long countSleepingTasks(String prefix) {
    long count = 0;
    for (File task : new File("/proc/self/task").listFiles()) {
      try {
        String stat = Files.readString(task.toPath().resolve("stat"));
        count += stat.contains("(" + prefix) && stat.contains(") S ") ? 1 : 0;
      } catch (IOException e) {
        // The thread has ended.
      }
    }
    return count;
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    resources.add(resource);
    return resource;
  }

  private ServerSocket listen() throws IOException {
    return closeLater(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
  }

  private RandomAccessFile openFifo() throws Exception {
    String path = folder.resolve("fifo").toString();
    assertThat(new ProcessBuilder("mkfifo", path).start().waitFor()).isZero();
    return closeLater(new RandomAccessFile(path, "rw"));
  }

  private Object take() throws InterruptedException {
    return new LinkedBlockingQueue<>().take();
  }
}
