package io.meshspan.diagnosis.settings;

import io.meshspan.conventions.yaml.InvalidYamlException;
import io.meshspan.conventions.yaml.Problems;
import io.meshspan.conventions.yaml.Quantity;
import io.meshspan.conventions.yaml.YamlMap;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.log.text.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Parses the file of {@link DiagnosisSettings}. Settings that it lacks keep their defaults. */
public final class SettingsParser {
  private static final String KINDS = "ignore-kinds";
  private static final String SERVICES = "ignore-services";
  private static final String SILENCE = "min-silence";
  private static final String SLOWDOWN = "min-slowdown";
  private static final String CLOCK = "clock-tolerance";
  private static final String NO_LEADER = "no-leader-for";
  private static final String ERRORS = "min-error-share";
  private static final String RULES = "rules";
  private static final List<String> KEYS =
      List.of(KINDS, SERVICES, SILENCE, SLOWDOWN, CLOCK, NO_LEADER, ERRORS, RULES);

  private static final Duration MAX_DURATION = Duration.ofHours(1);

  private final FindingKinds kinds;

  /** Takes the kinds of the registry, including those of the user's families. */
  public SettingsParser(FindingKinds kinds) {
    this.kinds = kinds;
  }

  /**
   * Parses the text of a file.
   *
   * @throws InvalidSettingsException if it has mistakes
   */
  public DiagnosisSettings parse(String text) {
    try {
      Problems problems = new Problems();
      boolean hasOnlyComments = text.lines().allMatch(line -> line.matches("(---)?\\s*+(#.*)?"));
      Optional<YamlMap> root =
          YamlMap.parse(problems, "", hasOnlyComments ? "{}" : text.stripTrailing(), KEYS);
      problems.throwIfAny();
      DiagnosisSettings settings = parse(root.orElseThrow(), problems);
      problems.throwIfAny();
      return settings;
    } catch (InvalidYamlException e) {
      throw new InvalidSettingsException(
          e.problems().stream()
              .map(InvalidSettingsException::describe)
              .collect(Collectors.joining("\n")));
    }
  }

  private DiagnosisSettings parse(YamlMap root, Problems problems) {
    RuleSettings rules =
        root.has(RULES)
            ? new RuleSettingsParser(kinds, problems)
                .parse(root.maps(RULES, RuleSettingsParser.KEYS))
            : RuleSettings.of(kinds);
    Set<String> allKinds = new TreeSet<>(kinds.byName().keySet());
    rules.ownKinds().forEach(each -> allKinds.add(each.name()));
    List<String> services = root.hasValue(SERVICES) ? root.texts(SERVICES) : List.of();
    if (services.contains("")) {
      root.problem(SERVICES, "a name is empty", "remove it");
    }
    DiagnosisSettings defaults = DiagnosisSettings.DEFAULTS;
    return new DiagnosisSettings(
        root.hasValue(KINDS) ? Set.copyOf(root.someOf(KINDS, "kind", allKinds)) : Set.of(),
        services,
        duration(root, SILENCE, "1s").orElse(defaults.minSilence()),
        duration(root, SLOWDOWN, "1ms").orElse(defaults.minSlowdown()),
        duration(root, CLOCK, "1ms").orElse(defaults.clockTolerance()),
        duration(root, NO_LEADER, "1s").orElse(defaults.noLeaderFor()),
        share(root).orElse(defaults.minErrorShare()),
        rules);
  }

  private static Optional<Duration> duration(YamlMap root, String key, String min) {
    Duration least = DurationText.parse(min).orElseThrow();
    Optional<Duration> duration =
        DurationText.parse(root.text(key))
            .filter(each -> each.compareTo(least) >= 0 && each.compareTo(MAX_DURATION) <= 0);
    if (duration.isEmpty()) {
      root.invalid(key, "a time with its unit from " + min + " to 1h, such as 30s");
    }
    return duration;
  }

  private static Optional<Double> share(YamlMap root) {
    Optional<Double> share =
        Quantity.parse(root.text(ERRORS))
            .filter(
                each -> each.unit() == Quantity.Unit.SHARE || each.unit() == Quantity.Unit.NUMBER)
            .map(Quantity::value)
            .filter(each -> each > 0 && each <= 1);
    if (share.isEmpty()) {
      root.invalid(ERRORS, "a share above 0 and up to 100%, such as 20% or 0.2");
    }
    return share;
  }
}
