package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Seeded histories of four clients on four hosts. {@code -Dhistories=N} runs more of them. */
@Tag("slow")
final class ClientHistoriesTest {
  private static final int HISTORIES = Integer.getInteger("histories", 10);
  private static final int SECONDS = 120;
  private static final int CLIENTS = 4;
  private static final int KEYS = 3;

  private enum Bug {
    NONE,
    /** For 1 to 10 s, one client reads from a server that gets no writes. */
    STALE_READS,
    /** The store is rolled back by 1 to 3 s. */
    LOST_WRITES
  }

  /** All send batches. All but the first also sample, repeat and reorder spans. */
  private enum Delivery {
    COMPLETE,
    /** Each clock is off by up to 25 s and drifts, and each client is always late by up to 40 s. */
    WRONG_CLOCKS,
    /** One clock steps by 0.1 to 10 s, in either direction. */
    ONE_STEP,
    /** Each clock steps twice. Two steps can look exactly like a server that lags for a time. */
    MANY_STEPS
  }

  /** True times in seconds. It takes effect {@code at}. */
  private record Call(int client, int key, boolean isWrite, double start, double at, double end) {}

  /** The faults of one client's clock and exporter. */
  private static final class Host {
    final double offset;
    final double drift;
    final double delay;
    final double phase;
    final double[][] steps;

    Host(int index, Random random, Delivery delivery) {
      boolean isWrong = delivery == Delivery.WRONG_CLOCKS;
      offset = isWrong ? random.nextDouble(-25, 25) : 0;
      drift = isWrong ? random.nextDouble(-0.0005, 0.0005) : 0;
      delay = isWrong ? random.nextDouble(40) : 0;
      phase = random.nextDouble(5);
      boolean stepsOnce = delivery == Delivery.ONE_STEP && index == 0;
      steps = new double[delivery == Delivery.MANY_STEPS ? 2 : stepsOnce ? 1 : 0][];
      for (int i = 0; i < steps.length; i++) {
        double size = Math.pow(10, random.nextDouble(-1, 1));
        steps[i] = new double[] {random.nextDouble(SECONDS), random.nextBoolean() ? size : -size};
      }
    }

    double clock(double time) {
      double shown = offset + time * (1 + drift);
      for (double[] step : steps) {
        shown += time > step[0] ? step[1] : 0;
      }
      return shown;
    }

    double arrival(double end) {
      return 5 * Math.ceil((end - phase) / 5) + phase + delay;
    }
  }

  /** Each client has one to three threads, which call 0.3 to 10 times a second. */
  private static List<Call> calls(Random random) {
    double pause = Math.pow(10, random.nextDouble(-1, 0.5));
    List<Call> calls = new ArrayList<>();
    for (int client = 0; client < CLIENTS; client++) {
      for (int thread = random.nextInt(3); thread >= 0; thread--) {
        for (double start = random.nextDouble(); start < SECONDS; ) {
          double end = start + random.nextDouble(0.001, random.nextInt(20) == 0 ? 1 : 0.05);
          boolean isWrite = random.nextInt(3) == 0;
          calls.add(
              new Call(
                  client,
                  random.nextInt(KEYS),
                  isWrite,
                  start,
                  random.nextDouble(start, end),
                  end));
          start = end + random.nextDouble(2 * pause);
        }
      }
    }
    calls.sort(Comparator.comparingDouble(Call::at));
    return calls;
  }

  /** Each key counts its writes. */
  private static Map<Call, Integer> versions(List<Call> calls, Bug bug, Random random) {
    double from = random.nextDouble(30, 90);
    double until = from + random.nextDouble(1, bug == Bug.LOST_WRITES ? 3 : 10);
    int[] current = new int[KEYS];
    int[] old = new int[KEYS];
    boolean isRolledBack = false;
    Map<Call, Integer> versions = new HashMap<>();
    for (Call call : calls) {
      if (bug == Bug.LOST_WRITES && call.at() > until && !isRolledBack) {
        current = old.clone();
        isRolledBack = true;
      }
      current[call.key()] += call.isWrite() ? 1 : 0;
      old = call.at() < from ? current.clone() : old;
      boolean isStale =
          bug == Bug.STALE_READS && call.client() == 0 && !call.isWrite() && call.at() < until;
      versions.put(call, (isStale ? old : current)[call.key()]);
    }
    return versions;
  }

  /** Whether the spans that arrive have a violation by their true times, and what is reported. */
  private record Outcome(boolean hasViolation, boolean isReported) {}

  private static Outcome run(long seed, Bug bug, Delivery delivery) {
    Random random = new Random(seed * 7_919);
    List<Call> calls = calls(random);
    Map<Call, Integer> versions = versions(calls, bug, random);
    List<Host> hosts =
        IntStream.range(0, CLIENTS).mapToObj(i -> new Host(i, random, delivery)).toList();
    double kept = delivery == Delivery.COMPLETE ? 1 : List.of(1.0, 0.6, 0.2).get(random.nextInt(3));
    calls.removeIf(any -> random.nextDouble() > kept);
    calls.sort(Comparator.comparingDouble(Call::end));

    Scene scene = new Scene();
    for (int i = 0; i < CLIENTS; i++) {
      scene.describe("c" + i, "service.name", "app", "mesh.node.id", "c" + i, "host.name", "h" + i);
    }
    IdentityHashMap<Span, Double> arrivals = new IdentityHashMap<>();
    for (Call call : calls) {
      Host host = hosts.get(call.client());
      Span span =
          scene
              .span("c" + call.client(), "history.operation", host.clock(call.start()))
              .lasting(call.end() - call.start())
              .as(SpanKind.CLIENT)
              .with("history.key", "k" + call.key())
              .with("history.type", call.isWrite() ? "write" : "read")
              .with("history.outcome", "ok")
              .with("history.version", versions.get(call))
              .add();
      boolean isRetried = delivery != Delivery.COMPLETE && random.nextInt(10) == 0;
      arrivals.put(span, host.arrival(call.end()) + (isRetried ? random.nextDouble(10) : 0));
    }
    if (delivery != Delivery.COMPLETE) {
      List<Span> spans = scene.spans();
      spans.addAll(spans.stream().filter(any -> random.nextInt(10) == 0).toList());
    }
    if (delivery == Delivery.WRONG_CLOCKS) {
      Collections.shuffle(scene.spans(), random);
    }
    Diagnosis diagnosis = scene.deliver(arrivals::get);
    assertThat(diagnosis.coverage(Scene.nanos(SECONDS)).rules()).allMatch(it -> it.failures() == 0);
    return new Outcome(
        hasViolation(calls, versions),
        diagnosis.findings().stream().anyMatch(it -> it.report().kind().equals("stale-read")));
  }

  /** Takes the calls in the order of their ends. */
  private static boolean hasViolation(List<Call> calls, Map<Call, Integer> versions) {
    Map<Integer, TreeMap<Double, Integer>> peaks = new HashMap<>();
    for (Call call : calls) {
      var peakAt = peaks.computeIfAbsent(call.key(), any -> new TreeMap<>(Map.of(-1.0, 0)));
      int least = peakAt.lowerEntry(call.start()).getValue() + (call.isWrite() ? 1 : 0);
      if (versions.get(call) < least) {
        return true;
      }
      peakAt.put(call.end(), Math.max(versions.get(call), peakAt.lastEntry().getValue()));
    }
    return false;
  }

  @ParameterizedTest
  @EnumSource
  void noViolationIsInventedAndPlantedOnesAreFound(Delivery delivery) {
    for (Bug bug : Bug.values()) {
      List<Outcome> all =
          LongStream.range(0, HISTORIES).mapToObj(seed -> run(seed, bug, delivery)).toList();
      long found = all.stream().filter(it -> it.isReported() && it.hasViolation()).count();
      long invented = all.stream().filter(it -> it.isReported() && !it.hasViolation()).count();
      long real = all.stream().filter(Outcome::hasViolation).count();
      System.out.printf(
          "%s, %s: found %d of %d, invented %d%n", delivery, bug, found, real, invented);

      assertThat(invented)
          .as("%s", bug)
          .isLessThanOrEqualTo(delivery == Delivery.MANY_STEPS ? HISTORIES / 10 : 0);
      assertThat(found > 0).as("%s", bug).isEqualTo(bug != Bug.NONE);
    }
  }
}
