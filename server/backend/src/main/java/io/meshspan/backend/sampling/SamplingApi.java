package io.meshspan.backend.sampling;

import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.GrpcMethod;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.sampling.Strategy.Operation;
import io.meshspan.backend.sampling.Strategy.Sampling;
import io.meshspan.proto.jaeger.SamplingStrategyParameters;
import java.io.IOException;
import java.util.List;

/** The endpoint for remote samplers of Jaeger's tracers. */
public final class SamplingApi {
  private static final String GRPC = "/jaeger.api_v2.SamplingManager/GetSamplingStrategy";

  private final SamplingStrategies strategies;

  public SamplingApi(SamplingStrategies strategies) {
    this.strategies = strategies;
  }

  /** Adds the gRPC method, and the HTTP endpoint on every path: tracers use different ones. */
  public void mount(ServerBuilder server) {
    GrpcMethod.mount(
        server,
        GRPC,
        SamplingStrategyParameters.parser(),
        (request, responses) ->
            responses.send(StrategyMessage.of(strategies.of(request.getServiceName()))));
    server.serviceUnder("/", Endpoint.get(PlainText::of, this::strategy));
  }

  private ResponseBody strategy(ApiRequest request) {
    List<String> services = request.parameters().all("service");
    if (services.size() != 1) {
      throw new InvalidParameterException("'service' parameter must be provided once");
    }
    Strategy strategy = strategies.of(services.get(0));
    return JsonResponse.of(json -> write(strategy, json));
  }

  // Tracers expect every field, also those with their default value.
  private static void write(Strategy strategy, JsonGenerator json) throws IOException {
    json.writeStartObject();
    if (strategy.sampling() instanceof Sampling.RateLimiting limiting) {
      json.writeStringField("strategyType", "RATE_LIMITING");
      json.writeObjectFieldStart("rateLimitingSampling");
      json.writeNumberField("maxTracesPerSecond", limiting.tracesPerSecond());
      json.writeEndObject();
    } else if (strategy.sampling() instanceof Sampling.Probabilistic probabilistic) {
      json.writeStringField("strategyType", "PROBABILISTIC");
      writeProbability(probabilistic.probability(), json);
    }
    if (strategy.otherOperations().isPresent()) {
      writeOperations(strategy, strategy.otherOperations().getAsDouble(), json);
    }
    json.writeEndObject();
  }

  private static void writeOperations(
      Strategy strategy, double defaultProbability, JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("operationSampling");
    json.writeNumberField("defaultSamplingProbability", defaultProbability);
    json.writeNumberField("defaultLowerBoundTracesPerSecond", 0);
    json.writeArrayFieldStart("perOperationStrategies");
    for (Operation each : strategy.operations()) {
      json.writeStartObject();
      json.writeStringField("operation", each.name());
      writeProbability(each.probability(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeNumberField("defaultUpperBoundTracesPerSecond", 0);
    json.writeEndObject();
  }

  private static void writeProbability(double probability, JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("probabilisticSampling");
    json.writeNumberField("samplingRate", probability);
    json.writeEndObject();
  }
}
