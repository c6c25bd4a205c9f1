package io.meshspan.sdk.tail;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rule that keeps traces with certain spans, by name or prefix, and optionally by an attribute
 * value.
 *
 * @param pattern the name or its prefix
 * @param isExact whether it is the complete name
 * @param attribute the required attribute value
 */
record KeepRule(String pattern, boolean isExact, Optional<Value> attribute) {
  private static final Pattern FORM =
      Pattern.compile(
          "([^\\[\\]*=]+)(\\*?)"
              + "(?:\\[([^\\[\\]=>]+)(?:=([^\\[\\]]*)|>(-?\\d+(?:\\.\\d+)?))?])?");

  /**
   * An attribute value of any type, as a string; a lower bound for a number; or, if the text is
   * null, any value.
   */
  record Value(String key, String text, OptionalDouble above) {
    Value(String key, String text) {
      this(key, text, OptionalDouble.empty());
    }

    boolean accepts(Object value) {
      return above.isPresent()
          ? value instanceof Number number && number.doubleValue() > above.getAsDouble()
          : text == null || value.toString().equals(text);
    }
  }

  /**
   * Parses a rule: {@code raft.leader_election}, {@code contract.*}, {@code
   * dao.quorum_check[dao.quorum.reached=false]}, {@code ebpf.buffer_read[ebpf.events.lost>0]},
   * {@code raft.commit[raft.state.hash]}.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static KeepRule parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "\""
              + text
              + "\" is invalid; use errors, slow, a span name such as raft.leader_election, a"
              + " prefix such as contract.*, or either with an attribute value, such as"
              + " dao.quorum_check[dao.quorum.reached=false]");
    }
    return new KeepRule(
        matcher.group(1),
        matcher.group(2).isEmpty(),
        Optional.ofNullable(matcher.group(3))
            .map(key -> value(key, matcher.group(4), matcher.group(5))));
  }

  private static Value value(String key, String text, String above) {
    return above == null
        ? new Value(key, text)
        : new Value(key, "", OptionalDouble.of(Double.parseDouble(above)));
  }

  boolean matches(SpanData span) {
    boolean isNamed = isExact ? span.getName().equals(pattern) : span.getName().startsWith(pattern);
    return isNamed && attribute.map(value -> has(span, value)).orElse(true);
  }

  private static boolean has(SpanData span, Value value) {
    for (Map.Entry<AttributeKey<?>, Object> each : span.getAttributes().asMap().entrySet()) {
      if (each.getKey().getKey().equals(value.key())) {
        return value.accepts(each.getValue());
      }
    }
    return false;
  }
}
