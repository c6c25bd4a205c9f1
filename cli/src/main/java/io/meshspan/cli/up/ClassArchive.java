package io.meshspan.cli.up;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes an archive of the loaded classes (class data sharing), from which later JVMs start faster.
 * The launcher asks for it when it finds none, and makes this JVM list its classes in {@code
 * PID.classes} beside it. Nothing depends on the archive, so failures are silent.
 */
public final class ClassArchive {
  /** By then the first spans and queries have usually loaded their classes too. */
  private static final Duration DELAY = Duration.ofSeconds(10);

  private final Path archive;
  private final Path classList;
  private final Path finishedList;
  private final Path unfinished;

  // Guarded by this.
  private Process writer;
  private boolean isStopped;

  private ClassArchive(Path archive) {
    long pid = ProcessHandle.current().pid();
    this.archive = archive;
    this.classList = archive.resolveSibling(pid + ".classes");
    this.finishedList = archive.resolveSibling(pid + ".list");
    this.unfinished = archive.resolveSibling(pid + ".tmp");
  }

  /** Returns at once; another process writes the archive, and ends with this one. */
  public static void writeIfRequested() {
    String path = System.getProperty("meshspan.class-data");
    if (path == null) {
      return;
    }
    ClassArchive archive = new ClassArchive(Path.of(path));
    Runtime.getRuntime().addShutdownHook(new Thread(archive::stop, "meshspan-class-data-stop"));
    if (System.getProperty("java.vm.info", "").contains("sharing")) { // not with -Xshare:off
      Thread thread = new Thread(archive::write, "meshspan-class-data");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void write() {
    try {
      Thread.sleep(DELAY.toMillis());
      if (startWriter().waitFor() == 0) {
        publish();
      }
    } catch (IOException e) {
      // The next start tries again.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      stop();
    }
  }

  private synchronized Process startWriter() throws IOException {
    if (isStopped) {
      throw new IOException("the process ends");
    }
    // The JVM still appends to its list, so the last line may be incomplete.
    List<String> lines = Files.readAllLines(classList);
    Files.write(finishedList, lines.subList(0, Math.max(0, lines.size() - 1)));
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:dump",
                "-Xmx128m",
                "-XX:SharedClassListFile=" + finishedList,
                "-XX:SharedArchiveFile=" + unfinished,
                "-XX:ErrorFile=" + unfinished + ".log",
                "-cp",
                System.getProperty("java.class.path"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    // They may add agents or open ports.
    builder
        .environment()
        .keySet()
        .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
    writer = builder.start();
    return writer;
  }

  /** A JVM may crash on an incomplete archive, so it gets its name only once it is on disk. */
  private void publish() throws IOException {
    if (unfinished.toFile().setWritable(true)) {
      try (FileChannel file = FileChannel.open(unfinished, WRITE)) {
        file.force(true);
      }
      Files.move(unfinished, archive, ATOMIC_MOVE);
      try (Stream<Path> files = Files.list(archive.getParent())) {
        files.filter(file -> !file.equals(archive)).forEach(ClassArchive::delete);
      }
    }
  }

  private synchronized void stop() {
    isStopped = true;
    if (writer != null) {
      writer.destroyForcibly().onExit().join();
    }
    List.of(classList, finishedList, unfinished).forEach(ClassArchive::delete);
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // It goes when the next archive is written.
    }
  }
}
