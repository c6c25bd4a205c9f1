package io.meshspan.query.protocols;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.nodes.ResourcePredicates;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The meshes that have spans in a time range.
 *
 * @param isPartial whether the limit of time or of meshes was reached
 */
@JsonPropertyOrder("meshes")
public record Meshes(@JsonIgnore List<MeshId> sorted, boolean isPartial) {
  private static final int MAX_MESHES = 1_000;

  /** After this many spans a scan starts again, so that the store skips the meshes found so far. */
  private static final int SPANS_PER_SCAN = 500;

  public static Meshes of(QueryService queries, TimeRange range) {
    Deadline deadline = queries.deadline(1);
    Set<MeshId> found = new TreeSet<>();
    int[] spans = {SPANS_PER_SCAN};
    boolean[] hasPending = {false};
    while (spans[0] == SPANS_PER_SCAN && found.size() < MAX_MESHES && !deadline.isExpired()) {
      Set<MeshId> known = Set.copyOf(found);
      spans[0] = 0;
      queries.observe(
          new SpanProjection(
              range,
              ResourcePredicates.cached(resource -> !known.contains(MeshId.of(resource))),
              List.of(AttributeNames.RUNTIME_NODE_PENDING)),
          SpanObserver.asLongAs(
              () -> !deadline.isExpired(),
              span -> {
                if (span.attribute(0).filter(each -> each.text().equals("true")).isPresent()) {
                  hasPending[0] = true;
                  return Next.CONTINUE;
                }
                found.add(MeshId.of(span.series().resource()));
                return ++spans[0] < SPANS_PER_SCAN ? Next.CONTINUE : Next.STOP;
              }));
    }
    if (hasPending[0]) {
      new PendingProcesses(queries, range)
          .lastHeard()
          .keySet()
          .forEach(owner -> found.add(MeshId.of(owner)));
    }
    return new Meshes(List.copyOf(found), spans[0] == SPANS_PER_SCAN || deadline.isExpired());
  }

  @JsonProperty
  List<Map<String, MeshId>> meshes() {
    return sorted.stream().map(mesh -> Map.of("name", mesh)).toList();
  }
}
