package io.meshspan.backend.receive.otlp;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.meshspan.backend.receive.ingest.JsonObject;
import io.meshspan.backend.receive.ingest.JsonScalars;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.json.OtlpObjects;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decodes the objects of OTLP/JSON by way of protobuf, so that both encodings result in the same
 * spans. Unknown fields are ignored.
 *
 * <p>Source: OTLP specification, "JSON Protobuf Encoding".
 */
final class OtlpJsonDecoder implements OtlpObjects {
  static final int TRACE_ID_BYTES = 16;
  static final int SPAN_ID_BYTES = 8;
  private static final Resource NO_RESOURCE = new Resource(List.of());

  // Indexed by their numbers.
  private static final List<String> KINDS =
      List.of("UNSPECIFIED", "INTERNAL", "SERVER", "CLIENT", "PRODUCER", "CONSUMER");
  private static final List<String> STATUS_CODES = List.of("UNSET", "OK", "ERROR");

  private final OtlpInternTables tables;
  private final int maxSpanBytes;
  private final Consumer<String> warnings;
  private final OtlpJsonValues values;

  OtlpJsonDecoder(OtlpInternTables tables, int maxSpanBytes, Consumer<String> warnings) {
    this.tables = tables;
    this.maxSpanBytes = maxSpanBytes;
    this.warnings = warnings;
    this.values = new OtlpJsonValues(warnings);
  }

  @Override
  public Resource resource(JsonNode json) throws RejectedMessageException, RejectedSpanException {
    return decode(
        io.opentelemetry.proto.resource.v1.Resource.newBuilder()
            .addAllAttributes(values.attributes(JsonObject.named("resource", json)))
            .build(),
        (in, attributes) ->
            tables.resources.get(
                in.bytes(), 0, in.remaining(), new OtlpResourceReader(in, attributes)::resource));
  }

  @Override
  public Scope scope(JsonNode json) throws RejectedMessageException, RejectedSpanException {
    JsonObject from = JsonObject.named("scope", json);
    return decode(
        InstrumentationScope.newBuilder()
            .setName(from.scalar("name"))
            .setVersion(from.scalar("version"))
            .addAllAttributes(values.attributes(from))
            .build(),
        (in, attributes) ->
            tables.scopes.get(
                in.bytes(), 0, in.remaining(), new OtlpResourceReader(in, attributes)::scope));
  }

  @Override
  public io.meshspan.store.model.Span span(JsonNode json)
      throws RejectedMessageException, RejectedSpanException {
    Span message = message(JsonObject.named("span", json).withCamelCase());
    if (message.getSerializedSize() > maxSpanBytes) {
      throw new RejectedSpanException(RejectReason.TOO_LARGE);
    }
    return decode(
        message,
        (in, attributes) -> {
          OtlpSpanReader reader = new OtlpSpanReader(in, attributes);
          reader.read();
          return Optional.of(reader.span(Scope.UNKNOWN, NO_RESOURCE));
        });
  }

  /** Reads a message; empty if it is nested too deeply. */
  private interface MessageReader<T> {
    Optional<T> read(ProtobufWireReader in, OtlpAttributeReader attributes)
        throws IOException, RejectedSpanException;
  }

  private <T> T decode(MessageLite message, MessageReader<T> reader) throws RejectedSpanException {
    ProtobufWireReader in = new ProtobufWireReader(message.toByteArray());
    try {
      return reader
          .read(in, new OtlpAttributeReader(in, tables))
          .orElseThrow(() -> new RejectedSpanException(RejectReason.TOO_DEEP));
    } catch (IOException e) {
      // The message is well-formed, so it has exceeded a limit of the reader.
      throw new RejectedSpanException(RejectReason.TOO_LARGE);
    }
  }

  private Span message(JsonObject from) throws RejectedMessageException, RejectedSpanException {
    JsonObject status = from.object("status");
    Span.Builder to =
        Span.newBuilder()
            .setTraceId(idOfSpan(from.field("traceId"), TRACE_ID_BYTES, RejectReason.TRACE_ID))
            .setSpanId(idOfSpan(from.field("spanId"), SPAN_ID_BYTES, RejectReason.SPAN_ID))
            .setParentSpanId(
                idOfSpan(from.field("parentSpanId"), SPAN_ID_BYTES, RejectReason.PARENT_ID))
            .setTraceState(from.text("traceState"))
            .setFlags(from.uint32("flags"))
            .setName(from.scalar("name"))
            .setKindValue(enumeration(from, "kind", "SPAN_KIND_", KINDS))
            .setStartTimeUnixNano(from.fixed64("startTimeUnixNano"))
            .setEndTimeUnixNano(from.fixed64("endTimeUnixNano"))
            .addAllAttributes(values.attributes(from))
            .setDroppedAttributesCount(from.uint32("droppedAttributesCount"))
            .setDroppedEventsCount(from.uint32("droppedEventsCount"))
            .setDroppedLinksCount(from.uint32("droppedLinksCount"))
            .setStatus(
                Status.newBuilder()
                    .setMessage(status.scalar("message"))
                    .setCodeValue(enumeration(status, "code", "STATUS_CODE_", STATUS_CODES)));
    for (JsonObject each : from.objects("events")) {
      to.addEvents(event(each.withCamelCase()));
    }
    for (JsonObject each : from.objects("links")) {
      to.addLinks(link(each.withCamelCase()));
    }
    return to.build();
  }

  private Span.Event event(JsonObject from) throws RejectedMessageException {
    return Span.Event.newBuilder()
        .setTimeUnixNano(from.fixed64("timeUnixNano"))
        .setName(from.scalar("name"))
        .addAllAttributes(values.attributes(from))
        .setDroppedAttributesCount(from.uint32("droppedAttributesCount"))
        .build();
  }

  // A link without valid ids counts as dropped.
  private Span.Link link(JsonObject from) throws RejectedMessageException {
    return Span.Link.newBuilder()
        .setTraceId(id(from.field("traceId"), TRACE_ID_BYTES).orElse(ByteString.EMPTY))
        .setSpanId(id(from.field("spanId"), SPAN_ID_BYTES).orElse(ByteString.EMPTY))
        .setTraceState(from.text("traceState"))
        .addAllAttributes(values.attributes(from))
        .setDroppedAttributesCount(from.uint32("droppedAttributesCount"))
        .build();
  }

  private static ByteString idOfSpan(JsonNode value, int bytes, RejectReason ifInvalid)
      throws RejectedSpanException {
    return id(value, bytes).orElseThrow(() -> new RejectedSpanException(ifInvalid));
  }

  static ByteString validId(JsonObject from, String field, int bytes)
      throws RejectedMessageException {
    return id(from.field(field), bytes)
        .orElseThrow(() -> from.fieldError(field, 2 * bytes + " hex digits"));
  }

  /** An id in hex, or in base64 as Tempo and protobuf's own printers write it. */
  private static Optional<ByteString> id(JsonNode value, int bytes) {
    String text = JsonScalars.text(value).strip();
    if (text.chars().allMatch(HexFormat::isHexDigit)) {
      return text.length() % 2 == 0 ? Optional.of(ByteString.fromHex(text)) : Optional.empty();
    }
    return JsonScalars.base64(value).filter(id -> id.length == bytes).map(ByteString::copyFrom);
  }

  /** The number of an enum value, which may be given by name. */
  private int enumeration(JsonObject from, String field, String prefix, List<String> names) {
    if (!from.has(field)) {
      return 0;
    }
    JsonNode value = from.field(field);
    long number =
        JsonScalars.int64(value)
            .orElseGet(
                () ->
                    (long)
                        names.indexOf(value.asText().toUpperCase(Locale.ROOT).replace(prefix, "")));
    if (number < 0 || number >= names.size()) {
      warnings.accept(
          "\"" + field + "\" is unknown and was left unset; use 0 to " + (names.size() - 1));
      return 0;
    }
    return (int) number;
  }
}
