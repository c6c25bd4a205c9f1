package io.meshspan.cli.up;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.DataDirectory;
import io.meshspan.backend.DataDirectoryException;
import io.meshspan.backend.PortInUseException;
import io.meshspan.cli.common.DurationConverter;
import io.meshspan.cli.common.StoreOptions;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.store.clickhouse.ClickHouseOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options for the storage of spans: where, how long and how durably. */
public final class StorageOptions {
  private static final Duration SYNC_INTERVAL = Duration.ofMillis(200);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Directory for spans and findings. Created if missing; one process at a time can use it"
              + " (default: meshspan/PORT in your user's data folder, such as $XDG_DATA_HOME).")
  private Path directory;

  @Option(
      names = "--in-memory",
      description = "Writes nothing to disk. Spans, findings and silences are lost at a restart.")
  private boolean isInMemory;

  @Option(
      names = "--keep-for",
      paramLabel = "TIME",
      converter = DurationConverter.Retention.class,
      description =
          "Deletes spans this long after they were received, such as 90m, 36h or 14d."
              + " That can take an hour longer, in ClickHouse six (default: 14d; existing tables of ClickHouse keep their time).")
  private Duration retention;

  @Option(
      names = "--keep-bytes",
      paramLabel = "SIZE",
      converter = SizeConverter.Disk.class,
      description =
          "Deletes the oldest spans when they take more than this, such as 512m, 20g"
              + " or 1t. The log of recent spans and archived traces are not included (default:"
              + " 2g; with --data, 20g).")
  private Long maxBytes;

  @Option(
      names = "--durability",
      paramLabel = "sync|interval",
      description =
          "\"sync\" writes spans to disk before it acknowledges them. \"interval\""
              + " syncs the disk every 200 ms: a power failure can lose the spans of the last 200"
              + " ms, a crash of the process none (default: sync).")
  private String durability;

  @Mixin(name = "Storage in ClickHouse")
  private StoreOptions storeOptions;

  StorageOptions() {}

  /** Adds the store to a configuration whose spans are in memory. */
  BackendConfig applyTo(BackendConfig config) {
    var clickHouse = storeOptions.clickHouse();
    if (isInMemory
        && (clickHouse.isPresent()
            || Stream.of(directory, retention, maxBytes, durability).anyMatch(Objects::nonNull))) {
      throw invalid(
          "--in-memory takes no --data, --store, --keep-for, --keep-bytes or --durability");
    }
    int port = config.ports().query();
    if (isInMemory || port == 0) { // no later backend would have the same free port
      return config;
    }
    return clickHouse
        .map(options -> config.withClickHouse(withRetention(options)))
        .orElseGet(() -> config.withData(data(port)));
  }

  /** Starts a backend with the configuration of {@link #applyTo}. */
  public Backend start(BackendConfig config) {
    if (directory != null || config.data().isEmpty()) {
      return Backend.start(config);
    }
    try {
      UserDataFolder.create(config.data().get().path());
      return Backend.start(config);
    } catch (DataDirectoryException e) {
      throw e.isInUse() // by a backend with the same ports
          ? new PortInUseException(config.ports().query(), "the web UI and queries", e)
          : new UserErrorException(e.getMessage() + " Use --data DIR, or --in-memory.", e);
    }
  }

  private ClickHouseOptions withRetention(ClickHouseOptions options) {
    if (directory != null) {
      throw invalid(
          "--data and --store: specify one; with ClickHouse, the backend needs no directory");
    }
    if (maxBytes != null) {
      throw invalid(
          "--keep-bytes does not apply with --store: limit ClickHouse's size with --keep-for");
    }
    if (durability != null) {
      throw invalid(
          "--durability does not apply with --store: for ClickHouse, see docs/operate/clickhouse.md");
    }
    try {
      return retention == null ? options : options.withKeepFor(retention);
    } catch (IllegalArgumentException e) {
      throw invalid("--keep-for: " + e.getMessage());
    }
  }

  private DataDirectory data(int port) {
    if (durability != null && !List.of("sync", "interval").contains(durability)) {
      throw invalid("--durability: \"" + durability + "\" is neither sync nor interval");
    }
    Path path =
        directory != null
            ? directory
            : UserDataFolder.of(port, System.getProperty("os.name"), System.getenv());
    DataDirectory data = DataDirectory.at(path).withRetention(retention(), maxBytes());
    return isSynced() ? data : data.withSyncInterval(SYNC_INTERVAL);
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  private Duration retention() {
    return retention == null ? Duration.ofDays(14) : retention;
  }

  private long maxBytes() {
    return maxBytes != null ? maxBytes : (directory == null ? 2L : 20L) << 30;
  }

  private boolean isSynced() {
    return !"interval".equals(durability);
  }

  /** Where a backend with the configuration of {@link #applyTo} stores spans. */
  public String description(BackendConfig config, Backend backend) {
    if (config.clickHouse().isPresent()) {
      return "Spans are stored for %s in %s."
          .formatted(
              text(backend.keepFor().orElseThrow()), StoreOptions.place(config.clickHouse().get()));
    }
    if (config.data().isEmpty()) {
      return "Spans and findings are kept in memory, until it stops.";
    }
    return "Spans are stored in %s for %s, up to %s.%n%s"
        .formatted(
            config.data().get().path().toAbsolutePath().normalize(),
            text(retention()),
            maxBytes() % (1 << 30) == 0 ? (maxBytes() >> 30) + " GiB" : (maxBytes() >> 20) + " MiB",
            isSynced()
                ? "They are written to disk before they are acknowledged."
                : "A power failure can lose the spans of the last 200 ms.");
  }

  private static String text(Duration time) {
    return time.toMinutes() % 60 != 0
        ? time.toMinutes() + " min"
        : time.toHours() % 24 != 0 ? time.toHours() + " h" : time.toDays() + " d";
  }
}
