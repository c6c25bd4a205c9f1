package io.meshspan.backend.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.TraceId;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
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
    Report report = finding.report();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("id", finding.id()).put("kind", report.kind());
    report.subjects().forEach(json.putArray("subjects")::add);
    json.put("since", time(report.since())).putNull("until");
    finding.until().ifPresent(until -> json.put("until", time(until)));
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
    return json;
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
    String confidence = json.required("confidence").asText();
    return new Finding(
        json.required("id").asLong(),
        new Report(
            json.required("kind").asText(),
            json.required("subjects").valueStream().map(JsonNode::asText).toList(),
            nanos(json.required("since")),
            Confidence.valueOf(confidence.toUpperCase(Locale.ROOT).replace(' ', '_')),
            json.required("sentence").asText(),
            json.path("traces").valueStream().map(FindingJson::trace).toList()),
        nanos(json.required("foundAt")),
        json.hasNonNull("until") ? OptionalLong.of(nanos(json.get("until"))) : OptionalLong.empty(),
        json.required("incident").asLong(),
        json.hasNonNull("cause")
            ? OptionalLong.of(json.get("cause").asLong())
            : OptionalLong.empty(),
        json.path("changes").valueStream().map(FindingJson::change).toList());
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
