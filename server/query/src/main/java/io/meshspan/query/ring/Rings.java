package io.meshspan.query.ring;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * The clusters without leaders that report in a time range. Times are epoch nanoseconds.
 *
 * @param readFrom present if the range has more reports than a query reads
 * @param rings one for each mesh, sorted
 * @param isPartial whether there were too many rings, nodes or opinions, so that some are missing
 */
public record Rings(
    @JsonUnwrapped TimeSteps steps,
    @Json.UnixNano Optional<Long> readFrom,
    List<RingSnapshot> rings,
    boolean isPartial) {
  /**
   * Reads the newest reports of a range.
   *
   * @param node the ID of the node whose {@link RingSnapshot#relations} are wanted; "" for none
   */
  public static Rings of(QueryService queries, TimeRange range, String node) {
    return RingScan.run(queries, range, node);
  }
}
