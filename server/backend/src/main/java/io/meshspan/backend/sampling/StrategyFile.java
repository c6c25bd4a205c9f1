package io.meshspan.backend.sampling;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.receive.ingest.JsonInput;
import io.meshspan.backend.receive.ingest.MalformedJsonException;
import io.meshspan.backend.sampling.Strategy.Operation;
import io.meshspan.backend.sampling.Strategy.Sampling;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Jaeger's strategies file. Any invalid part makes the whole file invalid. */
record StrategyFile(Strategy defaultStrategy, Map<String, Strategy> byService) {
  Strategy of(String service) {
    return byService.getOrDefault(service, defaultStrategy).inheriting(defaultStrategy);
  }

  static StrategyFile parse(String text) {
    JsonNode root = json(text);
    if (!root.isObject()
        || !(root.isEmpty() || root.has("default_strategy") || root.has("service_strategies"))) {
      throw new IllegalArgumentException(
          "it is not an object with default_strategy and service_strategies");
    }
    JsonNode defaultStrategy = root.path("default_strategy");
    Map<String, Strategy> byService = new HashMap<>();
    for (int i = 0; i < list(root, "service_strategies", "").size(); i++) {
      String place = "service_strategies[" + i + "]";
      JsonNode each = root.path("service_strategies").get(i);
      byService.put(name(each, "service", place), strategy(each, place));
    }
    return new StrategyFile(
        defaultStrategy.isMissingNode() || defaultStrategy.isNull()
            ? Strategy.ALL
            : strategy(defaultStrategy, "default_strategy"),
        byService);
  }

  private static JsonNode json(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException(
          "it is empty; write an object with default_strategy and service_strategies");
    }
    List<JsonNode> root = new ArrayList<>(1);
    try {
      JsonInput.readFile(
          new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
          in -> {
            root.add(in.tree());
            if (in.parser().nextToken() != null) {
              throw new MalformedJsonException(
                  in.place(), "found a second document; keep only one");
            }
          });
    } catch (IOException e) {
      throw new IllegalArgumentException("it is not JSON: " + e.getMessage(), e);
    }
    return root.get(0);
  }

  private static Strategy strategy(JsonNode from, String place) {
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < list(from, "operation_strategies", place + ".").size(); i++) {
      String ofOperation = place + ".operation_strategies[" + i + "]";
      JsonNode each = from.path("operation_strategies").get(i);
      if (!(sampling(each, ofOperation) instanceof Sampling.Probabilistic probabilistic)) {
        throw new IllegalArgumentException(
            ofOperation + ".type: operations support \"probabilistic\" only");
      }
      operations.add(
          new Operation(name(each, "operation", ofOperation), probabilistic.probability()));
    }
    return new Strategy(sampling(from, place), operations);
  }

  private static Sampling sampling(JsonNode from, String place) {
    JsonNode param = from.path("param");
    String type = from.path("type").asText().strip();
    double number = param.isNumber() || param.isTextual() ? param.asDouble(Double.NaN) : Double.NaN;
    if (type.equals("probabilistic") && number >= 0 && number <= 1) {
      return new Sampling.Probabilistic(number);
    }
    if (type.equals("ratelimiting") && number >= 0 && number <= Integer.MAX_VALUE) {
      return new Sampling.RateLimiting((int) number);
    }
    throw new IllegalArgumentException(
        place
            + ": expected \"type\": \"probabilistic\" with a \"param\" from 0 to 1, or"
            + " \"ratelimiting\" with one of 0 or more traces a second, not "
            + (from.has("type") ? from.get("type") : "a missing type")
            + " with "
            + (from.has("param") ? param : "a missing param"));
  }

  private static JsonNode list(JsonNode from, String field, String place) {
    JsonNode list = from.path(field);
    if (!list.isArray() && !list.isMissingNode() && !list.isNull()) {
      throw new IllegalArgumentException(place + field + " is not a list");
    }
    return list;
  }

  private static String name(JsonNode from, String field, String place) {
    String name = from.path(field).asText("").strip();
    if (name.isEmpty()) {
      throw new IllegalArgumentException(place + "." + field + " is missing");
    }
    return name;
  }
}
