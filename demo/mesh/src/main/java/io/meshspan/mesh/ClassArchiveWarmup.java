package io.meshspan.mesh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.mesh.identity.service.IdentityProcess;
import io.meshspan.mesh.node.NodeProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Runs a node and its identity service for a few seconds in one process. A JVM with {@code
 * -XX:ArchiveClassesAtExit} then archives the loaded classes, which halves the processor time that
 * a node needs to start. Part of the build.
 */
final class ClassArchiveWarmup {
  private static final long TIMEOUT_SECONDS = 60;

  /** Long enough for each periodic task to run. */
  private static final long RUN_SECONDS = 3;

  private ClassArchiveWarmup() {}

  /**
   * Failures are only logged, since nodes also start without an archive.
   *
   * @param data this directory is deleted first
   */
  static int run(Path data, PrintStream err) {
    try {
      delete(data);
      Files.createDirectories(data);
      FutureTask<Void> warmup =
          new FutureTask<>(
              () -> {
                runNode(data, portOffset());
                return null;
              });
      Thread thread = new Thread(warmup, "warm-up");
      thread.setDaemon(true);
      thread.start();
      warmup.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (IOException | ExecutionException | TimeoutException e) {
      err.println("no class archive: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 0;
  }

  private static void runNode(Path data, int portOffset) throws IOException, InterruptedException {
    String ports = "--port-offset=" + portOffset;
    List<String> identityOptions =
        List.of("--nodes=3", ports, "--data=" + data.resolve("identity"));
    try (Socket noBackend = new Socket();
        Part identity =
            new Part((input, out) -> IdentityProcess.run(identityOptions, input, out, out))) {
      noBackend.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)); // refuses spans
      String otlp = "--otlp=http://127.0.0.1:" + noBackend.getLocalPort();
      String address = "--identity=" + identity.await("ENDPOINT node-1 ");
      String directory = "--data=" + data.resolve("node-1");
      List<String> nodeOptions =
          List.of("--id=node-1", "--nodes=3", ports, directory, address, otlp);
      try (Part node = new Part((input, out) -> NodeProcess.run(nodeOptions, input, out, out))) {
        node.await("READY");
        TimeUnit.SECONDS.sleep(RUN_SECONDS);
      }
    }
  }

  /** Keeps the ports, from 17,100 on, below the ephemeral ones. */
  private static int portOffset() {
    return ThreadLocalRandom.current().nextInt(1_000, 15_000);
  }

  private static void delete(Path data) throws IOException {
    if (Files.exists(data)) {
      try (Stream<Path> all = Files.walk(data)) {
        for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }

  /** A process of the mesh, run in a thread. It ends when its input closes. */
  private static final class Part implements AutoCloseable {
    private final PipedOutputStream input = new PipedOutputStream();
    private final BufferedReader lines;

    private interface Program {
      int run(InputStream input, PrintStream out);
    }

    Part(Program program) throws IOException {
      InputStream parent = new PipedInputStream(input);
      PipedOutputStream output = new PipedOutputStream();
      this.lines = new BufferedReader(new InputStreamReader(new PipedInputStream(output), UTF_8));
      Thread thread =
          new Thread(
              () -> {
                try (PrintStream out = new PrintStream(output, true, UTF_8)) {
                  program.run(parent, out);
                }
              },
              "warm-up");
      thread.setDaemon(true);
      thread.start();
    }

    /** Waits for a line with this prefix and returns the rest of it. */
    String await(String prefix) throws IOException {
      StringBuilder output = new StringBuilder();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(prefix)) {
          return line.substring(prefix.length());
        }
        output.append(line).append(' ');
      }
      throw new IOException("cannot start: " + output);
    }

    @Override
    public void close() throws IOException {
      input.close();
    }
  }
}
