package io.meshspan.diagnosis.settings;

import static io.meshspan.diagnosis.settings.InvalidSettingsException.quote;

import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.diagnosis.support.Quantity;
import io.meshspan.diagnosis.support.Wildcards;
import io.meshspan.model.names.KindNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the section {@code rules}. An entry declares a kind of finding, or tunes some. */
final class RulesParser {
  private static final List<String> TUNING_KEYS =
      Stream.concat(
              Stream.of("kind", "subjects", "mesh", "alert", "severity", "runbook"),
              Stream.of(Limit.values()).map(Limit::key))
          .toList();
  private static final List<String> KEYS =
      Stream.concat(TUNING_KEYS.stream(), KindParser.KEYS.stream()).distinct().toList();

  /** Names from spans must not choose the host. Other characters would end a link in a chat. */
  private static final Pattern RUNBOOK =
      Pattern.compile("(?i)https?://[\\w.:\\[\\]-]+([/?#][^\\s\\p{C}<>\"`|\\\\]*)?");

  private final Spelling spelling;
  private final Map<String, FindingKind> kinds;
  private final FindingKinds registered;
  private final List<FindingKind> own = new ArrayList<>();
  private final Map<String, List<RuleSettings.Tuning>> tunings = new HashMap<>();

  RulesParser(FindingKinds registered, Spelling spelling) {
    this.registered = registered;
    this.kinds = new TreeMap<>(registered.byName());
    this.spelling = spelling;
  }

  RuleSettings parse(YamlMapping root) {
    List<YamlMapping> entries = root.mappings(RulesSection.KEY, KEYS);
    entries.stream().filter(each -> each.has("evidence")).forEach(this::declare);
    // The more specific entry wins, wherever it stands.
    entries.stream()
        .sorted(
            Comparator.comparing((YamlMapping each) -> each.has("subjects"))
                .thenComparing(each -> each.has("mesh"))
                .thenComparing(each -> !each.has("evidence")))
        .forEach(this::tune);
    return new RuleSettings(registered, own, tunings);
  }

  /** The registry's {@code id: finding.NAME} is accepted too, so that its entries can be copied. */
  private static List<String> namesIn(YamlMapping entry) {
    return entry.has("id") && !entry.has("kind")
        ? List.of(entry.text("id").replaceFirst("^finding\\.", ""))
        : entry.names("kind");
  }

  private void declare(YamlMapping entry) {
    String name = String.join(", ", namesIn(entry));
    if (!name.matches("[a-z][a-z0-9-]{0,59}")) {
      throw entry.mistake("kind", quote(name) + " cannot name a kind; write it like full-outbox");
    }
    if (kinds.containsKey(name)) {
      throw entry.mistake(
          "kind",
          "the kind " + name + " exists; choose another name, or leave out evidence to tune it");
    }
    for (String key : List.of("subjects", "mesh")) {
      if (entry.has(key)) {
        throw entry.mistake(
            key, key + " only selects what to tune; limit a new kind with \"and\" in its evidence");
      }
    }
    FindingKind kind = KindParser.parse(name, entry);
    kinds.put(name, kind);
    own.add(kind);
  }

  private void tune(YamlMapping entry) {
    if (!entry.has("evidence")) {
      checkTuning(entry);
    } else if (entry.has("explains")) {
      entry.names("explains").forEach(each -> checkExact(entry, each));
    }
    Optional<RuleSettings.AlertMode> alert =
        Optional.of("alert")
            .filter(entry::has)
            .map(key -> entry.oneOf(key, "true", "false", "default").toUpperCase(Locale.ROOT))
            .map(RuleSettings.AlertMode::valueOf);
    Optional<Severity> severity =
        Optional.of("severity")
            .filter(entry::has)
            .map(key -> Severity.valueOf(KindParser.severity(entry).toUpperCase(Locale.ROOT)));
    Optional<String> runbook =
        entry.has("runbook") ? Optional.of(runbook(entry)) : Optional.empty();
    for (String kind : namesIn(entry).stream().flatMap(each -> kindsNamed(entry, each)).toList()) {
      Limits limits = limits(entry, kinds.get(kind));
      for (String subject : entry.has("subjects") ? entry.names("subjects") : List.of("")) {
        tunings
            .computeIfAbsent(kind, any -> new ArrayList<>())
            .add(
                new RuleSettings.Tuning(
                    matcher(entry, kind, subject), limits, alert, severity, runbook));
      }
    }
  }

  private static String runbook(YamlMapping entry) {
    if (!RUNBOOK.matcher(entry.text("runbook")).matches()) {
      throw entry.invalid(
          "runbook",
          "an http or https URL without spaces or a password, such as https://wiki.example.com/{kind}");
    }
    return entry.template("runbook", List.of("kind", "subject", "node", "nodes", "cluster"));
  }

  private void checkExact(YamlMapping entry, String kind) {
    String known = spelling.known("kind", kind, kinds.keySet(), entry.line("explains"));
    if (!known.equals(kind)) {
      throw entry.mistake("explains", "write " + quote(kind) + " as " + known);
    }
  }

  private static void checkTuning(YamlMapping entry) {
    for (String key : entry.keys()) {
      if (!TUNING_KEYS.contains(key) && !key.equals("id")) {
        throw entry.mistake(
            key, key + " belongs to a new kind; add its evidence, or remove " + key);
      }
    }
    if (Set.of("kind", "id", "subjects", "mesh").containsAll(entry.keys())) {
      throw entry.mistake(
          "kind", "this entry changes nothing; add threshold, for, alert, severity or runbook");
    }
  }

  private Stream<String> kindsNamed(YamlMapping entry, String pattern) {
    List<String> matching =
        kinds.keySet().stream().filter(each -> Wildcards.matches(pattern, each)).toList();
    return (matching.isEmpty()
            ? Stream.of(spelling.known("kind", pattern, kinds.keySet(), entry.line("kind")))
            : matching.stream())
        .flatMap(
            each ->
                each.equals(KindNames.SILENT)
                    ? Stream.of(each, KindNames.KILL, KindNames.PAUSE)
                    : Stream.of(each));
  }

  private static FindingMatcher matcher(YamlMapping entry, String kind, String subject) {
    try {
      return new FindingMatcher(kind, subject, entry.has("mesh") ? entry.text("mesh") : "");
    } catch (IllegalArgumentException e) {
      throw entry.mistake("subjects", e.getMessage());
    }
  }

  private static Limits limits(YamlMapping entry, FindingKind kind) {
    Map<Limit, Quantity> given = new EnumMap<>(Limit.class);
    for (Limit limit : Limit.values()) {
      String key = limit.key();
      if (entry.has(key)) {
        Quantity.Unit unit =
            unitOf(limit, kind)
                .orElseThrow(
                    () ->
                        entry.mistake(
                            key, kind.name() + " has no " + key + "; it takes " + keysOf(kind)));
        given.put(limit, entry.quantity(key, unit));
      }
    }
    if (entry.has("reports") && !entry.text("reports").matches("[1-9]\\d*")) {
      throw entry.invalid("reports", "a whole number from 1");
    }
    return new Limits(given);
  }

  /** Returns empty if the kind's rule does not read the limit. */
  private static Optional<Quantity.Unit> unitOf(Limit limit, FindingKind kind) {
    if (limit == Limit.THRESHOLD) {
      return kind.threshold().map(Quantity::unit);
    }
    return limit == Limit.FOR || !kind.declared().isEmpty()
        ? Optional.of(
            limit == Limit.REPORTS || limit == Limit.PER_MINUTE
                ? Quantity.Unit.NUMBER
                : Quantity.Unit.TIME)
        : Optional.empty();
  }

  private static String keysOf(FindingKind kind) {
    return Stream.of(Limit.values())
        .filter(each -> unitOf(each, kind).isPresent())
        .map(each -> quote(each.key()))
        .collect(Collectors.joining(", ", "", " and \"alert\""));
  }
}
