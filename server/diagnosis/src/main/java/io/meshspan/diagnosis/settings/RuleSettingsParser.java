package io.meshspan.diagnosis.settings;

import static io.meshspan.conventions.yaml.Spelling.quote;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.conventions.rule.FindingDefinition;
import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.conventions.rule.Placeholder;
import io.meshspan.conventions.rule.RuleOrigin;
import io.meshspan.conventions.rule.RuleParser;
import io.meshspan.conventions.rule.Wildcards;
import io.meshspan.conventions.yaml.InvalidYamlException;
import io.meshspan.conventions.yaml.Problems;
import io.meshspan.conventions.yaml.Quantity;
import io.meshspan.conventions.yaml.YamlMap;
import io.meshspan.conventions.yaml.YamlMap.Word;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.model.names.KindNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the section {@code rules}. An entry tunes some kinds of finding, or declares one in the
 * language of {@link RuleParser}.
 */
final class RuleSettingsParser {
  private static final List<String> TUNING_KEYS =
      Stream.concat(
              Stream.of(
                  "kind", "id", "subjects", "cluster", "mesh", "alert", "severity", "runbook"),
              Stream.of(Limit.values()).map(Limit::key))
          .toList();
  static final List<String> KEYS =
      Stream.concat(TUNING_KEYS.stream(), RuleParser.KEYS.stream()).distinct().toList();

  /** Names from spans must not choose the host. Other characters would end a link in a chat. */
  private static final Pattern RUNBOOK =
      Pattern.compile("(?i)https?://[\\w.:\\[\\]-]+([/?#][^\\s\\p{C}<>\"`|\\\\]*)?");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Problems problems;
  private final Map<String, FindingKind> kinds;
  private final FindingKinds registered;
  private final Map<String, List<RuleSettings.Tuning>> tunings = new HashMap<>();

  RuleSettingsParser(FindingKinds registered, Problems problems) {
    this.problems = problems;
    this.registered = registered;
    this.kinds = new TreeMap<>(registered.byName());
  }

  /** Each step needs a valid result of the one before. Throws {@link InvalidYamlException}. */
  RuleSettings parse(List<YamlMap> entries) {
    problems.throwIfAny();
    List<FindingKind> own = declare(entries.stream().filter(it -> it.has("evidence")).toList());
    own.forEach(each -> kinds.put(each.name(), each));
    // The more specific entry wins, wherever it stands.
    entries.stream()
        .sorted(
            Comparator.comparing((YamlMap each) -> each.has("subjects"))
                .thenComparing(each -> each.has(clusterKey(each)))
                .thenComparing(each -> !each.has("evidence")))
        .forEach(this::tune);
    problems.throwIfAny();
    return new RuleSettings(
        registered,
        own,
        tunings,
        problems.warnings().stream().map(InvalidSettingsException::describe).toList());
  }

  /** A family's {@code id: finding.NAME} is accepted too, so that its entries can be copied. */
  private static List<String> namesIn(YamlMap entry) {
    return entry.has("id") && !entry.has("kind")
        ? List.of(entry.text("id").replaceFirst("^finding\\.", ""))
        : someNames(entry, "kind");
  }

  private static List<String> someNames(YamlMap entry, String key) {
    List<String> names = entry.texts(key);
    if (names.isEmpty() || names.contains("")) {
      entry.problem(key, "this entry has no " + key, "add a name, or a list such as [a, b]");
    }
    return names;
  }

  private List<FindingKind> declare(List<YamlMap> entries) {
    Set<String> names = new TreeSet<>(kinds.keySet());
    Map<String, YamlMap> byName = new LinkedHashMap<>();
    for (YamlMap entry : entries) {
      String name = String.join(", ", namesIn(entry));
      byName.put(name, entry);
      if (!names.add(name)) {
        entry.problem(
            "kind",
            "the kind " + name + " exists",
            "choose another name, or leave out evidence to tune it");
      }
      for (String key : Stream.of("subjects", "cluster", "mesh").filter(entry::has).toList()) {
        entry.problem(
            key,
            key + " only selects what to tune",
            "limit a new kind with \"and\" in its evidence");
      }
    }
    problems.throwIfAny();
    RuleParser parser = new RuleParser(RuleOrigin.SETTINGS, registered.declaredSpans(), names);
    List<FindingDefinition> rules =
        byName.keySet().stream().map(name -> parser.parse(name, "", byName.get(name))).toList();
    problems.throwIfAny();
    return rules.stream().map(RuleSettingsParser::withDefaults).toList();
  }

  /** Unlike a family's spans, the operator's are seldom about nodes, and come at any interval. */
  private static FindingKind withDefaults(FindingDefinition rule) {
    ObjectNode json = JSON.valueToTree(rule.toJson(rule.explains()));
    boolean isService =
        json.findValues("about").stream()
            .allMatch(
                each -> (each.isArray() ? each.path(0) : each).asText().equals("service.name"));
    json.putIfAbsent("aboutType", json.textNode(isService ? "service" : "resource"));
    double gap = Limits.of(json).value(Limit.GAP);
    // Its limits are a tuning, so that the kind stays equal and keeps its episodes when they
    // change.
    Stream.of(Limit.values()).forEach(each -> json.remove(each.field));
    return FindingKind.of(rule.kind(), json.put("keep", gap));
  }

  private void tune(YamlMap entry) {
    if (!entry.has("evidence")) {
      checkTuning(entry);
    }
    List<FindingKind> tuned =
        namesIn(entry).stream()
            .flatMap(it -> kindsNamed(entry, it))
            .distinct()
            .map(kinds::get)
            .toList();
    RuleSettings.Tuning tuning =
        new RuleSettings.Tuning(
            matchers(entry),
            limits(entry, tuned),
            choice(entry, "alert", YamlMap.keys("true false default"))
                .map(RuleSettings.AlertMode::valueOf),
            choice(entry, "severity", RuleParser.SEVERITIES).map(Severity::valueOf),
            entry.has("runbook") ? Optional.of(runbook(entry)) : Optional.empty());
    tuned.forEach(
        kind -> tunings.computeIfAbsent(kind.name(), any -> new ArrayList<>()).add(tuning));
  }

  private static Optional<String> choice(YamlMap entry, String key, List<String> choices) {
    return Optional.of(entry.oneOf(key, choices).toUpperCase(Locale.ROOT))
        .filter(it -> !it.isEmpty());
  }

  private static String runbook(YamlMap entry) {
    if (!RUNBOOK.matcher(entry.text("runbook")).matches()) {
      entry.invalid(
          "runbook",
          "an http or https URL without spaces or a password, such as https://wiki.example.com/{kind}");
    }
    return Placeholder.template(entry, "runbook", YamlMap.keys("kind subject node nodes cluster"));
  }

  private static void checkTuning(YamlMap entry) {
    for (String key : entry.keySet()) {
      if (!TUNING_KEYS.contains(key)) {
        entry.problem(key, key + " belongs to a new kind", "add its evidence, or remove " + key);
      }
    }
    if (Set.of("kind", "id", "subjects", "cluster", "mesh").containsAll(entry.keySet())) {
      entry.problem(
          "kind", "this entry changes nothing", "add threshold, for, alert, severity or runbook");
    }
  }

  private Stream<String> kindsNamed(YamlMap entry, String pattern) {
    List<String> matching =
        kinds.keySet().stream().filter(each -> Wildcards.matches(pattern, each)).toList();
    return (matching.isEmpty()
            ? Stream.of(entry.known(new Word(pattern, entry.at("kind")), "kind", kinds.keySet()))
            : matching.stream())
        .filter(kinds::containsKey)
        .flatMap(
            each ->
                each.equals(KindNames.SILENT)
                    ? Stream.of(each, KindNames.KILL, KindNames.PAUSE)
                    : Stream.of(each));
  }

  private static String clusterKey(YamlMap entry) {
    return entry.has("mesh") ? "mesh" : "cluster";
  }

  private static List<FindingMatcher> matchers(YamlMap entry) {
    if (entry.has("mesh") && entry.has("cluster")) {
      entry.problem("mesh", "mesh is another name for cluster", "keep one");
    }
    String mesh = entry.has(clusterKey(entry)) ? entry.required(clusterKey(entry)) : "";
    try {
      return (entry.has("subjects") ? someNames(entry, "subjects") : List.of(""))
          .stream()
              .filter(subject -> !subject.isEmpty() || !mesh.isEmpty())
              .map(subject -> new FindingMatcher("", subject, mesh))
              .toList();
    } catch (IllegalArgumentException e) {
      entry.problem("subjects", "invalid subjects", e.getMessage());
      return List.of();
    }
  }

  private Limits limits(YamlMap entry, List<FindingKind> tuned) {
    Map<Limit, Quantity> given = new EnumMap<>(Limit.class);
    for (Limit limit : Stream.of(Limit.values()).filter(it -> entry.has(it.key())).toList()) {
      String key = limit.key();
      Optional<FindingKind> without = tuned.stream().filter(it -> !reads(it, limit)).findFirst();
      if (without.isPresent()) {
        FindingKind kind = without.get();
        entry.problem(key, kind.name() + " has no " + key, "it takes " + keysOf(kind));
      } else if (limit == Limit.THRESHOLD) {
        tuned.forEach(kind -> threshold(entry, kind).ifPresent(it -> given.put(limit, it)));
      } else {
        RuleParser.limit(entry, key).ifPresent(it -> given.put(limit, it));
      }
    }
    return new Limits(given);
  }

  private static Optional<Quantity> threshold(YamlMap entry, FindingKind kind) {
    Quantity.Unit unit = kind.threshold().orElseThrow().unit();
    Optional<Quantity> threshold = entry.quantity("threshold", unit);
    double value = threshold.map(Quantity::value).orElse(1.0);
    if (unit == Quantity.Unit.SHARE
        ? value <= 0 || value > 1
        : unit == Quantity.Unit.SIZE && value < 0) {
      entry.invalid("threshold", unit.description);
    }
    return threshold;
  }

  private static boolean reads(FindingKind kind, Limit limit) {
    if (limit == Limit.THRESHOLD) {
      return kind.threshold().isPresent();
    }
    if (kind.invariants().isEmpty() || !kind.declared().isEmpty()) {
      return limit == Limit.FOR || !kind.declared().isEmpty();
    }
    Set<InvariantType> readers =
        switch (limit) {
          case FOR, GAP -> Set.of(InvariantType.CONVERGES);
          case REPORTS -> Set.of(InvariantType.UNIQUE);
          case KEEP -> Set.of(InvariantType.values());
          default -> Set.of();
        };
    return kind.invariants().stream().anyMatch(each -> readers.contains(each.type()));
  }

  private static String keysOf(FindingKind kind) {
    return Stream.of(Limit.values())
        .filter(each -> reads(kind, each))
        .map(each -> quote(each.key()))
        .collect(Collectors.joining(", ", "", " and \"alert\""));
  }
}
