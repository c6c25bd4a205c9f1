package io.meshspan.backend.api.tempo;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.CodedOutputStream;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.MediaType;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.otlp.OtlpBytes;
import io.meshspan.backend.api.otlp.OtlpTraces;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.proto.tempo.PartialStatus;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A trace by its id, as JSON or protobuf. */
final class TraceEndpoints {
  private static final MediaType PROTOBUF = MediaType.create("application", "protobuf");
  private static final String FILTERED = "Only the spans that the query selects are returned";

  private final QueryService queries;

  TraceEndpoints(QueryService queries) {
    this.queries = queries;
  }

  ResponseBody traceV1(ApiRequest request) {
    if (SpanSelection.of(request.parameters()).isPresent()) {
      throw new InvalidParameterException("parameter 'q' needs version 2: use /api/v2/traces/");
    }
    TraceId id = traceId(request);
    QueryService cancellable = queries.askedBy(request);
    return wantsProtobuf(request)
        ? protobuf(
            out -> read(cancellable, id, trace -> OtlpBytes.of(trace).content().writeTo(out)))
        : JsonResponse.of(
            json -> {
              json.writeStartObject();
              json.writeArrayFieldStart("batches");
              read(cancellable, id, trace -> OtlpTraces.write(trace, TempoJson.writer(json)));
              json.writeEndArray();
              json.writeEndObject();
            });
  }

  private static void read(QueryService queries, TraceId id, TraceReader reader)
      throws IOException {
    if (!queries.trace(id, reader)) {
      throw new NotFoundException(""); // Tempo sends no body
    }
  }

  /** In version 2 a missing trace is an empty one. */
  ResponseBody traceV2(ApiRequest request) {
    if (wantsProtobuf(request)) {
      return protobuf(
          out -> {
            Optional<String> partial = select(request, trace -> writeFirstField(trace, out));
            if (partial.isPresent()) {
              out.writeEnum(3, PartialStatus.PARTIAL_VALUE);
              out.writeString(4, partial.get());
            }
          });
    }
    return JsonResponse.of(
        json -> {
          json.writeStartObject();
          Optional<String> partial = select(request, trace -> writeTrace(trace, json));
          if (partial.isPresent()) {
            json.writeStringField("status", PartialStatus.PARTIAL.name());
            json.writeStringField("message", partial.get());
          }
          json.writeObjectFieldStart("metrics");
          json.writeEndObject();
          json.writeEndObject();
        });
  }

  private interface TraceWriter {
    void write(Optional<Trace> trace) throws IOException;
  }

  /** Writes the selected spans. Returns the reason if the trace is partial. */
  private Optional<String> select(ApiRequest request, TraceWriter writer) throws IOException {
    TraceId id = traceId(request);
    Optional<SpanSelection> selection = SpanSelection.of(request.parameters());
    boolean[] isPartial = {false};
    TraceReader reader =
        trace -> {
          List<Span> spans = selection.map(each -> each.spansOf(trace)).orElse(trace.spans());
          isPartial[0] = spans.size() < trace.spans().size();
          writer.write(spans.isEmpty() ? Optional.empty() : Optional.of(new Trace(id, spans)));
        };
    if (!queries.askedBy(request).trace(id, reader)) {
      writer.write(Optional.empty());
    }
    return PartialMessage.of(
        isPartial[0] ? Optional.of(FILTERED) : Optional.empty(), request.warnings());
  }

  private static void writeTrace(Optional<Trace> trace, JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("trace");
    if (trace.isPresent()) {
      json.writeArrayFieldStart("resourceSpans");
      OtlpTraces.write(trace.get(), TempoJson.writer(json));
      json.writeEndArray();
    }
    json.writeEndObject();
  }

  private static TraceId traceId(ApiRequest request) {
    request.parameters().checkTimeHints();
    return request.traceId(
        "trace IDs can only contain hex characters, at most 32 and not all zero: %s");
  }

  private static boolean wantsProtobuf(ApiRequest request) {
    String accept = request.context().request().headers().get(HttpHeaderNames.ACCEPT, "");
    return accept.contains("application/protobuf");
  }

  private static ResponseBody protobuf(OtlpBytes.Writer writer) {
    return new ResponseBody(
        PROTOBUF,
        out -> {
          CodedOutputStream coded = CodedOutputStream.newInstance(out);
          writer.writeTo(coded);
          coded.flush();
        });
  }

  /** Field 1 of {@code TraceByIDResponse} is the trace. */
  private static void writeFirstField(Optional<Trace> found, CodedOutputStream out)
      throws IOException {
    found.map(OtlpBytes::of).orElse(new OtlpBytes(0, any -> {})).asField(1).content().writeTo(out);
  }
}
