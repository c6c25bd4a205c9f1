package io.meshspan.diagnosis.coverage;

import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.node.MeshId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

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
  /** Nothing is watched. */
  public static final Coverage NONE = new Coverage(new TreeMap<>(), false, List.of(), List.of());

  public Coverage {
    nodesByMesh = Collections.unmodifiableSortedMap(new TreeMap<>(nodesByMesh));
    blindSpots = List.copyOf(blindSpots);
    rules = List.copyOf(rules);
  }

  /** The number of nodes that are watched, in all meshes. */
  public int nodes() {
    return nodesByMesh.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How long to wait before counting again, which takes longer the more nodes there are. */
  public long refreshNanos() {
    return nodes() * 4L * Times.MILLI;
  }

  /** Adds a blind spot before all others, unless its count is 0. */
  public Coverage with(BlindSpot.Reason reason, long count) {
    if (count <= 0) {
      return this;
    }
    List<BlindSpot> more =
        Stream.concat(Stream.of(new BlindSpot(reason, count)), blindSpots.stream()).toList();
    return new Coverage(nodesByMesh, isForming, more, rules);
  }

  /** The count of a blind spot, or 0. */
  public long count(BlindSpot.Reason reason) {
    return blindSpots.stream()
        .filter(each -> each.reason() == reason)
        .mapToLong(BlindSpot::count)
        .sum();
  }
}
