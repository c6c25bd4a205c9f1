package io.meshspan.query.ring;

import io.meshspan.query.QueryService;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.TimeRange;
import java.util.List;

/**
 * The clusters without leaders that report in a time range. Times are epoch nanoseconds.
 *
 * @param readFrom later than the start of the range if it has more reports than a query reads
 * @param rings one for each mesh, sorted
 * @param isPartial whether there were too many rings, nodes or opinions, so that some are missing
 */
public record Rings(TimeSteps steps, long readFrom, List<RingSnapshot> rings, boolean isPartial) {
  /**
   * Reads the newest reports of a range.
   *
   * @param node the ID of the node whose {@link RingSnapshot#relations} are wanted; "" for none
   */
  public static Rings of(QueryService queries, TimeRange range, String node) {
    return new RingScan(queries, range, node).run();
  }
}
