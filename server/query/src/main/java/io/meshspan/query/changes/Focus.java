package io.meshspan.query.changes;

import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a report learns from the diagnosis and the request.
 *
 * @param words the subjects of the incidents, and the names of the spans that are their evidence;
 *     lines that have them rank higher
 * @param since exits, releases and elections count from this time, even if it is in the baseline
 */
public record Focus(Set<String> words, List<Derived> facts, long since) {
  public static final Focus NONE = new Focus(Set.of(), List.of(), Long.MAX_VALUE);

  /**
   * A fact that only the diagnosis derives, such as a violated invariant.
   *
   * @param subject such as a consumer group; "" if it is about its nodes
   */
  public record Derived(
      ChangeType type,
      MeshId mesh,
      List<String> nodes,
      String subject,
      long since,
      Optional<Long> until,
      String text) {}
}
