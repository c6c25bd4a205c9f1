package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A span or one of its events, as a declaration reads it.
 *
 * @param at when it arrived, by the backend's clock
 */
record SpanReport(Evidence evidence, Span span, List<Attribute> ofEvent, Node node, long at) {
  static final int MAX_TEXT = 200;

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /** The span, or those of its events that the evidence names. */
  static List<SpanReport> allIn(Evidence evidence, Span span, Node node, long now) {
    return evidence.event().isEmpty()
        ? List.of(new SpanReport(evidence, span, List.of(), node, now))
        : span.events().stream()
            .filter(each -> each.name().equals(evidence.event()))
            .map(each -> new SpanReport(evidence, span, each.attributes(), node, now))
            .toList();
  }

  /** Looks in the event, the span and its resource, in this order. Returns null if all lack it. */
  AttributeValue get(String key) {
    AttributeValue value = Attribute.find(ofEvent, key);
    value = value != null ? value : Attribute.find(span.attributes(), key);
    return value != null
        ? value
        : switch (key) {
          case "duration" -> new AttributeValue.DoubleValue(span.durationNanos() / 1e9);
          case "status" ->
              new AttributeValue.StringValue(span.status().code().name().toLowerCase(Locale.ROOT));
          default -> Attribute.find(span.resource().attributes(), key);
        };
  }

  /** The first of these attributes that has a value, or null. */
  AttributeValue firstOf(List<String> keys) {
    return keys.stream()
        .map(this::get)
        .filter(each -> each != null && !each.text().isEmpty())
        .findFirst()
        .orElse(null);
  }

  /** The attribute that says how bad the fault is; an empty text if the span lacks it. */
  AttributeValue measure() {
    AttributeValue value = firstOf(evidence.measure());
    return value == null ? new AttributeValue.StringValue("") : value;
  }

  /** How bad the fault is; 0 if the span does not say. */
  double severity() {
    double value = Attributes.number(firstOf(evidence.measure()));
    return Double.isNaN(value)
        ? 0
        : evidence.condition().comparison().equals("below") ? -value : value;
  }

  /** Returns "" for null. Spans need not come from the agent, which has cleaned the names. */
  static String text(AttributeValue value) {
    return value == null
        ? ""
        : UNPRINTABLE.matcher(Texts.shortened(value.text(), MAX_TEXT)).replaceAll("?");
  }
}
