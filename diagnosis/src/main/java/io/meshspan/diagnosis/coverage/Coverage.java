package io.meshspan.diagnosis.coverage;

import io.meshspan.store.node.MeshId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the absence of findings is worth.
 *
 * @param nodesByMesh the number of nodes that are watched, by the order of the meshes' names
 * @param isForming whether a mesh is starting, so that the absence of findings says little
 * @param blindSpots those with a count above 0
 */
public record Coverage(
    SortedMap<MeshId, Integer> nodesByMesh,
    boolean isForming,
    List<BlindSpot> blindSpots,
    List<RuleHealth> rules) {
  public Coverage {
    nodesByMesh = Collections.unmodifiableSortedMap(new TreeMap<>(nodesByMesh));
    blindSpots = List.copyOf(blindSpots);
    rules = List.copyOf(rules);
  }

  /** The number of nodes that are watched, in all meshes. */
  public int nodes() {
    return nodesByMesh.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** The count of a blind spot, or 0. */
  public long count(BlindSpot.Reason reason) {
    return blindSpots.stream()
        .filter(each -> each.reason() == reason)
        .mapToLong(BlindSpot::count)
        .sum();
  }
}
