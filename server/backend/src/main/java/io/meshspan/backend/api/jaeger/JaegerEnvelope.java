package io.meshspan.backend.api.jaeger;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.JsonResponse.Layout;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.List;

/** The object around the data of every response; all of its five fields are always written. */
final class JaegerEnvelope {
  private final Layout layout;
  private final StoreWarnings warnings;
  private final ArrayNode errors = JsonNodeFactory.instance.arrayNode();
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

  /** Writes an empty list of errors instead of null. */
  JaegerEnvelope withErrorList() {
    hasErrorList = true;
    return this;
  }

  /** Reports a problem within a successful response; possible until the data has been written. */
  void addError(String message) {
    errors.addObject().put("msg", message);
  }

  void addError(String message, TraceId traceId) {
    errors.addObject().put("msg", message).put("traceID", JaegerTraceJson.hex(traceId));
  }

  /** A list with its size as the total. */
  ResponseBody all(List<?> items) {
    total = items.size();
    return data(json -> json.writePOJO(items));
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
    json.writePOJOField("errors", errors.isEmpty() && !hasErrorList ? null : errors);
    json.writeEndObject();
  }

  static HttpResponse error(HttpStatus status, String message) {
    JaegerEnvelope envelope = new JaegerEnvelope(Layout.COMPACT, new StoreWarnings());
    envelope.errors.addObject().put("code", status.code()).put("msg", message);
    return JsonResponse.error(status, json -> envelope.write(json, JsonGenerator::writeNull));
  }
}
