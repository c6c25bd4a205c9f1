package io.meshspan.backend.api.jaeger.v3;

import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.DeadlineExceededException;
import io.meshspan.backend.api.endpoint.GrpcMethod;
import io.meshspan.backend.api.endpoint.GrpcMethod.Responses;
import io.meshspan.backend.api.jaeger.JaegerSearchParameters;
import io.meshspan.backend.api.otlp.OtlpTraces;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.grpc.GrpcResponse;
import io.meshspan.proto.jaeger.DependenciesResponse;
import io.meshspan.proto.jaeger.Dependency;
import io.meshspan.proto.jaeger.FindTraceSummariesRequest;
import io.meshspan.proto.jaeger.FindTraceSummariesResponse;
import io.meshspan.proto.jaeger.FindTracesRequest;
import io.meshspan.proto.jaeger.GetDependenciesRequest;
import io.meshspan.proto.jaeger.GetOperationsRequest;
import io.meshspan.proto.jaeger.GetServicesRequest;
import io.meshspan.proto.jaeger.GetServicesResponse;
import io.meshspan.proto.jaeger.GetTraceRequest;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.dependencies.Dependencies;
import io.meshspan.query.limits.Completeness;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;

/** {@code jaeger.api_v3.QueryService}. Without results a stream ends without a message. */
final class JaegerV3GrpcService {
  private static final String SERVICE = "/" + JaegerV3Api.SERVICE + "/";

  /** A quarter of gRPC's default limit of 4 MiB. */
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  private final QueryService queries;

  JaegerV3GrpcService(QueryService queries) {
    this.queries = queries;
  }

  void mount(ServerBuilder server) {
    GrpcMethod.mount(server, SERVICE + "GetServices", GetServicesRequest.parser(), this::services);
    GrpcMethod.mount(
        server, SERVICE + "GetOperations", GetOperationsRequest.parser(), this::operations);
    GrpcMethod.mount(server, SERVICE + "GetTrace", GetTraceRequest.parser(), this::trace);
    GrpcMethod.mount(server, SERVICE + "FindTraces", FindTracesRequest.parser(), this::traces);
    GrpcMethod.mount(
        server,
        SERVICE + "FindTraceSummaries",
        FindTraceSummariesRequest.parser(),
        this::summaries);
    GrpcMethod.mount(
        server, SERVICE + "GetDependencies", GetDependenciesRequest.parser(), this::dependencies);
    server.serviceUnder(SERVICE, GrpcResponse.unimplemented("This method is not supported."));
  }

  private void services(GetServicesRequest request, Responses responses) {
    responses.send(
        GetServicesResponse.newBuilder()
            .addAllServices(queries.askedBy(responses).services())
            .build());
  }

  private void operations(GetOperationsRequest request, Responses responses) {
    // Over gRPC, Jaeger reports an unspecified kind as empty.
    responses.send(
        JaegerV3Api.operations(
            queries.askedBy(responses).operations(request.getService()),
            request.getSpanKind(),
            ""));
  }

  private void trace(GetTraceRequest request, Responses responses) throws IOException {
    TraceId id =
        JaegerSearchParameters.parseTraceId(request.getTraceId())
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        "malformed trace_id: \"" + request.getTraceId() + "\" is not hex"));
    boolean isFound = queries.askedBy(responses).trace(id, trace -> send(trace, responses));
    if (!isFound && responses.warnings().isPartial()) {
      // Becomes UNAVAILABLE. An empty stream would say that the trace does not exist.
      throw new NotFoundException("trace not found");
    }
  }

  private void traces(FindTracesRequest request, Responses responses) throws IOException {
    V3Search search = GrpcTraceQuery.search(request.getQuery());
    checkComplete(search.run(queries.askedBy(responses), trace -> send(trace, responses)));
  }

  private static void send(Trace trace, Responses responses) {
    OtlpTraces.split(trace, MAX_MESSAGE_BYTES, responses::send);
  }

  private void summaries(FindTraceSummariesRequest request, Responses responses)
      throws IOException {
    V3Search search = GrpcTraceQuery.search(request.getQuery());
    checkComplete(
        search.run(
            queries.askedBy(responses),
            trace ->
                responses.send(
                    FindTraceSummariesResponse.newBuilder()
                        .addSummaries(TraceSummaries.of(trace))
                        .build())));
  }

  private static void checkComplete(Completeness completeness) {
    if (completeness == Completeness.OUT_OF_TIME) {
      throw new DeadlineExceededException(JaegerV3Api.TIME_LIMIT_REACHED);
    }
  }

  private void dependencies(GetDependenciesRequest request, Responses responses) {
    if (!request.hasStartTime() || !request.hasEndTime()) {
      throw new InvalidParameterException("start_time and end_time are required");
    }
    Dependencies dependencies =
        Dependencies.of(
            queries.askedBy(responses),
            GrpcTraceQuery.range(request.getStartTime(), request.getEndTime()));
    checkComplete(dependencies.completeness());
    DependenciesResponse.Builder response = DependenciesResponse.newBuilder();
    for (io.meshspan.query.dependencies.Dependency each : dependencies.sorted()) {
      response.addDependencies(
          Dependency.newBuilder()
              .setParent(each.parent())
              .setChild(each.child())
              .setCallCount(each.calls()));
    }
    responses.send(response.build());
  }
}
