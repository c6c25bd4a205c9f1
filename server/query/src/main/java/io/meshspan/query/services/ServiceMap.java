package io.meshspan.query.services;

import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Services, their dependencies, and the calls between them.
 *
 * @param nodes services first, then the busiest first
 * @param edges the busiest first
 */
public record ServiceMap(
    @JsonUnwrapped TimeRange range,
    List<Node> nodes,
    List<Edge> edges,
    @JsonUnwrapped Precision precision) {
  private static final int MAX_NODES = 2_000;
  private static final int MAX_EDGES = 10_000;

  /**
   * A service with the figures of its requests, or a dependency with those of the calls to it.
   *
   * @param name unique in the map
   * @param isEntry whether nothing else calls the service, or most of its requests have no caller
   */
  public record Node(
      String name,
      @JsonUnwrapped Component component,
      @JsonProperty("isEntry") boolean isEntry,
      int replicas,
      @JsonUnwrapped Figures figures,
      Optional<Trend> trend) {}

  /** The calls from one node to another, by their names. */
  public record Edge(String from, String to, @JsonUnwrapped Figures figures) {}

  private record Ends(Component from, Component to) {}

  /** With a mesh, the map also has the direct callers and callees in other meshes. */
  public static ServiceMap of(QueryService queries, TimeRange range) {
    return of(queries, range, TrafficReader.BUDGET);
  }

  public static ServiceMap of(QueryService queries, TimeRange range, int budget) {
    return of(queries, range, budget, false);
  }

  /** Adds the trend of each service's requests. */
  public static ServiceMap withTrends(QueryService queries, TimeRange range) {
    return of(queries, range, TrafficReader.BUDGET, true);
  }

  private static ServiceMap of(
      QueryService queries, TimeRange range, int budget, boolean hasTrends) {
    TrafficReader reader = new TrafficReader(queries, range, budget);
    Traffic traffic = reader.readAll();
    Optional<MeshId> mesh = queries.mesh();
    traffic.calls.removeIf(call -> !isIn(mesh, call.caller()) && !isIn(mesh, call.callee()));
    Map<Ends, List<ServiceCall>> calls =
        traffic.calls.stream().collect(groupingBy(call -> new Ends(call.caller(), call.callee())));
    Set<Component> linked = new HashSet<>();
    calls.keySet().forEach(ends -> linked.addAll(List.of(ends.from(), ends.to())));
    Set<Component> all = traffic.components();
    all.removeIf(each -> !isIn(mesh, each) && !linked.contains(each));
    ComponentNames names =
        new ComponentNames(all, ComponentNames.home(mesh, all), reader.services());

    // A scan that has skipped steps has no trends.
    List<Node> nodes =
        nodes(
            traffic,
            queries.classifier(),
            all,
            names,
            range,
            reader.scale(),
            hasTrends && reader.scale() <= 1);
    List<Node> shown = nodes.stream().limit(MAX_NODES).toList();
    Set<Component> ends = new HashSet<>();
    shown.forEach(node -> ends.add(node.component()));
    List<Edge> edges =
        calls.entrySet().stream()
            .filter(
                each -> ends.contains(each.getKey().from()) && ends.contains(each.getKey().to()))
            .map(
                each ->
                    new Edge(
                        names.of(each.getKey().from()),
                        names.of(each.getKey().to()),
                        Figures.of(
                            each.getValue().stream().map(ServiceCall::measurement),
                            range,
                            reader.scale())))
            .sorted(
                Comparator.comparingDouble((Edge edge) -> -edge.figures().count())
                    .thenComparing(Edge::from)
                    .thenComparing(Edge::to))
            .limit(MAX_EDGES)
            .toList();
    boolean isCut = shown.size() < nodes.size() || edges.size() < calls.size();
    return new ServiceMap(range, shown, edges, reader.precision().cutIf(isCut));
  }

  private static boolean isIn(Optional<MeshId> mesh, Component component) {
    return mesh.isEmpty() || mesh.get().equals(component.mesh());
  }

  private static List<Node> nodes(
      Traffic traffic,
      FamilyClassifier families,
      Set<Component> all,
      ComponentNames names,
      TimeRange range,
      double scale,
      boolean hasTrends) {
    Map<Component, List<ServiceRequest>> requests =
        traffic.requests.stream().collect(groupingBy(ServiceRequest::service));
    Map<Component, List<ServiceCall>> incoming =
        traffic.calls.stream().collect(groupingBy(ServiceCall::callee));
    List<Node> nodes = new ArrayList<>();
    for (Component each : all) {
      List<ServiceRequest> own = requests.getOrDefault(each, List.of());
      List<ServiceRequest> served = ServiceRequest.counted(own, families);
      List<ServiceCall> calls = incoming.getOrDefault(each, List.of());
      boolean isCalled = calls.stream().anyMatch(call -> !call.caller().equals(each));
      nodes.add(
          new Node(
              names.of(each),
              each,
              each.isService() && (!isCalled || mostHaveNoCaller(served)),
              ServiceRequest.countReplicas(own),
              Figures.of(
                  each.isService()
                      ? served.stream().map(ServiceRequest::measurement)
                      : calls.stream().map(ServiceCall::measurement),
                  range,
                  scale),
              hasTrends && !served.isEmpty()
                  ? Optional.of(Trend.of(served, range))
                  : Optional.empty()));
    }
    nodes.sort(
        Comparator.comparing((Node node) -> !node.component().isService())
            .thenComparingDouble(node -> -node.figures().count())
            .thenComparing(Node::name));
    return nodes;
  }

  private static boolean mostHaveNoCaller(List<ServiceRequest> requests) {
    Map<String, Boolean> isProbe = new HashMap<>();
    double balance = 0;
    for (ServiceRequest each : requests) {
      if (each.hasCaller()) {
        balance -= each.measurement().weight();
      } else if (!isProbe.computeIfAbsent(each.operation(), OperationNames::isProbe)) {
        balance += each.measurement().weight();
      }
    }
    return !requests.isEmpty() && balance >= 0;
  }
}
