package io.meshspan.backend.api.jaeger.v3;

import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.jaeger.JaegerSearchParameters;
import io.meshspan.backend.api.otlp.OtlpTraces;
import io.meshspan.backend.api.otlp.ProtobufJson;
import io.meshspan.backend.api.otlp.ProtobufJson.Flavour;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.proto.jaeger.GetOperationsResponse;
import io.meshspan.proto.jaeger.GetServicesResponse;
import io.meshspan.proto.jaeger.Operation;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Completeness;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Jaeger's query API, version 3. */
public final class JaegerV3Api {
  /** Name of the gRPC service. */
  public static final String SERVICE = "jaeger.api_v3.QueryService";

  static final String TIME_LIMIT_REACHED =
      "older traces were not searched: that takes too long; choose a shorter time range";
  private static final String ROOT = "/api/v3/";
  private static final String PACKAGE = "jaeger.api_v3";

  private final QueryService queries;

  public JaegerV3Api(QueryService queries) {
    this.queries = queries;
  }

  /** Adds the endpoints over HTTP and gRPC. */
  public void mount(ServerBuilder server) {
    mountGrpc(server);
    server
        .service(ROOT + "services", get(this::services))
        .service(ROOT + "operations", get(this::operations))
        .service(ROOT + "traces", get(this::search))
        .service(ROOT + "traces/{id}", get(this::trace))
        .service(ROOT + "trace-summaries", get(this::summaries));
  }

  /** Adds the gRPC service only. */
  public void mountGrpc(ServerBuilder server) {
    new JaegerV3GrpcService(queries).mount(server);
  }

  private static Endpoint get(Endpoint.Handler handler) {
    return Endpoint.get(JaegerV3Api::error, handler);
  }

  private static ProtobufJson otlp(JsonGenerator json) {
    return new ProtobufJson(
        json, Flavour.OTLP, field -> field.getFile().getPackage().equals(PACKAGE));
  }

  private ResponseBody services(ApiRequest request) {
    return JsonResponse.of(
        json ->
            otlp(json)
                .write(
                    GetServicesResponse.newBuilder()
                        .addAllServices(queries.askedBy(request).services())
                        .build()));
  }

  private ResponseBody operations(ApiRequest request) {
    String service = V3SearchParameters.text(request.parameters(), "service").orElse("");
    String kind = V3SearchParameters.text(request.parameters(), "spanKind").orElse("");
    // Jaeger's UI requires a kind. Over HTTP, Jaeger reports an unspecified one as internal.
    return JsonResponse.of(
        json ->
            otlp(json)
                .write(operations(queries.askedBy(request).operations(service), kind, "internal")));
  }

  /**
   * Lists operations.
   *
   * @param kind only these; "" for all
   * @param unspecified the name of {@link SpanKind#UNSPECIFIED}
   */
  static GetOperationsResponse operations(
      List<io.meshspan.store.Operation> operations, String kind, String unspecified) {
    GetOperationsResponse.Builder response = GetOperationsResponse.newBuilder();
    for (io.meshspan.store.Operation each : operations) {
      String name =
          each.kind() == SpanKind.UNSPECIFIED
              ? unspecified
              : each.kind().name().toLowerCase(Locale.ROOT);
      if (kind.isEmpty() || kind.equals(name)) {
        response.addOperations(Operation.newBuilder().setName(each.name()).setSpanKind(name));
      }
    }
    return response.build();
  }

  private ResponseBody search(ApiRequest request) {
    V3Search search = V3SearchParameters.search(request.parameters());
    return traces(reader -> search.run(queries.askedBy(request), reader));
  }

  private ResponseBody trace(ApiRequest request) {
    String text = request.path("id");
    TraceId id =
        JaegerSearchParameters.parseTraceId(text)
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        "malformed parameter trace_id: \"" + text + "\" is not hex"));
    V3SearchParameters.checkTimeHints(request.parameters());
    return traces(
        reader -> {
          queries.askedBy(request).trace(id, reader);
          return Completeness.COMPLETE;
        });
  }

  private ResponseBody summaries(ApiRequest request) {
    V3Search search = V3SearchParameters.search(request.parameters());
    return JsonResponse.of(
        json -> {
          json.writeStartObject();
          json.writeArrayFieldStart("summaries");
          ProtobufJson summaries = otlp(json);
          Completeness completeness =
              search.run(
                  queries.askedBy(request), trace -> summaries.write(TraceSummaries.of(trace)));
          json.writeEndArray();
          end(completeness, json);
        });
  }

  private interface Search {
    Completeness run(TraceReader reader) throws IOException;
  }

  private static ResponseBody traces(Search search) {
    return JsonResponse.of(
        json -> {
          json.writeStartObject();
          json.writeObjectFieldStart("result");
          json.writeArrayFieldStart("resourceSpans");
          ProtobufJson otlp = otlp(json);
          int[] traces = new int[1];
          Completeness completeness =
              search.run(
                  trace -> {
                    traces[0]++;
                    OtlpTraces.write(trace, otlp);
                  });
          if (traces[0] == 0 && completeness != Completeness.OUT_OF_TIME) {
            throw new NotFoundException("No traces found");
          }
          json.writeEndArray();
          json.writeEndObject();
          end(completeness, json);
        });
  }

  // Jaeger has no field for incomplete results. gRPC gateways add an error beside the result.
  private static void end(Completeness completeness, JsonGenerator json) throws IOException {
    if (completeness == Completeness.OUT_OF_TIME) {
      writeError(json, HttpStatus.GATEWAY_TIMEOUT, TIME_LIMIT_REACHED);
    }
    json.writeEndObject();
  }

  private static HttpResponse error(HttpStatus status, String message) {
    return JsonResponse.error(
        status,
        json -> {
          json.writeStartObject();
          writeError(json, status, message);
          json.writeEndObject();
        });
  }

  private static void writeError(JsonGenerator json, HttpStatus status, String message)
      throws IOException {
    json.writeObjectFieldStart("error");
    json.writeNumberField("httpCode", status.code());
    json.writeStringField("message", message);
    json.writeEndObject();
  }
}
