package io.meshspan.backend.receive.jaeger;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.receive.ingest.JsonObject;
import io.meshspan.backend.receive.ingest.JsonScalars;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decodes spans and processes of Jaeger's JSON. {@link JaegerSpan} interprets them, as for Thrift.
 * {@code OtlpDecoder.decodeJson} reads whole documents from bytes.
 *
 * <p>Source: Jaeger's {@code uimodel}, and its {@code dbmodel} for Elasticsearch.
 */
public final class JaegerJsonDecoder {
  private static final Resource NO_RESOURCE = new Resource(List.of());

  private final int maxSpanBytes;
  private final Consumer<String> warnings;

  public JaegerJsonDecoder(int maxSpanBytes, Consumer<String> warnings) {
    this.maxSpanBytes = maxSpanBytes;
    this.warnings = warnings;
  }

  /** Returns true for a span in Jaeger's format, as opposed to OTLP. */
  public static boolean isSpan(JsonNode json) {
    return json.has("spanID") || json.has("traceID") || json.has("operationName");
  }

  public Resource process(JsonNode json) throws RejectedMessageException {
    JsonObject from = JsonObject.named("process", json);
    List<Attribute> attributes = tags(from, "tags");
    String service = from.scalar("serviceName");
    if (!service.isEmpty()) {
      attributes.add(0, Attribute.of("service.name", service));
    }
    return new Resource(attributes);
  }

  /** Returns a span with an empty resource. */
  public Span span(JsonNode json) throws RejectedMessageException, RejectedSpanException {
    JsonObject from = JsonObject.named("span", json);
    JaegerSpan span = new JaegerSpan();
    Optional<TraceId> trace = TraceId.ofHex(from.scalar("traceID").strip());
    span.traceIdHigh = trace.map(TraceId::high).orElse(0L);
    span.traceIdLow = trace.map(TraceId::low).orElse(0L);
    span.spanId = SpanId.ofHex(from.scalar("spanID").strip()).map(SpanId::bits).orElse(0L);
    span.parentId = spanId(from, "parentSpanID", true);
    span.name = from.scalar("operationName");
    span.flags = from.int64("flags");
    span.startMicros = micros(from, "startTime");
    span.durationMicros = micros(from, "duration");
    for (JsonObject each : from.objects("references")) {
      boolean isChildOf = !each.scalar("refType").equalsIgnoreCase("FOLLOWS_FROM");
      long id = spanId(each, "spanID", isChildOf);
      Optional<TraceId> target =
          each.has("traceID") ? TraceId.ofHex(hex(each, "traceID", 32, false)) : trace;
      target.ifPresent(
          to -> span.references.add(new JaegerSpan.Reference(isChildOf, to.high(), to.low(), id)));
    }
    span.tags.addAll(tags(from, "tags"));
    for (JsonObject each : from.objects("logs")) {
      span.logs.add(new JaegerSpan.Log(micros(each, "timestamp"), tags(each, "fields")));
    }
    return span.toSpan(NO_RESOURCE, maxSpanBytes);
  }

  private static long spanId(JsonObject from, String field, boolean isParent)
      throws RejectedMessageException, RejectedSpanException {
    return SpanId.ofHex(hex(from, field, 16, isParent)).map(SpanId::bits).orElse(0L);
  }

  private static String hex(JsonObject from, String field, int maxDigits, boolean isParent)
      throws RejectedMessageException, RejectedSpanException {
    String id = from.scalar(field).strip();
    if (id.length() > maxDigits || !id.chars().allMatch(HexFormat::isHexDigit)) {
      if (isParent) {
        throw new RejectedSpanException(RejectReason.PARENT_ID);
      }
      throw from.fieldError(field, "an id of up to " + maxDigits + " hex digits");
    }
    return id;
  }

  // Jaeger's times are unsigned, so a negative duration is a number near 2^64.
  private static long micros(JsonObject from, String field) throws RejectedMessageException {
    if (!from.has(field)) {
      return 0;
    }
    JsonNode value = from.field(field);
    return JsonScalars.uint64(value)
        .or(() -> JsonScalars.float64(value).filter(Double::isFinite).map(Double::longValue))
        .orElseThrow(() -> from.fieldError(field, "a number of microseconds"));
  }

  private List<Attribute> tags(JsonObject from, String field) throws RejectedMessageException {
    List<Attribute> tags = new ArrayList<>();
    for (JsonNode tag : from.list(field)) {
      if (tag.hasNonNull("key")) {
        tags.add(new Attribute(JsonScalars.text(tag.get("key")), value(tag)));
      } else {
        warnings.accept("a tag has no \"key\" and was left out");
      }
    }
    return tags;
  }

  private AttributeValue value(JsonNode tag) {
    if (!tag.hasNonNull("value")) {
      return new AttributeValue.EmptyValue();
    }
    JsonNode value = tag.get("value");
    String type =
        tag.hasNonNull("type") ? tag.get("type").asText().toLowerCase(Locale.ROOT) : typeOf(value);
    Optional<AttributeValue> typed =
        switch (type) {
          case "bool" -> JsonScalars.bool(value).map(AttributeValue.BoolValue::new);
          case "int64" -> JsonScalars.int64(value).map(AttributeValue.LongValue::new);
          case "float64" -> JsonScalars.float64(value).map(AttributeValue.DoubleValue::new);
          case "binary" -> JsonScalars.base64(value).map(AttributeValue.BytesValue::of);
          default -> Optional.of(new AttributeValue.StringValue(JsonScalars.text(value)));
        };
    if (typed.isEmpty()) {
      warnings.accept("a tag's value is not a valid " + type + " and was kept as text");
    }
    return typed.orElseGet(() -> new AttributeValue.StringValue(JsonScalars.text(value)));
  }

  private static String typeOf(JsonNode value) {
    if (value.isNumber()) {
      return value.isLong() ? "int64" : "float64";
    }
    return value.isBoolean() ? "bool" : "string";
  }
}
