package io.meshspan.backend.api.jaeger;

import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.JsonResponse.Layout;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.query.StoreWarnings;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The object around the data of every response; all of its five fields are always written. */
final class JaegerEnvelope {
  private final Layout layout;
  private final StoreWarnings warnings;
  private final List<JsonResponse.Writer> errors = new ArrayList<>();
  private int total;
  private boolean hasErrorList;

  JaegerEnvelope(ApiRequest request) {
    this(
        request.parameters().text("prettyPrint").filter(value -> !value.equals("false")).isPresent()
            ? Layout.INDENTED
            : Layout.COMPACT,
        request.warnings());
  }

  private JaegerEnvelope(Layout layout, StoreWarnings warnings) {
    this.layout = layout;
    this.warnings = warnings;
  }

  JaegerEnvelope total(int count) {
    total = count;
    return this;
  }

  /** Writes an empty list of errors instead of null. */
  JaegerEnvelope withErrorList() {
    hasErrorList = true;
    return this;
  }

  /** Reports a problem within a successful response; possible until the data has been written. */
  void addError(String message) {
    errors.add(json -> json.writeStringField("msg", message));
  }

  void addError(String message, TraceId traceId) {
    errors.add(
        json -> {
          json.writeStringField("msg", message);
          json.writeStringField("traceID", JaegerTraceJson.hex(traceId));
        });
  }

  ResponseBody strings(List<String> strings) {
    return total(strings.size())
        .data(json -> json.writeArray(strings.toArray(String[]::new), 0, strings.size()));
  }

  ResponseBody list(JsonResponse.Writer elements) {
    return data(
        json -> {
          json.writeStartArray();
          elements.write(json);
          json.writeEndArray();
        });
  }

  ResponseBody data(JsonResponse.Writer data) {
    return JsonResponse.of(json -> write(json, data), layout);
  }

  private void write(JsonGenerator json, JsonResponse.Writer data) throws IOException {
    json.writeStartObject();
    json.writeFieldName("data");
    data.write(json);
    warnings.list().forEach(each -> addError(each.message()));
    json.writeNumberField("total", total);
    json.writeNumberField("limit", 0);
    json.writeNumberField("offset", 0);
    json.writeFieldName("errors");
    if (errors.isEmpty() && !hasErrorList) {
      json.writeNull();
    } else {
      json.writeStartArray();
      for (JsonResponse.Writer fields : errors) {
        json.writeStartObject();
        fields.write(json);
        json.writeEndObject();
      }
      json.writeEndArray();
    }
    json.writeEndObject();
  }

  static HttpResponse error(HttpStatus status, String message) {
    JaegerEnvelope envelope = new JaegerEnvelope(Layout.COMPACT, new StoreWarnings());
    envelope.errors.add(
        json -> {
          json.writeNumberField("code", status.code());
          json.writeStringField("msg", message);
        });
    return JsonResponse.error(status, json -> envelope.write(json, JsonGenerator::writeNull));
  }
}
