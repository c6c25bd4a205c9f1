package io.meshspan.backend.family;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.conventions.yaml.Spelling;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What the registry declares for a span.
 *
 * @param namespace the family's ID and a dot; names outside of it are the sender's own
 * @param attributes those that the span declares
 * @param registered all attributes of the registry
 */
record SpanSchema(
    String namespace,
    List<SpanKind> kinds,
    List<String> required,
    Map<String, AttributeSchema> attributes,
    List<String> events,
    Map<String, AttributeSchema> registered) {

  static Map<String, SpanSchema> allOf(JsonNode registry) {
    Map<String, AttributeSchema> registered = new HashMap<>();
    registry
        .path("attributes")
        .forEachEntry((name, json) -> registered.put(name, AttributeSchema.of(name, json)));
    Map<String, SpanSchema> spans = new HashMap<>();
    registry.path("spans").forEachEntry((name, json) -> spans.put(name, of(json, registered)));
    return spans;
  }

  private static SpanSchema of(JsonNode json, Map<String, AttributeSchema> registered) {
    Map<String, AttributeSchema> attributes = new HashMap<>();
    List<String> required = new ArrayList<>();
    for (JsonNode use : json.path("attributes")) {
      AttributeSchema attribute = registered.get(use.path("name").asText());
      attributes.put(attribute.name(), attribute);
      // Redaction may drop a sensitive attribute.
      if (use.path("level").asText().equals("required") && !attribute.isSensitive()) {
        required.add(attribute.name());
      }
    }
    return new SpanSchema(
        json.path("family").asText() + ".",
        json.path("kinds")
            .valueStream()
            .map(each -> SpanKind.valueOf(each.asText().toUpperCase(Locale.ROOT)))
            .toList(),
        required,
        attributes,
        json.path("events").valueStream().map(JsonNode::asText).toList(),
        registered);
  }

  void check(Span span, Consumer<Violation> violations) {
    for (String name : required) {
      if (Attribute.find(span.attributes(), name) == null
          && !(name.equals(ProcessIdentity.NODE_ID) && span.resource().text(name).isPresent())) {
        violations.accept(
            new Violation(
                Violation.Type.MISSING_ATTRIBUTE,
                name,
                () -> "the required attribute " + name + " is missing"));
      }
    }
    SpanKind kind = span.kind() == SpanKind.UNSPECIFIED ? SpanKind.INTERNAL : span.kind();
    if (!kinds.contains(kind)) {
      violations.accept(
          new Violation(
              Violation.Type.WRONG_KIND,
              "",
              () ->
                  "the span kind is "
                      + kind
                      + ", but must be "
                      + kinds.stream().map(SpanKind::name).collect(Collectors.joining(" or "))));
    }
    boolean hasTypes = span.fragment().isEmpty();
    check(span.attributes(), hasTypes, violations);
    for (Event event : span.events()) {
      if (events.contains(event.name())) {
        check(event.attributes(), hasTypes, violations);
      } else if (event.name().startsWith(namespace)) {
        violations.accept(
            new Violation(
                Violation.Type.UNDECLARED_NAME,
                event.name(),
                () ->
                    "the span declares no event "
                        + event.name()
                        + suggestion(event.name(), events)));
      }
    }
  }

  /** Only the part after the family counts, or any two short names would seem alike. */
  static String suggestion(String wrong, Collection<String> names) {
    String family = wrong.substring(0, wrong.indexOf('.') + 1);
    List<String> own = names.stream().filter(it -> it.startsWith(family)).sorted().toList();
    return Spelling.find(wrong, own)
        .or(() -> Spelling.nearest(wrong, own, Math.max(1, (wrong.length() - family.length()) / 3)))
        .map(name -> "; did you mean " + name + "?")
        .orElse("");
  }

  private void check(List<Attribute> sent, boolean hasTypes, Consumer<Violation> violations) {
    for (Attribute each : sent) {
      AttributeSchema schema = registered.get(each.key());
      if (schema != null) {
        schema.check(each.value(), hasTypes, violations);
      } else if (each.key().startsWith(namespace)) {
        violations.accept(
            new Violation(
                Violation.Type.UNDECLARED_NAME,
                each.key(),
                () ->
                    "the family declares no attribute "
                        + each.key()
                        + suggestion(each.key(), registered.keySet())));
      }
    }
  }
}
