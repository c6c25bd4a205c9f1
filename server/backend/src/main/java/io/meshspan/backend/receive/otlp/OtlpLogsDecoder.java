package io.meshspan.backend.receive.otlp;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.JsonInput;
import io.meshspan.backend.receive.ingest.JsonObject;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.logs.LogBatch;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Decodes OTLP logs. JSON is streamed into protobuf, so that both have the same result. */
public record OtlpLogsDecoder(OtlpDecoder envelope, Clock clock) implements SignalDecoder {
  /** An invalid value is kept as text, which suits a log. */
  private static final OtlpJsonValues VALUES = new OtlpJsonValues(warning -> {});

  @Override
  public String rejectedField() {
    return "rejectedLogRecords";
  }

  @Override
  public DecodedBatch decode(byte[] protobuf) throws RejectedMessageException {
    return decode(protobuf, new LogBatch(clock.instant(), envelope.limits));
  }

  private DecodedBatch decode(byte[] protobuf, LogBatch batch) throws RejectedMessageException {
    try {
      envelope.readLogs(protobuf, batch);
      return batch.finish();
    } catch (IOException e) {
      throw RejectedMessageException.malformed(
          "the message is not an ExportLogsServiceRequest: " + e.getMessage());
    }
  }

  @Override
  public DecodedBatch decodeJson(byte[] json) throws RejectedMessageException {
    LogBatch batch = new LogBatch(clock.instant(), envelope.limits);
    List<ByteString> parts = new ArrayList<>();
    JsonInput.readBody(
        json,
        "log records",
        in -> {
          do {
            parts.add(transcode(in, "", batch));
          } while (in.parser().nextToken() != null);
        });
    byte[] protobuf = ByteString.copyFrom(parts).toByteArray();
    parts.clear();
    return decode(protobuf, batch);
  }

  /** Converts the current object, an element of the list with this name. */
  private static ByteString transcode(JsonInput in, String list, LogBatch batch)
      throws IOException {
    JsonParser parser = in.parser();
    expect(in, JsonToken.START_OBJECT, "an object");
    ByteString.Output bytes = ByteString.newOutput();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, 0);
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String field = JsonObject.camelCase(parser.currentName());
      if (parser.nextToken() == JsonToken.VALUE_NULL) {
        continue;
      }
      try {
        switch (list + "." + field) {
          case ".resourceLogs", "resourceLogs.scopeLogs" -> {
            expect(in, JsonToken.START_ARRAY, "a list");
            int number =
                list.isEmpty()
                    ? ExportLogsServiceRequest.RESOURCE_LOGS_FIELD_NUMBER
                    : ResourceLogs.SCOPE_LOGS_FIELD_NUMBER;
            while (parser.nextToken() != JsonToken.END_ARRAY) {
              out.writeBytes(number, transcode(in, field, batch));
            }
          }
          case "resourceLogs.resource" ->
              out.writeMessage(
                  ResourceLogs.RESOURCE_FIELD_NUMBER,
                  Resource.newBuilder()
                      .addAllAttributes(
                          VALUES.attributes(JsonObject.named(field, in.boundedTree())))
                      .build());
          case "scopeLogs.scope" ->
              out.writeMessage(
                  ScopeLogs.SCOPE_FIELD_NUMBER,
                  InstrumentationScope.newBuilder()
                      .setName(JsonObject.named(field, in.boundedTree()).scalar("name"))
                      .build());
          case "scopeLogs.logRecords" -> records(in, out, batch);
          case ".resourceSpans" -> throw new IOException("it has spans; post them to /v1/traces");
          default -> parser.skipChildren();
        }
      } catch (RejectedMessageException | RejectedSpanException e) {
        throw new IOException(in.place() + ": " + e.getMessage(), e);
      }
    }
    out.flush();
    return bytes.toByteString();
  }

  private static void expect(JsonInput in, JsonToken token, String name) throws IOException {
    if (!in.parser().hasToken(token)) {
      throw new IOException(in.place() + ": expected " + name);
    }
  }

  private static void records(JsonInput in, CodedOutputStream out, LogBatch batch)
      throws IOException {
    expect(in, JsonToken.START_ARRAY, "a list");
    while (in.parser().nextToken() != JsonToken.END_ARRAY) {
      JsonInput.Place place = in.place();
      try {
        out.writeMessage(
            ScopeLogs.LOG_RECORDS_FIELD_NUMBER,
            record(JsonObject.named("logRecord", in.boundedTree()).withCamelCase()));
      } catch (RejectedMessageException e) {
        batch.rejectMalformed(place + ": " + e.getMessage());
      } catch (RejectedSpanException e) {
        batch.reject(RejectReason.LOG_LIMIT);
      }
    }
  }

  private static LogRecord record(JsonObject from) throws RejectedMessageException {
    String severity = from.scalar("severityNumber");
    boolean isByName = severity.startsWith("SEVERITY_NUMBER_");
    return LogRecord.newBuilder()
        .setTimeUnixNano(from.fixed64("timeUnixNano"))
        .setObservedTimeUnixNano(from.fixed64("observedTimeUnixNano"))
        .setSeverityNumberValue(isByName ? 0 : from.uint32("severityNumber"))
        .setSeverityText(
            isByName && !severity.endsWith("UNSPECIFIED")
                ? severity.replaceAll("SEVERITY_NUMBER_|\\d", "")
                : from.scalar("severityText"))
        .setBody(VALUES.value(from.field("body")))
        .addAllAttributes(VALUES.attributes(from))
        .setEventName(from.scalar("eventName"))
        .setFlags(from.uint32("flags"))
        .setTraceId(OtlpJsonDecoder.validId(from, "traceId", OtlpJsonDecoder.TRACE_ID_BYTES))
        .setSpanId(OtlpJsonDecoder.validId(from, "spanId", OtlpJsonDecoder.SPAN_ID_BYTES))
        .build();
  }
}
