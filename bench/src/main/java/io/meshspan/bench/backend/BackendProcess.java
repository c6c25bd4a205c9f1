package io.meshspan.bench.backend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running backend. */
public final class BackendProcess implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

  private final Process process;
  private double startSeconds;

  private BackendProcess(Process process) {
    this.process = process;
  }

  /** Starts the backend and waits until it is ready. */
  static BackendProcess start(BackendUnderTest.Launch launch, Path log)
      throws IOException, InterruptedException {
    long started = System.nanoTime();
    Process process =
        launch.process().redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    BackendProcess backend = new BackendProcess(process);
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!isReady(launch.readyUrl())) {
      if (!process.isAlive() || System.nanoTime() > deadline) {
        backend.close();
        throw new IOException("the backend did not start:\n" + Files.readString(log));
      }
      TimeUnit.MILLISECONDS.sleep(10);
    }
    backend.startSeconds = (double) (System.nanoTime() - started) / 1e9;
    return backend;
  }

  private static boolean isReady(String url) throws InterruptedException {
    try {
      return Http.get(url).statusCode() == 200;
    } catch (IOException e) {
      return false; // not yet
    }
  }

  /** From the start of the process until it answered. */
  double startSeconds() {
    return startSeconds;
  }

  double cpuSeconds() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e9;
  }

  /** Returns the largest resident memory so far in bytes, or 0 on systems without {@code /proc}. */
  long peakMemory() throws IOException {
    return memory(process, "VmHWM");
  }

  /** The resident memory without mapped files, which the system can take back at any time. */
  long ownMemory() throws IOException {
    return memory(process, "RssAnon");
  }

  /** A field of the process's status, in bytes. */
  public static long memory(Process process, String field) throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    if (!Files.isReadable(status)) {
      return 0;
    }
    Matcher line = Pattern.compile(field + ":\\s+(\\d+) kB").matcher(Files.readString(status));
    return line.find() ? 1_024 * Long.parseLong(line.group(1)) : 0;
  }

  /** Ends the backend like Ctrl-C and waits until it has written its data. */
  void stop() {
    process.destroy();
    process.onExit().completeOnTimeout(process, 60, TimeUnit.SECONDS).join();
    process.destroyForcibly();
  }

  @Override
  public void close() {
    stop();
  }
}
