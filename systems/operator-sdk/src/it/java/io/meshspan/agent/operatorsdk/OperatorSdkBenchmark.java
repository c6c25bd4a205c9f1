package io.meshspan.agent.operatorsdk;

import io.meshspan.agent.fixture.ApiServer;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.fixture.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures a reconciliation without and with the stand-alone agent, in alternating rounds. */
final class OperatorSdkBenchmark {
  private static final int WARM_UP_ROUNDS = 30;
  private static final int ROUNDS = 31;

  @Test
  void measure(@TempDir Path folder) throws Exception {
    try (ApiServer server = new ApiServer(folder, Ports.free()::of);
        TestBed testBed = TestBed.start()) {
      server.start();
      ApplicationProcess untraced = program(server, testBed, "untraced").start();
      ApplicationProcess traced = program(server, testBed, "traced").standalone("").start();
      String report =
          "Medians in microseconds. Processor time is that of the reconciling thread.\n"
              + compare("no request", "2000 false", untraced, traced)
              + compare("one write", "100 true", untraced, traced);
      testBed.awaitSpan("mape_k.api_request");
      Files.writeString(Path.of("target", "operator-sdk.txt"), report);
    }
  }

  private static Application program(ApiServer server, TestBed testBed, String namespace) {
    return Operators.program(server, testBed, "TimedReconciler", OperatorSdkIT.NEWEST, namespace)
        .jvmOptions("-XX:TieredStopAtLevel=4");
  }

  private static String compare(
      String name, String command, ApplicationProcess untraced, ApplicationProcess traced)
      throws IOException, InterruptedException {
    double[] elapsed = new double[ROUNDS];
    double[] used = new double[ROUNDS];
    double[] added = new double[ROUNDS];
    for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
      String[] without = untraced.ask(command).split(" ", 2);
      String[] with = traced.ask(command).split(" ", 2);
      if (round >= 0) {
        elapsed[round] = Double.parseDouble(without[1]) / 1e3;
        used[round] = Double.parseDouble(without[0]) / 1e3;
        added[round] = Double.parseDouble(with[0]) / 1e3 - used[round];
      }
    }
    Stream.of(elapsed, used, added).forEach(Arrays::sort);
    return String.format(
        Locale.ROOT,
        "%s: takes %.0f, processor time %.1f, the agent adds %.1f (quartiles %.1f and %.1f)%n",
        name,
        elapsed[ROUNDS / 2],
        used[ROUNDS / 2],
        added[ROUNDS / 2],
        added[ROUNDS / 4],
        added[3 * ROUNDS / 4]);
  }
}
