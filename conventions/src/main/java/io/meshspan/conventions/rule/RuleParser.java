package io.meshspan.conventions.rule;

import static io.meshspan.conventions.yaml.Spelling.quote;
import static io.meshspan.conventions.yaml.YamlMap.keys;

import io.meshspan.conventions.yaml.Quantity;
import io.meshspan.conventions.yaml.Quantity.Unit;
import io.meshspan.conventions.yaml.YamlMap;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses a rule: the declaration of a kind of finding. To add a key, list it here and give it a
 * type in {@link #value}. {@link EvidenceCheck} tests whether the rule can fire, and the
 * diagnosis's {@code FindingKind} reads the result.
 *
 * @param spans the declared spans, by name
 * @param kinds all kinds of finding, including those that are parsed later
 */
public record RuleParser(
    RuleOrigin origin, Map<String, DeclaredSpan> spans, Collection<String> kinds) {
  private static final String RULE =
      "sentence words about about_type per_node same changing rising confidence threshold"
          + " threshold_of reports per_minute role severity next causes follows follows_any"
          + " precision builds_up rests_on for spacing gap keep hint_for";
  public static final List<String> KEYS =
      keys("id type stability title brief note check evidence explains lag " + RULE);

  private static final String CONDITION = "attribute of is above at_least below";
  static final List<String> CONDITION_KEYS = keys(CONDITION);
  private static final List<String> EVIDENCE_KEYS =
      keys(
          "span span_kind "
              + CONDITION
              + " and unless event slow about measure sentence urgent"
              + " unique converges never_decreases never_stale per group members durable writes");

  public static final List<String> SEVERITIES = keys("critical warning info");

  /** The placeholders of a next step or a command. */
  public static final List<String> NAMES = keys("subject node nodes cluster");

  private static final List<String> EFFECTS =
      keys(
          "crash downtime disconnect isolation latency errors pressure no-consensus"
              + " under-replication backlog");
  private static final double DEFAULT_LAG_SECONDS = 15;

  /** A kind is a label of alerts and metrics. */
  private static final int MAX_KIND_LENGTH = 60;

  /** Each entry of evidence is checked against the sentence, so their product is limited. */
  private static final int MAX_EVIDENCE = 100;

  private static final int MAX_SENTENCE_LENGTH = 2_000;

  /** Parses a mapping with {@link #KEYS}. The result is valid only if no error was reported. */
  public FindingDefinition parse(String kind, String family, YamlMap rule) {
    if (!kind.matches("[a-z][a-z0-9-]*")
        || (origin == RuleOrigin.SETTINGS && kind.length() > MAX_KIND_LENGTH)) {
      rule.problem("id", quote(kind) + " cannot name a kind", "write it like full-outbox");
    }
    // Only a built-in kind can have a rule in Java instead of a sentence.
    boolean isBuiltIn = origin == RuleOrigin.BUILT_IN;
    List<YamlMap> evidence = rule.maps("evidence", EVIDENCE_KEYS);
    if (evidence.isEmpty() && (!isBuiltIn || rule.has("sentence"))) {
      rule.problem("evidence", "the rule has no evidence", "add an entry with \"span: …\"");
    }
    if (evidence.size() > MAX_EVIDENCE) {
      rule.problem(
          "evidence",
          "evidence exceeds the limit of " + MAX_EVIDENCE + " entries",
          "split the rule");
      evidence = List.of();
    }
    for (YamlMap each : evidence) {
      YamlMap owner = each.has("sentence") ? each : rule;
      if ((isBuiltIn ? owner.text("sentence") : owner.required("sentence")).length()
          > MAX_SENTENCE_LENGTH) {
        owner.problem(
            "sentence",
            "the sentence exceeds the limit of " + MAX_SENTENCE_LENGTH + " characters",
            "shorten it");
      } else {
        new EvidenceCheck(origin, spans, rule, each).check();
      }
    }
    return new FindingDefinition(
        kind,
        family,
        rule.has("title") ? rule.text("title") : kind,
        isBuiltIn ? rule.required("brief") : rule.text("brief"),
        rule.text("note"),
        isBuiltIn ? rule.required("check") : rule.text("check"),
        values(rule, keys(RULE)),
        evidence.stream().map(each -> values(each, EVIDENCE_KEYS)).toList(),
        rule.someOf("explains", "kind", kinds),
        seconds(rule, "lag").orElse(DEFAULT_LAG_SECONDS),
        rule.at());
  }

  private Map<String, Object> values(YamlMap map, List<String> keys) {
    Map<String, Object> values = new LinkedHashMap<>();
    keys.stream().filter(map::has).forEach(key -> values.put(key, value(map, key)));
    return values;
  }

  private Object value(YamlMap map, String key) {
    return switch (key) {
      case "and", "unless", "writes" ->
          oneOrMany(
              map.maps(key, CONDITION_KEYS).stream()
                  .map(it -> values(it, CONDITION_KEYS))
                  .toList());
      case "about", "measure" -> oneOrMany(map.texts(key));
      case "per" -> map.texts(key);
      case "words" -> oneOrMany(map.values(key));
      case "above", "at_least", "below", "threshold" ->
          written(map, key, map.quantity(key, Unit.values()));
      case "for", "spacing", "gap", "keep", "hint_for", "reports", "per_minute" ->
          written(map, key, limit(map, key));
      case "precision" -> decimal(seconds(map, key).orElse(0.0));
      case "per_node", "rising", "urgent", "builds_up", "follows_any", "durable" -> map.flag(key);
      case "causes", "follows" -> map.someOf(key, "effect", EFFECTS);
      case "rests_on" -> map.oneOf(key, keys("timeouts durations pauses"));
      case "severity" -> map.oneOf(key, SEVERITIES);
      case "confidence" -> map.oneOf(key, keys("possible likely very_likely certain"));
      case "role" -> map.oneOf(key, keys("change load fault harm"));
      case "span_kind" -> map.oneOf(key, keys("internal client server producer consumer"));
      case "about_type" ->
          map.oneOf(
              key, keys("node service dependency resource client consumer-group topic table"));
      case "next" -> {
        String next = Placeholder.template(map, key, NAMES);
        yield origin == RuleOrigin.SETTINGS ? next.replaceAll("\\s+", " ") : next;
      }
      case "sentence" -> map.text(key).replaceAll("\\s+", " ");
      default -> map.text(key);
    };
  }

  /** Reads a key that says how long a fault must last, such as {@code for} or {@code reports}. */
  public static Optional<Quantity> limit(YamlMap map, String key) {
    boolean isCount = key.equals("reports") || key.equals("per_minute");
    Optional<Quantity> limit = map.quantity(key, isCount ? Unit.NUMBER : Unit.TIME);
    if (key.equals("reports")
        && limit.filter(it -> it.value() < 1 || it.value() % 1 > 0).isPresent()) {
      map.invalid(key, "a whole number from 1");
    } else if (limit.filter(it -> it.value() < 0).isPresent()) {
      map.invalid(key, "0 or more");
    }
    return limit;
  }

  private static Optional<Double> seconds(YamlMap map, String key) {
    boolean isPlain =
        Quantity.parse(map.text(key)).filter(it -> it.unit() == Unit.NUMBER).isPresent();
    return map.quantity(key, isPlain ? Unit.NUMBER : Unit.TIME).map(Quantity::value);
  }

  /**
   * A quantity keeps its unit, since the reference shows it and a tuned threshold must match it.
   */
  private static Object written(YamlMap map, String key, Optional<Quantity> quantity) {
    return quantity
        .filter(each -> each.unit() == Unit.NUMBER)
        .<Object>map(each -> decimal(each.value()))
        .orElse(map.text(key));
  }

  private static BigDecimal decimal(double value) {
    BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
    return exact.scale() < 0 && Math.abs(value) < Long.MAX_VALUE ? exact.setScale(0) : exact;
  }

  private static Object oneOrMany(List<?> values) {
    return values.size() == 1 ? values.get(0) : values;
  }
}
