package io.meshspan.bench.export;

import io.meshspan.bench.process.TracedProcess;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the same application with different tracing at the same time. */
public final class ExportBench {
  /** At this low rate, the JVM needs minutes to compile the code that exports. */
  private static final int WARM_UP_SECONDS = 300;

  private ExportBench() {}

  /** Prints how much of a core each application needs after the warm-up. */
  public static void run(int seconds) throws IOException, InterruptedException {
    System.out.printf("Warms up for %d s and measures for %d s.%n%n", WARM_UP_SECONDS, seconds);
    Map<SdkUnderTest, TracedProcess> applications = new EnumMap<>(SdkUnderTest.class);
    try {
      for (SdkUnderTest tracing : SdkUnderTest.values()) {
        applications.put(tracing, start(tracing));
      }
      TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
      Map<SdkUnderTest, CpuTime> before = cpuTimes(applications);
      long start = System.nanoTime();
      TimeUnit.SECONDS.sleep(seconds);
      Map<SdkUnderTest, CpuTime> after = cpuTimes(applications);
      double nanos = System.nanoTime() - start;
      System.out.println("Percent of a core at 1,000 spans per second:");
      System.out.println();
      System.out.println("| | creating spans | exporting | JVM | spans created | received |");
      System.out.println("|---|---|---|---|---|---|");
      for (SdkUnderTest tracing : SdkUnderTest.values()) {
        print(tracing, after.get(tracing).since(before.get(tracing)), nanos, applications);
      }
    } finally {
      applications.values().forEach(TracedProcess::close);
    }
  }

  private static TracedProcess start(SdkUnderTest tracing) throws IOException {
    String classPath = System.getProperty("java.class.path");
    // With a large heap, each span would take memory that the system has not yet provided.
    return TracedProcess.start(
        "grpc", List.of("-Xmx64m", "-cp", classPath, SteadySpans.class.getName(), tracing.name()));
  }

  private static Map<SdkUnderTest, CpuTime> cpuTimes(Map<SdkUnderTest, TracedProcess> applications)
      throws IOException {
    Map<SdkUnderTest, CpuTime> times = new EnumMap<>(SdkUnderTest.class);
    for (Map.Entry<SdkUnderTest, TracedProcess> each : applications.entrySet()) {
      Process process = each.getValue().process();
      process.outputWriter().write("\n");
      process.outputWriter().flush();
      times.put(each.getKey(), CpuTime.parse(process.inputReader().readLine()));
    }
    return times;
  }

  private static void print(
      SdkUnderTest tracing,
      CpuTime time,
      double nanos,
      Map<SdkUnderTest, TracedProcess> applications)
      throws IOException {
    TracedProcess application = applications.get(tracing);
    application.process().outputWriter().close(); // ends it
    long created = Long.parseLong(application.process().inputReader().readLine());
    System.out.printf(
        Locale.ROOT,
        "| %s | %.2f | %.2f | %.2f | %,d | %,d |%n",
        tracing,
        100 * time.creating() / nanos,
        100 * time.exporting() / nanos,
        100 * time.jvm() / nanos,
        created,
        application.backend().spansReceived());
  }
}
