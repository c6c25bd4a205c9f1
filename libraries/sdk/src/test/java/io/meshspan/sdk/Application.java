package io.meshspan.sdk;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** An application in a process of its own, which records some spans and then ends. */
final class Application {
  static final int SPANS = 100;

  private Application() {}

  enum End {
    /** Main returns without closing the SDK. */
    RETURNS,
    /** It calls {@code System.exit} with an error code. */
    FAILS,
    /** An exception ends main, and reaches the default handler that it has set. */
    THROWS,
    /** Its try-with-resources block ends, which closes the SDK. */
    LEAVES_TRY,
    /** An exception leaves that block, and main catches it. */
    THROWS_IN_TRY,
    /** It waits for a signal. */
    WAITS,
    /** A shutdown hook of its own records spans after Meshspan's has closed the SDK. */
    TRACES_LATE
  }

  public static void main(String[] arguments) throws InterruptedException {
    if (!arguments[0].endsWith("TRY")) {
      run(startSdk(), arguments);
      return;
    }
    try (MeshspanSdk sdk = startSdk()) {
      run(sdk, arguments);
    } catch (IllegalStateException e) {
      System.err.println("caught " + e);
    }
  }

  private static MeshspanSdk startSdk() {
    return MeshspanSdk.builder().serviceName("application").nodeId("node-1").start();
  }

  private static void run(MeshspanSdk sdk, String[] arguments) throws InterruptedException {
    for (int i = 1; i <= SPANS; i++) {
      sdk.meshspan().raft().leaderElection(i, "node-1").run(span -> {});
    }
    if (End.valueOf(arguments[0]) == End.TRACES_LATE) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> traceLate(sdk)));
    }
    System.out.println("said");
    if (End.valueOf(arguments[0]) == End.FAILS) {
      System.exit(1);
    } else if (arguments[0].startsWith("THROWS")) {
      Thread.setDefaultUncaughtExceptionHandler((thread, e) -> System.err.println("handled " + e));
      throw new IllegalStateException("no disk");
    } else if (End.valueOf(arguments[0]) == End.WAITS) {
      new CountDownLatch(1).await();
    }
  }

  /** Records spans until one is not recorded. */
  private static void traceLate(MeshspanSdk sdk) {
    await()
        .until(
            () ->
                !sdk.meshspan()
                    .raft()
                    .leaderElection(1, "node-1")
                    .call(span -> span.span().isRecording()));
  }

  /** Starts the application with these environment variables and no others of OpenTelemetry. */
  static Process start(End end, Map<String, String> environment, Path errors) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Application.class.getName(), end.name()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
    builder.environment().keySet().removeIf(key -> key.startsWith("OTEL_"));
    builder.environment().putAll(environment);
    builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file());
    return builder.start();
  }

  static void awaitSaid(Process process) throws IOException {
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (!"said".equals(line)) {
      throw new AssertionError("the application said " + line);
    }
  }
}
