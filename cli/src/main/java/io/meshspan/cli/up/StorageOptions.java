package io.meshspan.cli.up;

import io.meshspan.backend.DataDirectory;
import io.meshspan.cli.command.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options for the storage of spans: directory, retention and durability. */
final class StorageOptions {
  private static final Duration SYNC_INTERVAL = Duration.ofMillis(200);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Directory to store spans in. Created if missing; one process at a time can use it"
              + " (default: spans are kept in memory).")
  private Path directory;

  @Option(
      names = "--keep-for",
      paramLabel = "TIME",
      converter = DurationConverter.Retention.class,
      description =
          "With --data: deletes spans after this time, such as 90m, 36h or 14d. It counts from the"
              + " hour in which they were received (default: 14d).")
  private Duration retention;

  @Option(
      names = "--keep-bytes",
      paramLabel = "SIZE",
      converter = SizeConverter.Disk.class,
      description =
          "With --data: deletes the oldest spans when they take more than this, such as 512m, 20g"
              + " or 1t. The log of recent spans and archived traces are not included (default:"
              + " 20g).")
  private Long maxBytes;

  @Option(
      names = "--durability",
      paramLabel = "sync|interval",
      description =
          "With --data: \"sync\" writes spans to disk before it acknowledges them. \"interval\""
              + " syncs the disk every 200 ms: a power failure can lose the spans of the last 200"
              + " ms, a crash of the process none (default: sync).")
  private String durability;

  StorageOptions() {}

  /** Where and how spans are stored; empty if they are kept in memory. */
  Optional<DataDirectory> data() {
    if (durability != null && !List.of("sync", "interval").contains(durability)) {
      throw invalid("--durability: \"" + durability + "\" is neither sync nor interval");
    }
    if (directory == null) {
      if (retention != null || maxBytes != null || durability != null) {
        throw invalid("--keep-for, --keep-bytes and --durability need --data DIR");
      }
      return Optional.empty();
    }
    DataDirectory data = DataDirectory.at(directory).withRetention(retention(), maxBytes());
    return Optional.of(isSynced() ? data : data.withSyncInterval(SYNC_INTERVAL));
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  private Duration retention() {
    return retention == null ? Duration.ofDays(14) : retention;
  }

  private long maxBytes() {
    return maxBytes == null ? 20L << 30 : maxBytes;
  }

  private boolean isSynced() {
    return !"interval".equals(durability);
  }

  String description() {
    if (directory == null) {
      return "Spans are kept in memory, until it stops.";
    }
    Duration time = retention();
    return "Spans are stored in %s for %s, up to %s.%n%s"
        .formatted(
            directory.toAbsolutePath().normalize(),
            time.toMinutes() % 60 != 0
                ? time.toMinutes() + " min"
                : time.toHours() % 24 != 0 ? time.toHours() + " h" : time.toDays() + " d",
            maxBytes() % (1 << 30) == 0 ? (maxBytes() >> 30) + " GiB" : (maxBytes() >> 20) + " MiB",
            isSynced()
                ? "They are written to disk before they are acknowledged."
                : "A power failure can lose the spans of the last 200 ms.");
  }
}
