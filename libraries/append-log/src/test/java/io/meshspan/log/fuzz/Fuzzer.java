package io.meshspan.log.fuzz;

import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** One run of mutated inputs. They are parsed on another thread, so that a hang is reported. */
final class Fuzzer {
  private static final int CORPUS_SIZE = 256;
  private static final Duration MAX_BLOCKED = Duration.ofMinutes(5);

  private final Oracle oracle;
  private final Duration maxCpuTime;
  private volatile byte[] current = {};

  /** A run with a limit of processor time for each input. */
  Fuzzer(Oracle oracle, Duration maxCpuTime) {
    this.oracle = oracle;
    this.maxCpuTime = maxCpuTime;
  }

  record Counts(long accepted, long rejected, long cpuNanos) {}

  Counts run(List<byte[]> seeds, Mutator mutator, long inputs) throws InterruptedException {
    FutureTask<Counts> task = new FutureTask<>(() -> parseAll(seeds, mutator, inputs));
    Thread worker = new Thread(task, "fuzzer");
    worker.setDaemon(true);
    worker.start();
    try {
      watch(worker);
      return task.get();
    } catch (ExecutionException e) {
      throw failure(e.getCause());
    } finally {
      task.cancel(true);
    }
  }

  private Counts parseAll(List<byte[]> seeds, Mutator mutator, long inputs) {
    // Accepted inputs are mutated further, so that changes add up.
    byte[][] corpus = new byte[CORPUS_SIZE][];
    Arrays.setAll(corpus, i -> seeds.get(i % seeds.size()));
    int maxLength = 2 * seeds.stream().mapToInt(seed -> seed.length).max().orElseThrow();
    SplittableRandom random = new SplittableRandom(0);
    long accepted = 0;
    for (long i = 0; i < inputs && !Thread.currentThread().isInterrupted(); i++) {
      int slot = random.nextInt(CORPUS_SIZE);
      byte[] parent = random.nextInt(4) == 0 ? seeds.get(slot % seeds.size()) : corpus[slot];
      byte[] input = mutator.mutate(parent, corpus[random.nextInt(CORPUS_SIZE)]);
      current = input;
      if (oracle.check(input)) {
        accepted++;
        corpus[slot] = input.length <= maxLength ? input : parent;
      }
    }
    return new Counts(accepted, inputs - accepted, Oracle.THREADS.getCurrentThreadCpuTime());
  }

  /** Samples the worker's clock, since reading it takes longer than most inputs do. */
  @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId
  private void watch(Thread worker) throws InterruptedException {
    byte[] watched = null;
    long cpuBefore = 0;
    long since = 0;
    for (; worker.isAlive(); worker.join(50)) {
      long cpu = Oracle.THREADS.getThreadCpuTime(worker.getId());
      if (current != watched) {
        watched = current;
        cpuBefore = Oracle.THREADS.getThreadCpuTime(worker.getId());
        since = System.nanoTime();
      } else if (cpu - cpuBefore > maxCpuTime.toNanos()
          || System.nanoTime() - since > MAX_BLOCKED.toNanos()) {
        AssertionError hang =
            new AssertionError("hangs, or computes for more than " + maxCpuTime.toMillis() + " ms");
        hang.setStackTrace(worker.getStackTrace());
        throw failure(hang);
      }
    }
  }

  private AssertionError failure(Throwable cause) {
    return new AssertionError(
        cause
            + "\nrepeat this test with -Dfuzz.input="
            + Base64.getEncoder().encodeToString(current),
        cause);
  }
}
