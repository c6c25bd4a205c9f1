package io.meshspan.query.changes;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.query.FamilyClassifier;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the registry declares about typed spans, including those of users' families. Immutable. */
final class Declarations {
  /** The attributes that say whom a span is about. Each subject has its own baseline. */
  private static final Pattern SUBJECT =
      Pattern.compile(
          ".*\\.((peer|follower|broker|next_hop|group|client)\\.id|(group|table|model)\\.name|client\\.user|directory"
              + "|controller)");

  /** IDs that no reader can use, and lists that only repeat what other attributes say. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "mesh\\.((node|member)\\.id|source\\.address)|messaging\\.message\\.id|raft\\.protocol"
              + "|consumer_group\\.(owners|log\\..*|member\\.id|members\\.hosts|offsets\\.(?!end|committed).*)");

  /** An attribute of a span. */
  record Key(String name, String label, String type, String unit, boolean isSubject) {
    boolean isNumber() {
      return type.startsWith("int") || type.equals("double");
    }

    boolean isEnum() {
      return type.equals("enum") || type.equals("boolean");
    }

    String amount(double value) {
      return switch (unit) {
        case "s" -> Amounts.seconds(value);
        case "By" -> Amounts.bytes(value);
        default -> Amounts.number(value);
      };
    }
  }

  private final Map<String, List<Key>> spans = new HashMap<>();
  private final Map<String, List<Key>> events = new TreeMap<>();

  Declarations(FamilyClassifier classifier) {
    JsonNode registry = classifier.registry().read();
    JsonNode attributes = registry.path("attributes");
    registry.path("spans").forEachEntry((name, it) -> spans.put(name, keysOf(it, attributes)));
    registry.path("events").forEachEntry((name, it) -> events.put(name, keysOf(it, attributes)));
    events.remove(SpanActivity.EVENT);
  }

  private static List<Key> keysOf(JsonNode declared, JsonNode attributes) {
    String prefixes =
        "^(" + Pattern.quote(declared.path("family").asText()) + "|mesh|messaging)\\.";
    return declared.path("attributes").findValuesAsText("name").stream()
        .filter(name -> !IGNORED.matcher(name).matches())
        .map(
            name ->
                new Key(
                    name,
                    name.replaceFirst(prefixes, ""),
                    attributes.path(name).path("type").asText(),
                    attributes.path(name).path("unit").asText(),
                    SUBJECT.matcher(name).matches()))
        .toList();
  }

  /** Whether spans with this name are periodic reports, rather than operations. */
  boolean isStatus(String name) {
    return isTyped(name) && (name.endsWith("status") || name.equals(SpanNames.MESH_VIEW));
  }

  boolean isTyped(String name) {
    return spans.containsKey(name);
  }

  /** Empty for a span that is not typed. */
  List<Key> keysOf(String name) {
    return spans.getOrDefault(name, List.of());
  }

  Stream<String> subjectKeys() {
    return spans.values().stream()
        .flatMap(List::stream)
        .filter(Key::isSubject)
        .map(Key::name)
        .sorted();
  }

  /** The names of the protocols' events. */
  Set<String> events() {
    return events.keySet();
  }

  /** For example {@code (follower.id=n2)}; "" if the span has no subject. */
  String subjectOf(String name, SpanFields fields) {
    StringJoiner subject = new StringJoiner(", ", "(", ")").setEmptyValue("");
    for (Key key : keysOf(name)) {
      AttributeValue value = key.isSubject() ? fields.get(key.name()) : null;
      if (value != null && !value.text().isEmpty()) {
        subject.add(key.label() + "=" + value.text());
      }
    }
    return subject.toString();
  }

  /** The attributes of typed spans or events, without their subject. */
  String describe(String name, List<SpanFields> all) {
    List<String> parts = new ArrayList<>();
    for (Key key : events.getOrDefault(name, keysOf(name))) {
      List<AttributeValue> values =
          all.stream()
              .map(it -> it.get(key.name()))
              .filter(it -> it != null && !it.text().isEmpty())
              .distinct()
              .toList();
      if (values.isEmpty() || (key.isSubject() && isTyped(name))) {
        continue;
      }
      if (key.isNumber() && !key.type().endsWith("[]")) {
        DoubleSummaryStatistics range =
            values.stream().mapToDouble(Declarations::numberOf).summaryStatistics();
        String lowest = values.size() > 1 ? key.amount(range.getMin()) + " to " : "";
        parts.add(key.label() + "=" + lowest + key.amount(range.getMax()));
      } else {
        String shown =
            values.stream().map(Words::value).sorted().limit(2).collect(Collectors.joining("|"));
        parts.add(key.label() + "=" + shown + (values.size() > 2 ? "|…" : ""));
      }
    }
    return CodeNames.line(String.join(" ", parts), 320);
  }

  /** The value of a number, or the largest of a list. Returns 0 for anything else. */
  static double numberOf(AttributeValue value) {
    if (value instanceof AttributeValue.ArrayValue array) {
      return array.values().stream().mapToDouble(Declarations::numberOf).max().orElse(0);
    }
    double number = SpanFields.decimalOf(value);
    return Double.isFinite(number) ? number : 0;
  }
}
