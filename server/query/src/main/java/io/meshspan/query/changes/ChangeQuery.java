package io.meshspan.query.changes;

import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * What a change report covers, within the mesh of its queries.
 *
 * @param range must not end in the future, where every node would look silent
 * @param incidents earlier times of trouble, which are left out of the baseline
 */
public record ChangeQuery(TimeRange range, Optional<String> service, List<TimeRange> incidents) {
  public ChangeQuery {
    incidents = List.copyOf(incidents);
  }

  public static ChangeQuery of(TimeRange range) {
    return new ChangeQuery(range, Optional.empty(), List.of());
  }
}
