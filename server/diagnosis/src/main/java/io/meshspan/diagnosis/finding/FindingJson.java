package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Findings in JSON, for the API and on disk. Times are in RFC 3339. */
public final class FindingJson {
  private FindingJson() {}

  public static ArrayNode write(List<Finding> findings) {
    return JsonNodeFactory.instance
        .arrayNode()
        .addAll(findings.stream().map(FindingJson::write).toList());
  }

  public static ObjectNode write(Finding finding) {
    FindingReport report = finding.report();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("id", finding.id()).put("kind", report.kind());
    report.subjectTexts().forEach(json.putArray("subjects")::add);
    json.put("since", time(report.since())).putNull("until");
    finding.until().ifPresent(until -> json.put("until", time(until)));
    finding.noDataSince().ifPresent(time -> json.put("noDataSince", time(time)));
    json.put("foundAt", time(finding.foundAt()));
    json.put("confidence", report.confidence().text()).put("sentence", report.sentence());
    report.traceIds().forEach(json.putArray("traces")::add);
    json.put("incident", finding.incident()).putNull("cause");
    finding.cause().ifPresent(cause -> json.put("cause", cause));
    ArrayNode changes = json.putArray("changes");
    for (Change each : finding.changes()) {
      changes
          .addObject()
          .put("at", time(each.at()))
          .put("subject", each.subject())
          .put("sentence", each.sentence())
          .put("trace", each.trace().hex());
    }
    json.put("mesh", report.mesh().name()).put("title", report.title());
    json.putArray("about").addAll(report.subjects().stream().map(SubjectJson::write).toList());
    json.putArray("evidence").addAll(report.evidence().stream().map(FindingJson::write).toList());
    report.notes().forEach(each -> json.withArray("notes").add(write(each)));
    for (Criterion each : report.criteria()) {
      json.withArray("criteria")
          .addObject()
          .put("node", each.node())
          .put("name", each.name())
          .put(each.isBaseline() ? "baseline" : "value", each.value());
    }
    if (!finding.state().acceptedBy().isEmpty()) {
      json.put("acceptedBy", finding.state().acceptedBy());
    }
    return finding.isWithdrawn() ? json.put("withdrawn", true) : json;
  }

  public static ObjectNode write(Note note) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("type", note.type().label()).put("sentence", note.sentence());
    note.source().ifPresent(from -> json.put("node", from.node()).put("at", time(from.at())));
    note.advice().ifPresent(it -> json.put("title", it.title()).put("nextStep", it.nextStep()));
    return note.isFailure() ? json.put("failure", true) : json;
  }

  private static ObjectNode write(SpanRef span) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("trace", span.trace().hex())
        .put("spanId", span.spanId().map(SpanId::hex).orElse(""))
        .put("span", span.name())
        .put("node", span.node())
        .put("durationNano", span.durationNanos());
  }

  /** Rounds down to milliseconds. */
  public static String time(long epochNanos) {
    return Instant.ofEpochMilli(epochNanos / 1_000_000).toString();
  }

  /**
   * Reads a finding.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static Finding read(JsonNode json) {
    return new Finding(
        json.required("id").asLong(),
        report(json),
        nanos(json.required("foundAt")),
        FindingState.of(
            optionalTime(json, "until"),
            optionalTime(json, "noDataSince"),
            json.path("acceptedBy").asText(),
            json.path("withdrawn").asBoolean()),
        json.required("incident").asLong(),
        json.hasNonNull("cause")
            ? OptionalLong.of(json.get("cause").asLong())
            : OptionalLong.empty(),
        json.path("changes").valueStream().map(FindingJson::change).toList());
  }

  private static OptionalLong optionalTime(JsonNode json, String field) {
    return json.hasNonNull(field) ? OptionalLong.of(nanos(json.get(field))) : OptionalLong.empty();
  }

  /** Findings that older versions stored have no mesh, title or evidence. */
  private static FindingReport report(JsonNode json) {
    String kind = json.required("kind").asText();
    List<Subject> subjects = SubjectJson.ofFinding(json);
    if (subjects.isEmpty()) {
      throw new IllegalArgumentException("a finding needs a subject");
    }
    String confidence = json.required("confidence").asText();
    return new FindingReport(
        new FindingKey(new MeshId(json.path("mesh").asText(MeshId.DEFAULT.name())), kind, subjects),
        !json.required("subjects").path(0).asText().equals(subjects.get(0).text()),
        json.path("title").asText(kind),
        nanos(json.required("since")),
        Confidence.valueOf(confidence.toUpperCase(Locale.ROOT).replace(' ', '_')),
        json.required("sentence").asText(),
        json.has("evidence")
            ? json.get("evidence").valueStream().map(FindingJson::spanRef).toList()
            : json.path("traces").valueStream().map(id -> SpanRef.of(trace(id))).toList(),
        json.path("notes").valueStream().map(FindingJson::note).toList(),
        json.path("criteria").valueStream().map(FindingJson::criterion).toList());
  }

  private static Criterion criterion(JsonNode json) {
    return new Criterion(
        json.path("node").asText(),
        json.path("name").asText(),
        json.path(json.has("baseline") ? "baseline" : "value").asText(),
        json.has("baseline"));
  }

  private static Note note(JsonNode json) {
    return new Note(
        Note.Type.valueOf(json.required("type").asText().toUpperCase(Locale.ROOT)),
        json.required("sentence").asText(),
        Optional.ofNullable(json.get("at"))
            .map(at -> new Note.Source(json.path("node").asText(), nanos(at))),
        json.path("failure").asBoolean(),
        Optional.ofNullable(json.get("nextStep"))
            .map(next -> new Note.Advice(json.path("title").asText(), next.asText())));
  }

  private static SpanRef spanRef(JsonNode json) {
    return new SpanRef(
        trace(json.required("trace")),
        SpanId.ofHex(json.path("spanId").asText()),
        json.path("span").asText(),
        json.path("node").asText(),
        json.path("durationNano").asLong());
  }

  private static Change change(JsonNode json) {
    return new Change(
        nanos(json.required("at")),
        json.required("subject").asText(),
        json.required("sentence").asText(),
        trace(json.required("trace")));
  }

  private static TraceId trace(JsonNode id) {
    return TraceId.ofHex(id.asText())
        .orElseThrow(() -> new IllegalArgumentException(id + " is not a trace id"));
  }

  /**
   * Reads a time.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static long nanos(JsonNode time) {
    try {
      return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse(time.asText()));
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException(time + " is not a time", e);
    }
  }
}
