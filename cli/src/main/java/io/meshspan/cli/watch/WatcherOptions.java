package io.meshspan.cli.watch;

import io.meshspan.cli.common.DurationConverter;
import io.meshspan.watcher.kafka.Fact;
import io.meshspan.watcher.kafka.NameSelection;
import io.meshspan.watcher.kafka.WatcherConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options for what a watcher reads. */
final class WatcherOptions {
  @Option(
      names = "--include-topics",
      paramLabel = "PATTERN",
      split = ",",
      description = "Watches only these topics; * stands for any text (default: all).")
  private List<String> includedTopics = List.of();

  @Option(
      names = "--exclude-topics",
      paramLabel = "PATTERN",
      split = ",",
      description = "Leaves out these topics, even if they are included.")
  private List<String> excludedTopics = List.of();

  @Option(
      names = "--include-groups",
      paramLabel = "PATTERN",
      split = ",",
      description = "Watches only these consumer groups; * stands for any text (default: all).")
  private List<String> includedGroups = List.of();

  @Option(
      names = "--exclude-groups",
      paramLabel = "PATTERN",
      split = ",",
      description = "Leaves out these groups, even if they are included.")
  private List<String> excludedGroups = List.of();

  @Option(
      names = "--skip",
      paramLabel = "FACT",
      split = ",",
      converter = FactConverter.class,
      description =
          "Does not ask for these facts, so that they are no gaps: broker-settings, disks, groups, record-ages, topic-settings, transactions.")
  private Set<Fact> skipped = Set.of();

  @Option(
      names = "--restart-time",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "How long a broker may be away after a graceful shutdown, before it counts as missing (default: 5m).")
  private Duration restartTime = WatcherConfig.DEFAULT_RESTART_TIME;

  WatcherConfig config() {
    return new WatcherConfig(
        new NameSelection(includedTopics, excludedTopics),
        new NameSelection(includedGroups, excludedGroups),
        skipped,
        restartTime);
  }

  static final class FactConverter implements ITypeConverter<Fact> {
    @Override
    public Fact convert(String text) {
      Map<String, Fact> facts = Fact.skippable();
      if (!facts.containsKey(text)) {
        throw new TypeConversionException(
            "\"" + text + "\" is not one of " + String.join(", ", facts.keySet()));
      }
      return facts.get(text);
    }
  }
}
