package io.meshspan.backend.receive.zipkin;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.JsonInput;
import io.meshspan.backend.receive.ingest.JsonObject;
import io.meshspan.backend.receive.ingest.JsonScalars;
import io.meshspan.backend.receive.ingest.MalformedJsonException;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.zipkin.ZipkinSpan.Annotation;
import io.meshspan.backend.receive.zipkin.ZipkinSpan.Endpoint;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanFragment.Shared;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decodes a list of Zipkin spans in JSON. Unknown fields are ignored, and an invalid field rejects
 * only its span.
 *
 * <p>Source: Zipkin's OpenAPI documents {@code zipkin2-api.yaml} and {@code zipkin-api.yaml},
 * {@code ListOfSpans}.
 */
public final class ZipkinJsonDecoder {
  private static final List<String> V2_FIELDS =
      List.of("localEndpoint", "remoteEndpoint", "tags", "kind");

  private final ReceiveLimits limits;

  public ZipkinJsonDecoder(ReceiveLimits limits) {
    this.limits = limits;
  }

  /** Decodes version 2. */
  public DecodedBatch parse(byte[] body) throws RejectedMessageException {
    return read(body, 2);
  }

  /** Decodes version 1. */
  public DecodedBatch parseV1(byte[] body) throws RejectedMessageException {
    return read(body, 1);
  }

  private DecodedBatch read(byte[] body, int version) throws RejectedMessageException {
    DecodedBatch batch = new DecodedBatch(limits);
    JsonInput.readBody(
        body,
        in -> {
          if (!in.parser().isExpectedStartArrayToken()) {
            throw new MalformedJsonException(
                in.place(), "expected a list of Zipkin spans; put the spans in [ ]");
          }
          while (in.parser().nextToken() != JsonToken.END_ARRAY) {
            if (!in.parser().hasToken(JsonToken.VALUE_NULL)) {
              addSpan(in, version, batch);
            }
          }
          if (in.parser().nextToken() != null) {
            throw new MalformedJsonException(in.place(), "found a second document; send only one");
          }
        });
    return batch;
  }

  private void addSpan(JsonInput in, int version, DecodedBatch batch) throws IOException {
    JsonInput.Place place = in.place();
    String service = "";
    try {
      JsonNode json = in.boundedTree();
      service = json.path("localEndpoint").path("serviceName").asText("");
      int found = versionOf(json).orElse(version);
      if (found != version) {
        throw new MalformedJsonException(
            place,
            "expected Zipkin v%s, found v%s; post it to /api/v%s/spans"
                .formatted(version, found, found));
      }
      decode(json, version, limits.spanBytes()).forEach(batch::add);
    } catch (RejectedSpanException e) {
      batch.reject(e.reason(), place::toString);
      batch.attribute(e.reason(), 1, service);
    } catch (RejectedMessageException e) {
      batch.reject(RejectReason.MALFORMED, () -> place + ": " + e.getMessage() + "; correct it");
      batch.attribute(RejectReason.MALFORMED, 1, service);
    }
  }

  /** Decodes one span of either version. In version 1, it may describe both sides of a call. */
  public static List<Span> spans(JsonNode json, int maxSpanBytes)
      throws RejectedMessageException, RejectedSpanException {
    return decode(json, versionOf(json).orElse(2), maxSpanBytes);
  }

  private static List<Span> decode(JsonNode json, int version, int maxSpanBytes)
      throws RejectedMessageException, RejectedSpanException {
    JsonObject from = JsonObject.named("span", json);
    return version == 1
        ? v1Span(from).toSpans(maxSpanBytes)
        : List.of(v2Span(from).toSpan(maxSpanBytes));
  }

  /** Empty if the fields fit both versions. */
  private static Optional<Integer> versionOf(JsonNode span) {
    boolean isV1 =
        span.hasNonNull("binaryAnnotations")
            || span.path("annotations").findValue("endpoint") != null;
    boolean isV2 = V2_FIELDS.stream().anyMatch(span::hasNonNull);
    return isV1 == isV2 ? Optional.empty() : Optional.of(isV1 ? 1 : 2);
  }

  private static ZipkinSpan idsAndName(JsonObject from)
      throws RejectedMessageException, RejectedSpanException {
    return new ZipkinSpan()
        .ids(
            TraceId.ofHex(from.scalar("traceId").strip()),
            SpanId.ofHex(from.scalar("id").strip()),
            parent(from.scalar("parentId").strip()))
        .name(from.scalar("name"));
  }

  private static ZipkinSpan v2Span(JsonObject from)
      throws RejectedMessageException, RejectedSpanException {
    ZipkinSpan span =
        idsAndName(from)
            .kind(kind(from.scalar("kind")))
            .shared(from.bool("shared") ? Shared.YES : Shared.NO)
            .time(micros(from, "timestamp"), micros(from, "duration"))
            .local(endpoint(from.object("localEndpoint")))
            .remote(endpoint(from.object("remoteEndpoint")));
    for (JsonObject each : from.objects("annotations")) {
      annotation(each).ifPresent(span::add);
    }
    // PHP writes an empty map as [].
    if (!from.field("tags").isArray() || !from.field("tags").isEmpty()) {
      from.texts("tags").forEach(span::tag);
    }
    return span;
  }

  private static ZipkinV1Span v1Span(JsonObject from)
      throws RejectedMessageException, RejectedSpanException {
    ZipkinV1Span span = new ZipkinV1Span(idsAndName(from));
    span.time(micros(from, "timestamp"), micros(from, "duration"));
    for (JsonObject each : from.objects("annotations")) {
      Endpoint host = endpoint(each.object("endpoint"));
      annotation(each).ifPresent(annotation -> span.add(annotation, host));
    }
    for (JsonObject each : from.objects("binaryAnnotations")) {
      if (each.has("key") && each.has("value")) {
        span.tag(
            each.scalar("key"),
            JsonScalars.text(each.field("value")),
            endpoint(each.object("endpoint")));
      }
    }
    return span;
  }

  private static Optional<Annotation> annotation(JsonObject from) throws RejectedMessageException {
    return from.has("timestamp") || from.has("value")
        ? Optional.of(
            new Annotation(micros(from, "timestamp"), JsonScalars.text(from.field("value"))))
        : Optional.empty();
  }

  // OpenTelemetry's exporter for JavaScript sends fractions of microseconds.
  private static long micros(JsonObject from, String field) throws RejectedMessageException {
    if (!from.has(field)) {
      return 0;
    }
    JsonNode value = from.field(field);
    return JsonScalars.int64(value)
        .or(() -> JsonScalars.float64(value).filter(Double::isFinite).map(Double::longValue))
        .orElseThrow(() -> from.fieldError(field, "a number of microseconds"));
  }

  private static Optional<SpanId> parent(String text) throws RejectedSpanException {
    Optional<SpanId> parent = SpanId.ofHex(text);
    if (parent.isEmpty() && !text.matches("0{0,16}")) {
      throw new RejectedSpanException(RejectReason.PARENT_ID);
    }
    return parent;
  }

  // An unknown kind does not reject the span.
  private static SpanKind kind(String text) {
    return switch (text.toUpperCase(Locale.ROOT)) {
      case "CLIENT" -> SpanKind.CLIENT;
      case "SERVER" -> SpanKind.SERVER;
      case "PRODUCER" -> SpanKind.PRODUCER;
      case "CONSUMER" -> SpanKind.CONSUMER;
      default -> SpanKind.UNSPECIFIED;
    };
  }

  private static Endpoint endpoint(JsonObject from) throws RejectedMessageException {
    String text = from.scalar(from.scalar("ipv6").isEmpty() ? "ipv4" : "ipv6");
    // An IPv6 address has several spellings; the binary encodings result in this one.
    byte[] ipv6 = text.contains(":") ? NetUtil.createByteArrayFromIpAddressString(text) : null;
    return new Endpoint(
        from.scalar("serviceName"),
        ipv6 == null ? text : Endpoint.addressOf(ipv6),
        from.int64("port"));
  }
}
