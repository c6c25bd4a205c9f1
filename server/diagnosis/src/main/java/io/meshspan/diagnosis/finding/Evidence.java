package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/** The registry's declaration of the spans that indicate a kind of finding. Absent texts are "". */
public record Evidence(
    String span,
    Optional<SpanKind> spanKind,
    String attribute,
    String is,
    OptionalDouble above,
    String event,
    String slow,
    String about) {
  static Evidence of(JsonNode json) {
    return new Evidence(
        json.path("span").asText(),
        Optional.ofNullable(json.get("spanKind"))
            .map(kind -> SpanKind.valueOf(kind.asText().toUpperCase(Locale.ROOT))),
        json.path("attribute").asText(),
        json.path("is").asText(),
        json.has("above")
            ? OptionalDouble.of(json.get("above").asDouble())
            : OptionalDouble.empty(),
        json.path("event").asText(),
        json.path("slow").asText(),
        json.path("about").asText());
  }

  public boolean hasKindOf(Span candidate) {
    return spanKind.isEmpty() || spanKind.get() == candidate.kind();
  }
}
