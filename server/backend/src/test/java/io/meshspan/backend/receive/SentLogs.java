package io.meshspan.backend.receive;

import static io.meshspan.backend.SentSpans.entry;
import static io.meshspan.backend.SentSpans.text;

import io.meshspan.backend.SentSpans;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Instant;
import java.util.List;

/** A span of ten minutes ago, and OTLP log records within it. */
final class SentLogs {
  static final int DEBUG = 5;
  static final int INFO = 9;
  static final int WARN = 13;
  static final int ERROR = 17;

  final long second = Instant.now().getEpochSecond() - 600;
  final long start = second * 1_000_000_000L;

  Span.Builder span() {
    return SentSpans.span(1, "order").setStartTimeUnixNano(start).setEndTimeUnixNano(start + 9_000);
  }

  LogRecord.Builder log(int severity, String body) {
    return LogRecord.newBuilder()
        .setTraceId(span().getTraceId())
        .setSpanId(span().getSpanId())
        .setFlags(1)
        .setTimeUnixNano(start + 1_000)
        .setSeverityNumberValue(severity)
        .setBody(text(body));
  }

  LogRecord.Builder exception(int severity, String body) {
    return log(severity, body)
        .addAttributes(entry("exception.type", text("PSQLException")))
        .addAttributes(entry("exception.message", text("too many clients")));
  }

  static ExportLogsServiceRequest request(String service, List<LogRecord.Builder> records) {
    var request = ExportLogsServiceRequest.newBuilder();
    var logs = request.addResourceLogsBuilder();
    logs.getResourceBuilder()
        .addAttributes(entry("service.name", text(service)))
        .addAttributes(entry("telemetry.sdk.name", text("opentelemetry")));
    records.forEach(logs.addScopeLogsBuilder()::addLogRecords);
    return request.build();
  }

  static String json() {
    return """
        {"resourceLogs": [{"scopeLogs": [{"logRecords": [
          {"traceId": "%s", "severityText": "warning", "body": {"stringValue": "From a file"}},
          {"traceId": "no id", "severityNumber": "SEVERITY_NUMBER_ERROR"}], "scope": {"name": "tail"}}],
          "resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "shop"}}]}}]}
        """
        .formatted(SentSpans.TRACE);
  }
}
