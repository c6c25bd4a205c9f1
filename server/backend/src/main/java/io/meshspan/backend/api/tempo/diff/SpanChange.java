package io.meshspan.backend.api.tempo.diff;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A difference between two matched spans. A missing value is null. */
record SpanChange(String op, Target target, Object before, Object after) {
  private static final double DURATION_TOLERANCE = 0.2;
  private static final double DURATION_TOLERANCE_NANOS = 1e6;
  private static final double MAGNITUDE_TOLERANCE = 0.05;

  /** Sizes, token counts and times of OpenTelemetry's conventions, which vary between runs. */
  private static final Pattern MAGNITUDES =
      Pattern.compile(
          String.join(
              "|",
              "http\\.(request|response)((\\.body)?\\.size|_content_length(_uncompressed)?)",
              "messaging\\.message\\.(body|envelope)\\.size",
              "(rpc\\.)?message\\.(un)?compressed_size",
              "gen_ai\\.usage\\.(prompt|completion|(reasoning\\.)?output)_tokens",
              "gen_ai\\.usage\\.(cache_(creation|read)\\.)?input_tokens",
              "gen_ai\\.response\\.time_to_first_chunk",
              "file\\.size",
              "app\\.jank\\.period"));

  @JsonInclude(NON_EMPTY)
  record Target(String type, String name, String scope, String key) {}

  static List<SpanChange> between(SpanNode base, SpanNode compare) {
    List<SpanChange> changes = new ArrayList<>();
    if (base.hasDuration() != compare.hasDuration()
        || !isClose(
            base.span.durationNanos(),
            compare.span.durationNanos(),
            DURATION_TOLERANCE,
            DURATION_TOLERANCE_NANOS)) {
      changes.add(ofField("duration_nanos", duration(base), duration(compare)));
    }
    if (!base.status().equals(compare.status())) {
      changes.add(ofField("status", base.status(), compare.status()));
    }
    Map<String, Object> before = json(base.span.attributes());
    Map<String, Object> after = json(compare.span.attributes());
    Set<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    for (String key : keys) {
      String op = !before.containsKey(key) ? "add" : after.containsKey(key) ? "modify" : "remove";
      if (!op.equals("modify") || !isUnchanged(key, before.get(key), after.get(key))) {
        changes.add(
            new SpanChange(
                op, new Target("attribute", "", "span", key), before.get(key), after.get(key)));
      }
    }
    return changes;
  }

  private static SpanChange ofField(String name, Object before, Object after) {
    return new SpanChange("modify", new Target("field", name, "", ""), before, after);
  }

  private static Long duration(SpanNode node) {
    return node.hasDuration() ? node.span.durationNanos() : null;
  }

  private static boolean isUnchanged(String key, Object before, Object after) {
    return Objects.equals(before, after)
        || (before instanceof Number a
            && after instanceof Number b
            && MAGNITUDES.matcher(key).matches()
            && isClose(a, b, MAGNITUDE_TOLERANCE, 0));
  }

  private static boolean isClose(Number a, Number b, double relative, double absolute) {
    double larger = Math.max(Math.abs(a.doubleValue()), Math.abs(b.doubleValue()));
    return Math.abs(a.doubleValue() - b.doubleValue()) <= absolute + relative * larger;
  }

  private static Map<String, Object> json(List<Attribute> attributes) {
    Map<String, Object> values = new TreeMap<>();
    attributes.forEach(each -> values.put(each.key(), json(each.value())));
    return values;
  }

  private static Object json(AttributeValue value) {
    if (value instanceof AttributeValue.LongValue longValue) {
      return longValue.value();
    } else if (value instanceof AttributeValue.DoubleValue doubleValue) {
      return json(doubleValue.value());
    } else if (value instanceof AttributeValue.BoolValue bool) {
      return bool.value();
    } else if (value instanceof AttributeValue.ArrayValue list) {
      return list.values().stream().map(SpanChange::json).toList();
    } else if (value instanceof AttributeValue.MapValue mapValue) {
      return json(mapValue.entries());
    }
    return value instanceof AttributeValue.EmptyValue ? null : value.text();
  }

  private static Object json(double number) {
    if (!Double.isFinite(number)) {
      return Double.isNaN(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf";
    }
    if (number == Math.rint(number) && Math.abs(number) < 0x1p63) {
      return (long) number; // 200.0 equals 200
    }
    return number;
  }
}
