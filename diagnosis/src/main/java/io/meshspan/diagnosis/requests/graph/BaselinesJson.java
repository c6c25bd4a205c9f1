package io.meshspan.diagnosis.requests.graph;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.node.CallTarget;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What is usual, in JSON. Operations, edges and calls are arrays of texts, because there may be
 * 100,000 of each.
 */
public final class BaselinesJson {
  private static final String SERVICE = "SERVICE";
  private static final int MAX_PROCESSES = 1_000;

  private BaselinesJson() {}

  public static ArrayNode write(ServiceGraph graph) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    Map<TracedService, ObjectNode> byService = new HashMap<>();
    graph.services().forEach(each -> byService.put(each, write(each, all.addObject())));
    for (OperationStats each : graph.operations()) {
      if (byService.containsKey(each.service)
          && (each.totalTime.isKnown() || each.failures.test.usualShare() > 0)) {
        byService
            .get(each.service)
            .withArray("operations")
            .addArray()
            .add(each.name)
            .add(each.waits)
            .add(each.ownTime.save())
            .add(each.totalTime.save())
            .add(each.slow.test.save())
            .add(each.failures.test.save())
            .add(each.harm.test.save());
      }
    }
    for (CallStats each : graph.calls()) {
      if (byService.containsKey(each.edge.caller)
          && (each.time.isKnown() || each.failures.test.usualShare() > 0)) {
        callee(each.edge.callee, byService.get(each.edge.caller).withArray("calls"))
            .add(each.operation)
            .add(each.name)
            .add(each.slow.measure.name())
            .add(each.time.save())
            .add(each.slow.test.save())
            .add(each.failures.test.save());
      }
    }
    return all;
  }

  private static ObjectNode write(TracedService service, ObjectNode json) {
    json.put("mesh", service.mesh().name())
        .put("name", service.name())
        .put("version", service.version)
        .put("ownTime", service.ownTime.test.save())
        .put("stalls", service.stalls.test.save())
        .put("failures", service.failures.test.save());
    ArrayNode processes = json.putArray("processes");
    // A backend that restarts twice in a row has not heard them all.
    Stream.concat(
            service.processes.stream().map(each -> each.fingerprint),
            service.processes.isEmpty() ? service.earlierProcesses.stream() : Stream.empty())
        .limit(MAX_PROCESSES)
        .forEach(processes::add);
    service.addresses.forEach(
        (target, address) -> callee(address.service(), json.withArray("addresses")).add(target));
    for (Edge each : service.outgoing()) {
      callee(each.callee, json.withArray("edges"))
          .add(each.slow.test.save())
          .add(each.failures.test.save());
    }
    return json;
  }

  private static ArrayNode callee(Component callee, ArrayNode rows) {
    return rows.addArray()
        .add(callee.mesh().name())
        .add(callee.name())
        .add(callee instanceof Dependency dependency ? dependency.type().name() : SERVICE);
  }

  /**
   * Adds what {@link #write} has written to a graph.
   *
   * @throws IllegalArgumentException if it is damaged; the graph keeps what came before
   */
  public static void read(JsonNode all, ServiceGraph graph, long now) {
    for (JsonNode json : all) {
      TracedService service =
          graph.service(
              new MeshId(json.required("mesh").asText()), json.required("name").asText(), now);
      service.isRestored = true;
      service.version = json.required("version").asText();
      service.ownTime.test.restore(json.required("ownTime").asText());
      service.stalls.test.restore(json.required("stalls").asText());
      service.failures.test.restore(json.required("failures").asText());
      json.path("processes").forEach(each -> service.earlierProcesses.add(each.asInt()));
      json.path("operations").forEach(row -> readOperation(row, service, graph, now));
      for (JsonNode row : json.path("addresses")) {
        if (callee(row, graph, now) instanceof TracedService callee) {
          service.onAnswer(text(row, 3), callee, now);
        }
      }
      for (JsonNode row : json.path("edges")) {
        Edge edge = graph.edge(service, callee(row, graph, now), now);
        edge.slow.test.restore(text(row, 3));
        edge.failures.test.restore(text(row, 4));
      }
      json.path("calls").forEach(row -> readCall(row, service, graph, now));
    }
  }

  private static void readOperation(
      JsonNode row, TracedService service, ServiceGraph graph, long now) {
    OperationStats stats = graph.operation(service, text(row, 0), now);
    stats.waits = row.required(1).asBoolean();
    stats.ownTime.restore(text(row, 2), now);
    stats.totalTime.restore(text(row, 3), now);
    stats.slow.test.restore(text(row, 4));
    stats.failures.test.restore(text(row, 5));
    stats.harm.test.restore(text(row, 6));
  }

  private static void readCall(JsonNode row, TracedService service, ServiceGraph graph, long now) {
    Edge edge = graph.edge(service, callee(row, graph, now), now);
    CallStats stats =
        graph.call(edge, text(row, 3), text(row, 4), Measure.valueOf(text(row, 5)), now);
    stats.time.restore(text(row, 6), now);
    stats.slow.test.restore(text(row, 7));
    stats.failures.test.restore(text(row, 8));
  }

  private static Component callee(JsonNode row, ServiceGraph graph, long now) {
    MeshId mesh = new MeshId(text(row, 0));
    return text(row, 2).equals(SERVICE)
        ? graph.service(mesh, text(row, 1), now)
        : graph.dependency(mesh, text(row, 1), CallTarget.Type.valueOf(text(row, 2)), now);
  }

  private static String text(JsonNode row, int index) {
    return row.required(index).asText();
  }
}
