package io.meshspan.query;

import io.meshspan.model.Json;
import io.meshspan.store.Operation;
import io.meshspan.store.model.SpanKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The services with the kinds of each operation, all sorted by name. */
public record ServiceList(List<Service> services) {
  /** A service. */
  public record Service(
      String name,
      @Json.Entries(key = "name", value = "kinds") Map<String, Set<SpanKind>> operations) {}

  public static ServiceList of(QueryService queries) {
    return new ServiceList(
        queries.operationsByService().entrySet().stream()
            .map(
                each ->
                    new Service(
                        each.getKey(), kindsByName(each.getKey(), each.getValue(), queries)))
            .toList());
  }

  private static Map<String, Set<SpanKind>> kindsByName(
      String service, List<Operation> operations, QueryService queries) {
    Map<String, Set<SpanKind>> kinds = new TreeMap<>();
    for (Operation each : operations) {
      kinds.computeIfAbsent(each.name(), any -> EnumSet.noneOf(SpanKind.class)).add(each.kind());
      for (String route : queries.operationNames().routesOf(service, each.name())) {
        kinds.putIfAbsent(route, EnumSet.of(SpanKind.SERVER));
      }
    }
    kinds.values().forEach(known -> known.remove(SpanKind.UNSPECIFIED));
    return kinds;
  }
}
