package io.meshspan.bench.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.OperatingSystemMXBean;
import io.meshspan.bench.Arguments;
import io.meshspan.linearizability.Linearizability;
import io.meshspan.linearizability.Operation;
import io.meshspan.linearizability.Operation.Outcome;
import io.meshspan.linearizability.Verdict.Answer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Times the checker on a million operations, and beside Porcupine on that project's histories. */
@Command(name = "histories")
public final class HistoryBench implements Callable<Integer> {
  private static final int ROUNDS = 9;
  private static final Pattern ETCD = Pattern.compile("checkJepsen\\(t, (\\d+), (true|false)\\)");

  @Spec private CommandSpec spec;

  @Parameters(index = "0", arity = "0..1", paramLabel = "CLONE")
  private Path clone;

  @Parameters(index = "1", arity = "0..1", paramLabel = "EXECUTABLE")
  private Path peer;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments.require(spec, clone == null || peer != null, "give Porcupine's test executable too");
    int differences = clone == null ? 0 : compare();
    timeMillion("reads and writes of one key", "write", 1, false);
    timeMillion("of those, with a stale read at the end", "write", 1, true);
    timeMillion("reads and writes of 1,000 keys", "write", 1_000, false);
    timeMillion("reads, writes and cas of one key", "cas", 1, false);
    return differences == 0 ? 0 : 1;
  }

  /** Porcupine's tests state its verdicts. They must pass, in the run that is timed. */
  private int compare() throws IOException, InterruptedException {
    Map<Path, Boolean> expected = new LinkedHashMap<>();
    ETCD.matcher(Files.readString(clone.resolve("porcupine_test.go")))
        .results()
        .forEach(
            it ->
                expected.put(
                    clone.resolve(
                        "test_data/jepsen/etcd_%03d.log".formatted(Integer.parseInt(it.group(1)))),
                    it.group(2).equals("true")));
    for (String clients : List.of("01", "10", "50")) {
      expected.put(clone.resolve("test_data/kv/c" + clients + "-ok.txt"), true);
      expected.put(clone.resolve("test_data/kv/c" + clients + "-bad.txt"), false);
    }
    long[] ours = new long[ROUNDS];
    long[] theirs = new long[ROUNDS];
    long cold = 0;
    int differences = 0;
    for (int round = 0; round < ROUNDS; round++) {
      long start = cpuMillis();
      differences = 0;
      for (var each : expected.entrySet()) {
        List<Operation> history = JepsenLog.parse(Files.readAllLines(each.getKey()));
        Answer answer = Linearizability.ofRegisters().check(history).answer();
        differences +=
            answer == (each.getValue() ? Answer.LINEARIZABLE : Answer.NOT_LINEARIZABLE) ? 0 : 1;
      }
      ours[round] = cpuMillis() - start;
      cold = round == 0 ? cpuMillis() : cold;
      theirs[round] = peerMillis();
    }
    Arrays.sort(ours);
    Arrays.sort(theirs);
    double median = (double) theirs[ROUNDS / 2];
    System.out.printf("%d of %d verdicts differ from Porcupine's.%n", differences, expected.size());
    System.out.printf("Processor time to read and check them; Porcupine: %.0f ms%n", median);
    System.out.printf(
        "  warm: %d ms, %.2fx%n", ours[ROUNDS / 2], (double) ours[ROUNDS / 2] / median);
    System.out.printf("  cold, with the JVM's start: %d ms, %.2fx%n", cold, (double) cold / median);
    return differences;
  }

  private long peerMillis() throws IOException, InterruptedException {
    String script = "\"$0\" -test.run '^Test(EtcdJepsen|Kv[0-9])' >&2 && times";
    Process process =
        new ProcessBuilder("sh", "-c", script, peer.toAbsolutePath().toString())
            .directory(clone.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    Arguments.require(spec, process.waitFor() == 0, "Porcupine's tests have failed: " + output);
    return Pattern.compile("(\\d+)m([\\d.]+)s")
        .matcher(output)
        .results()
        .mapToLong(
            it ->
                Math.round(
                    60_000 * Double.parseDouble(it.group(1))
                        + 1_000 * Double.parseDouble(it.group(2))))
        .sum();
  }

  private static long cpuMillis() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime()
        / 1_000_000;
  }

  /** About 20 calls overlap, and one write in a hundred has an unknown outcome. */
  private static void timeMillion(String title, String write, int keys, boolean isStale) {
    Random random = new Random(1);
    String[] values = new String[keys];
    Arrays.fill(values, "");
    List<Operation> history = new ArrayList<>();
    for (int time = 0; time < 1_000_000; time++) {
      int key = random.nextInt(keys);
      boolean isWrite = random.nextBoolean() && time < 999_999;
      String type = !isWrite ? "read" : random.nextBoolean() ? write : "write";
      String old = values[key];
      values[key] = isWrite ? "v" + time : isStale && time == 999_999 ? "" : old;
      history.add(
          new Operation(
              "k" + key,
              type,
              false,
              values[key],
              type.equals("cas") ? old : "",
              "",
              isWrite && random.nextInt(100) == 0 ? Outcome.UNKNOWN : Outcome.OK,
              (long) time - random.nextInt(20),
              (long) time + random.nextInt(20),
              "c",
              ""));
    }
    long start = System.nanoTime();
    long cpu = cpuMillis();
    Answer answer = Linearizability.ofRegisters().check(history).answer();
    System.out.printf(
        "A million %s: %s in %d ms (%d ms of processor time)%n",
        title, answer, (System.nanoTime() - start) / 1_000_000, cpuMillis() - cpu);
  }
}
