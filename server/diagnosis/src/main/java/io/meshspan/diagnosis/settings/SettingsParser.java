package io.meshspan.diagnosis.settings;

import static io.meshspan.conventions.yaml.Spelling.quote;

import io.meshspan.conventions.yaml.InvalidYamlException;
import io.meshspan.conventions.yaml.Quantity;
import io.meshspan.conventions.yaml.Spelling;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.log.text.DurationText;
import io.meshspan.log.text.YamlText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  private static final List<String> KEYS =
      List.of(KINDS, SERVICES, SILENCE, SLOWDOWN, CLOCK, NO_LEADER, ERRORS, RulesSection.KEY);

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
      YamlText.checkSize(text);
      return parse(RulesSection.of(text));
    } catch (YamlText.InvalidException e) {
      throw new InvalidSettingsException(e.line, e.getMessage() + "; " + e.advice);
    } catch (InvalidYamlException e) {
      throw new InvalidSettingsException(
          e.problems().stream()
              .map(InvalidSettingsException::describe)
              .collect(Collectors.joining("\n")));
    }
  }

  private DiagnosisSettings parse(RulesSection section) {
    Map<String, SettingsEntry> entries = new HashMap<>();
    for (SettingsEntry each : SettingsEntry.parseAll(section.otherLines())) {
      String key = known("setting", each.key(), KEYS, each.line());
      SettingsEntry earlier = entries.put(key, each);
      if (earlier != null) {
        throw new InvalidSettingsException(
            each.line(), key + " is already set in line " + earlier.line() + "; keep one of them");
      }
    }
    RuleSettings rules =
        section.yaml().isEmpty()
            ? RuleSettings.of(kinds)
            : new RuleSettingsParser(kinds).parse(section.yaml());
    Set<String> allKinds = new TreeSet<>(kinds.byName().keySet());
    rules.ownKinds().forEach(each -> allKinds.add(each.name()));
    DiagnosisSettings defaults = DiagnosisSettings.DEFAULTS;
    return new DiagnosisSettings(
        names(entries.get(KINDS)).stream()
            .map(each -> known("kind", each.text(), allKinds, each.line()))
            .collect(Collectors.toSet()),
        names(entries.get(SERVICES)).stream().map(SettingsEntry.Value::text).toList(),
        duration(entries.get(SILENCE), "1s", defaults.minSilence()),
        duration(entries.get(SLOWDOWN), "1ms", defaults.minSlowdown()),
        duration(entries.get(CLOCK), "1ms", defaults.clockTolerance()),
        duration(entries.get(NO_LEADER), "1s", defaults.noLeaderFor()),
        entries.containsKey(ERRORS) ? share(entries.get(ERRORS)) : defaults.minErrorShare(),
        rules);
  }

  private static String known(String what, String name, Collection<String> names, int line) {
    return Spelling.find(name, names)
        .orElseThrow(
            () ->
                new InvalidSettingsException(
                    line,
                    "unknown " + what + " " + quote(name) + "; " + Spelling.advice(name, names)));
  }

  private static List<SettingsEntry.Value> names(SettingsEntry entry) {
    List<SettingsEntry.Value> values = entry == null ? List.of() : entry.values();
    for (SettingsEntry.Value each : values) {
      if (each.text().isEmpty()) {
        throw new InvalidSettingsException(each.line(), "a name is empty; remove its quotes");
      }
      if (!each.isQuoted() && each.text().chars().anyMatch(Character::isWhitespace)) {
        throw new InvalidSettingsException(
            each.line(),
            quote(each.text()) + " has a space; separate names with commas, or quote one name");
      }
    }
    return values;
  }

  private static Duration duration(SettingsEntry entry, String min, Duration fallback) {
    if (entry == null) {
      return fallback;
    }
    String expected = "a time with its unit from " + min + " to 1h, such as 30s";
    Duration least = DurationText.parse(min).orElseThrow();
    return DurationText.parse(single(entry, expected))
        .filter(each -> each.compareTo(least) >= 0 && each.compareTo(MAX_DURATION) <= 0)
        .orElseThrow(() -> invalid(entry, expected));
  }

  private static double share(SettingsEntry entry) {
    String expected = "a share above 0 and up to 100%, such as 20% or 0.2";
    return Quantity.parse(single(entry, expected))
        .filter(each -> each.unit() == Quantity.Unit.SHARE || each.unit() == Quantity.Unit.NUMBER)
        .map(Quantity::value)
        .filter(share -> share > 0 && share <= 1)
        .orElseThrow(() -> invalid(entry, expected));
  }

  private static String single(SettingsEntry entry, String expected) {
    if (entry.values().size() != 1) {
      throw new InvalidSettingsException(
          entry.line(),
          entry.key()
              + (entry.values().isEmpty() ? " has no value; write " : " takes one value: ")
              + expected
              + (entry.values().isEmpty() ? "" : "; write decimals with a point"));
    }
    return entry.values().get(0).text();
  }

  private static InvalidSettingsException invalid(SettingsEntry entry, String expected) {
    SettingsEntry.Value value = entry.values().get(0);
    return new InvalidSettingsException(
        value.line(), entry.key() + " cannot be " + quote(value.text()) + "; write " + expected);
  }
}
