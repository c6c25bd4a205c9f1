package io.meshspan.diagnosis.detect.requests.graph;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.node.CallTarget;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serializes the baselines. Operations, edges and calls are arrays, not objects, because there may
 * be 100,000 of each.
 */
public final class BaselinesJson {
  private static final String SERVICE = "SERVICE";
  private static final int MAX_PROCESSES = 1_000;

  private BaselinesJson() {}

  /**
   * Returns a lazy stream with one object per service. Building all at once would double the heap.
   */
  public static Stream<JsonNode> write(RequestGraph graph) {
    Map<TracedService, List<OperationStats>> operations =
        graph.operations().stream()
            .filter(each -> each.totalTime.isKnown() || each.failures.detector.usualShare() > 0)
            .collect(Collectors.groupingBy(each -> each.service));
    Map<TracedService, List<CallStats>> calls =
        graph.calls().stream()
            .filter(
                each ->
                    each.time.isKnown()
                        || (each.failures != null && each.failures.detector.usualShare() > 0))
            .collect(Collectors.groupingBy(each -> each.edge.caller));
    return graph.services().stream()
        .filter(each -> each.hasOperations() || !each.outgoing().isEmpty())
        .map(
            service -> {
              ObjectNode json = write(service);
              operations
                  .getOrDefault(service, List.of())
                  .forEach(each -> write(each, json.withArray("operations")));
              calls
                  .getOrDefault(service, List.of())
                  .forEach(each -> write(each, json.withArray("calls")));
              return json;
            });
  }

  private static void write(OperationStats stats, ArrayNode rows) {
    rows.addArray()
        .add(stats.name)
        .add(stats.isLongPoll)
        .add(stats.ownTime.save())
        .add(stats.totalTime.save())
        .add(stats.slow.detector.save())
        .add(stats.failures.detector.save())
        .add(stats.degradation.detector.save());
  }

  private static void write(CallStats stats, ArrayNode rows) {
    callee(stats.edge.callee, rows)
        .add(stats.operation)
        .add(stats.name)
        .add(stats.slow.measure.name())
        .add(stats.time.save())
        .add(stats.slow.detector.save())
        .add(stats.failures == null ? "" : stats.failures.detector.save());
  }

  private static ObjectNode write(TracedService service) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("mesh", service.mesh().name())
        .put("name", service.name())
        .put("version", service.version)
        .put("ownTime", service.ownTime.detector.save())
        .put("stalls", service.stalls.detector.save())
        .put("failures", service.failures.detector.save());
    ArrayNode processes = json.putArray("processes");
    // If the backend restarts again before any process has sent spans, keep the earlier list.
    Stream.concat(
            service.processes.stream().map(each -> each.fingerprint),
            service.processes.isEmpty() ? service.earlierProcesses.stream() : Stream.empty())
        .limit(MAX_PROCESSES)
        .sorted()
        .forEach(processes::add);
    service.addresses.forEach(
        (target, address) -> callee(address.service(), json.withArray("addresses")).add(target));
    for (Edge each : service.outgoing()) {
      callee(each.callee, json.withArray("edges"))
          .add(each.slow.detector.save())
          .add(each.failures.detector.save());
    }
    return json;
  }

  static ArrayNode callee(GraphComponent callee, ArrayNode rows) {
    return rows.addArray()
        .add(callee.mesh().name())
        .add(callee.name())
        .add(callee instanceof UntracedDependency dependency ? dependency.type().name() : SERVICE);
  }

  /**
   * Adds the output of {@link #write} to a graph.
   *
   * @throws IllegalArgumentException if it is malformed; the graph keeps what was read until then
   */
  public static void read(Iterable<JsonNode> all, RequestGraph graph, long now) {
    for (JsonNode json : all) {
      TracedService service =
          graph.service(
              new MeshId(json.required("mesh").asText()), json.required("name").asText(), now);
      service.isRestored = true;
      service.version = json.required("version").asText();
      service.ownTime.detector.restore(json.required("ownTime").asText());
      service.stalls.detector.restore(json.required("stalls").asText());
      service.failures.detector.restore(json.required("failures").asText());
      json.path("processes").forEach(each -> service.earlierProcesses.add(each.asInt()));
      json.path("operations").forEach(row -> readOperation(row, service, graph, now));
      for (JsonNode row : json.path("addresses")) {
        if (callee(row, graph, now) instanceof TracedService callee) {
          service.onServerSpan(text(row, 3), callee, now);
        }
      }
      for (JsonNode row : json.path("edges")) {
        Edge edge = graph.edge(service, callee(row, graph, now), now);
        edge.slow.detector.restore(text(row, 3));
        edge.failures.detector.restore(text(row, 4));
      }
      json.path("calls").forEach(row -> readCall(row, service, graph, now));
    }
  }

  private static void readOperation(
      JsonNode row, TracedService service, RequestGraph graph, long now) {
    OperationStats stats = graph.operation(service, text(row, 0), now);
    stats.isLongPoll = row.required(1).asBoolean();
    stats.ownTime.restore(text(row, 2), now);
    stats.totalTime.restore(text(row, 3), now);
    stats.slow.detector.restore(text(row, 4));
    stats.failures.detector.restore(text(row, 5));
    stats.degradation.detector.restore(text(row, 6));
  }

  private static void readCall(JsonNode row, TracedService service, RequestGraph graph, long now) {
    Edge edge = graph.edge(service, callee(row, graph, now), now);
    CallStats stats =
        graph.call(edge, text(row, 3), text(row, 4), Measure.valueOf(text(row, 5)), now);
    stats.time.restore(text(row, 6), now);
    stats.slow.detector.restore(text(row, 7));
    if (stats.failures != null) {
      stats.failures.detector.restore(text(row, 8));
    }
  }

  static GraphComponent callee(JsonNode row, RequestGraph graph, long now) {
    MeshId mesh = new MeshId(text(row, 0));
    return text(row, 2).equals(SERVICE)
        ? graph.service(mesh, text(row, 1), now)
        : graph.dependency(mesh, text(row, 1), CallTarget.Type.valueOf(text(row, 2)), now);
  }

  static String text(JsonNode row, int index) {
    return row.required(index).asText();
  }
}
