package io.meshspan.bench.backend;

import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Imports each recording into an empty backend, and prints its bytes on disk per span. */
@Command(name = "disk")
public final class DiskBench implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", arity = "1..*")
  private List<Path> files;

  @Override
  public Integer call() throws IOException, InterruptedException {
    for (Path file : files) {
      if (!Files.isRegularFile(file)) {
        throw new ParameterException(
            spec.commandLine(), file + " is not a file; name a file of OTLP JSON");
      }
    }
    System.out.println("| file | spans | bytes on disk per span |");
    System.out.println("|---|---|---|");
    for (Path file : files) {
      try (TemporaryDirectory directory =
          TemporaryDirectory.create(Path.of(System.getProperty("java.io.tmpdir")))) {
        measure(file, directory.path());
      }
    }
    return 0;
  }

  private static void measure(Path file, Path directory) throws IOException, InterruptedException {
    MeshspanBackend backend = new MeshspanBackend("sync", "Meshspan");
    Path data = Files.createDirectory(directory.resolve("data"));
    BackendUnderTest.Launch launch = backend.launch(data);
    try (BackendProcess process = BackendProcess.start(launch, directory.resolve("backend.log"))) {
      importFile(
          file, launch.otlp().get(BackendUnderTest.Protocol.HTTP), directory.resolve("import.log"));
      long spans = launch.received().read();
      backend.flushAndStop(launch, process, data);
      double bytes = DiskUsage.of(backend, data).kept();
      System.out.printf(
          Locale.ROOT, "| %s | %,d | %.1f |%n", file.getFileName(), spans, bytes / spans);
    }
  }

  private static void importFile(Path file, String endpoint, Path log)
      throws IOException, InterruptedException {
    Process process =
        JavaProcess.meshspan(List.of("import", "--endpoint", endpoint, file.toString()))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (process.waitFor() != 0) {
      throw new IOException("meshspan import failed:\n" + Files.readString(log));
    }
  }
}
