package io.meshspan.bench.export;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.ReplicationOutcome;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The measured application: creates 1,000 spans per second until its input ends, then prints their
 * number. For each line of input it prints its processor time so far.
 */
public final class SteadySpans {
  private static final int SPANS_PER_TRACE = 10;
  private static final long NANOS_PER_TRACE = TimeUnit.MILLISECONDS.toNanos(SPANS_PER_TRACE);

  private SteadySpans() {}

  /** Takes the name of a {@link SdkUnderTest}. */
  public static void main(String[] arguments) throws Exception {
    SdkUnderTest.Running tracing = SdkUnderTest.valueOf(arguments[0]).start();
    AtomicBoolean isRunning = new AtomicBoolean(true);
    long creatingThread = Thread.currentThread().getId();
    Thread input = new Thread(() -> isRunning.set(answerUntilEnd(creatingThread)), "input");
    input.setDaemon(true);
    input.start();
    long created = 0;
    for (long due = System.nanoTime(); isRunning.get(); due += NANOS_PER_TRACE) {
      for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
      created += SPANS_PER_TRACE;
      createTrace(tracing.meshspan(), created);
    }
    tracing.end().close();
    System.out.println(created);
  }

  /** Prints the processor time for each line of input; returns false when the input ends. */
  private static boolean answerUntilEnd(long creatingThread) {
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .forEach(line -> System.out.println(CpuTime.ofThisProcess(creatingThread)));
    return false;
  }

  private static void createTrace(Meshspan meshspan, long term) {
    try (var election = meshspan.raft().leaderElection(term, "node-4")) {
      for (int follower = 1; follower < SPANS_PER_TRACE; follower++) {
        try (var span = meshspan.raft().logReplication("node-1")) {
          span.entriesCount(64).term(term).logIndex(term + follower);
          span.outcome(ReplicationOutcome.MATCHED);
        }
      }
      election.votesReceived(3).outcome(ElectionOutcome.WON);
    }
  }
}
