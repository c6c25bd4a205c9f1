package io.meshspan.query.changes;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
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

  /** The enums that say whether all is well. */
  private static final Pattern STATE = Pattern.compile("\\.(outcome|state|reached|valid)$");

  private static final Pattern UUID = Pattern.compile("^([0-9a-f]{8})-[0-9a-f-]{27}$");

  /** Hashes and random IDs. */
  private static final Pattern OPAQUE =
      Pattern.compile("(\\w+:)?[0-9a-f]{12,}|(0x|hmac:)[0-9a-f]+");

  /** IDs that no reader can use, and lists that only repeat what other attributes say. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "mesh\\.((node|member)\\.id|source\\.address)|messaging\\.message\\.id|raft\\.protocol|.*\\.(round|epoch|cycle\\.number|model\\.version)"
              + "|consumer_group\\.(owners|log\\..*|member\\.id|members\\.hosts|offsets\\.(?!end|committed).*)");

  /**
   * An attribute of a span.
   *
   * @param usual the value of an enum in a healthy system: its first
   */
  record Key(String name, String label, String type, String unit, boolean isSubject, String usual) {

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

  /**
   * The spans, events and values that are evidence of findings. Other values of such an attribute
   * are a weak sign.
   */
  private final Map<String, Rank> problems = new HashMap<>();

  Declarations(FamilyClassifier classifier) {
    JsonNode registry = classifier.registry().read();
    JsonNode attributes = registry.path("attributes");
    registry
        .path("spans")
        .forEachEntry((name, it) -> spans.put(name, keysOf(name, it, attributes)));
    registry
        .path("events")
        .forEachEntry((name, it) -> events.put(name, keysOf(name, it, attributes)));
    events.remove(SpanActivity.EVENT);
    for (JsonNode kind : registry.path("findings")) {
      for (JsonNode each : kind.path("evidence")) {
        Rank rank = kind.path("role").asText().equals("harm") ? Rank.HARM : Rank.CAUSE;
        if (each.has("is")) {
          problems.put(each.path("attribute").asText() + "=" + each.path("is").asText(), rank);
          problems.put(each.path("attribute").asText(), Rank.SIGN);
        } else if (Stream.of("attribute", "slow", "unique", "converges").noneMatch(each::has)) {
          problems.merge(
              each.path(each.has("event") ? "event" : "span").asText(),
              rank == Rank.HARM ? Rank.SIGN : rank,
              BinaryOperator.maxBy(Rank::compareTo));
        }
      }
    }
  }

  private static List<Key> keysOf(String owner, JsonNode declared, JsonNode attributes) {
    String prefixes =
        "^(" + Pattern.quote(declared.path("family").asText()) + "|mesh|messaging)\\.";
    // An event lists only the names.
    return declared
        .path("attributes")
        .valueStream()
        .map(it -> it.path("name").asText(it.asText()))
        .filter(name -> !IGNORED.matcher(name).matches())
        .map(
            name ->
                new Key(
                    name,
                    labelOf(name.replaceFirst(prefixes, ""), owner),
                    attributes.path(name).path("type").asText(),
                    attributes.path(name).path("unit").asText(),
                    SUBJECT.matcher(name).matches(),
                    attributes.path(name).path("members").path(0).path("value").asText("true")))
        .toList();
  }

  /** For example {@code state} for {@code link.state} of a {@code link_change}. */
  private static String labelOf(String name, String owner) {
    String[] parts = Words.of(name).split(" ", 2);
    return parts.length > 1 && Words.of(owner).contains(parts[0])
        ? labelOf(parts[1], owner)
        : Words.of(name);
  }

  /** Whether spans with this name are periodic reports, rather than operations. */
  boolean isStatus(String name) {
    return isTyped(name) && (name.endsWith("status") || name.equals(SpanNames.MESH_VIEW));
  }

  boolean isTyped(String name) {
    return spans.containsKey(name);
  }

  /**
   * That of a new span or event: minor, unless it is evidence of a finding or has a bad outcome.
   */
  Rank rankOf(String name, SpanFields fields) {
    if (name.equals(SpanNames.MESH_LINK_CHANGE)) {
      String state = fields.text(AttributeNames.MESH_LINK_STATE);
      return state.equals(EnumValues.MESH_LINK_STATE_UP)
              || state.equals(EnumValues.MESH_LINK_STATE_UNUSED)
          ? Rank.MINOR
          : Rank.CAUSE;
    }
    Rank declared = problems.getOrDefault(name, Rank.MINOR);
    Rank bad = declared == Rank.CAUSE ? declared : Rank.HARM;
    return keysOf(name).stream()
        .filter(it -> it.isEnum() && STATE.matcher(it.name()).find())
        .filter(it -> fields.get(it.name()) != null)
        .map(
            it ->
                fields.text(it.name()).equals(it.usual())
                    ? Rank.MINOR
                    : problems.getOrDefault(
                        it.name() + "=" + fields.text(it.name()),
                        problems.getOrDefault(it.name(), bad)))
        .max(Rank::compareTo)
        .orElse(declared);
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

  /** For example {@code (follower n2)}; "" if the span has no subject. */
  String subjectOf(String name, SpanFields fields) {
    StringJoiner subject = new StringJoiner(", ", "(", ")").setEmptyValue("");
    for (Key key : keysOf(name)) {
      AttributeValue value = key.isSubject() ? fields.get(key.name()) : null;
      if (value != null && !value.text().isEmpty()) {
        subject.add(
            key.label().substring(key.label().lastIndexOf(' ') + 1)
                + " "
                + UUID.matcher(value.text()).replaceAll("$1"));
      }
    }
    return subject.toString();
  }

  /** The consumer group, client, table or the like that a span is about; "" for a node. */
  String topicOf(String name, SpanFields fields) {
    return keysOf(name).stream()
        .filter(
            it ->
                it.isSubject()
                    && !it.name().matches(".*\\.(peer|follower|broker|next_hop|group)\\.id"))
        .map(it -> fields.text(it.name()))
        .findFirst()
        .orElse("");
  }

  /** The attributes of typed spans or events: the outcome first, and without their subject. */
  String describe(String name, List<SpanFields> all) {
    List<String> parts = new ArrayList<>();
    List<Key> keys = new ArrayList<>(events.getOrDefault(name, keysOf(name)));
    keys.sort(Comparator.comparing(it -> !STATE.matcher(it.name()).find()));
    for (Key key : keys) {
      List<AttributeValue> values =
          all.stream()
              .map(it -> it.get(key.name()))
              .filter(it -> it != null && !it.text().isEmpty())
              .filter(it -> key.isNumber() || !OPAQUE.matcher(it.text()).matches())
              .distinct()
              .toList();
      if (values.isEmpty() || (key.isSubject() && isTyped(name))) {
        continue;
      }
      if (key.isNumber() && !key.type().endsWith("[]")) {
        DoubleSummaryStatistics range =
            values.stream().mapToDouble(Declarations::numberOf).summaryStatistics();
        String lowest = values.size() > 1 ? key.amount(range.getMin()) + " to " : "";
        parts.add(key.label() + " " + lowest + key.amount(range.getMax()));
      } else {
        String shown =
            values.stream()
                .map(it -> key.isEnum() ? Words.of(it.text()) : Words.value(it))
                .sorted()
                .limit(2)
                .collect(Collectors.joining(" or "));
        parts.add(key.label() + " " + shown + (values.size() > 2 ? " or …" : ""));
      }
    }
    return CodeNames.line(String.join(", ", parts), 320);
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
