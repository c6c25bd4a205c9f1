package io.meshspan.query.replication;

import io.meshspan.store.model.TraceId;
import java.util.List;

/**
 * One {@code replication.status} of a broker.
 *
 * @param state as the broker itself believes it
 * @param leading the number of partitions that it leads
 */
public record Report(
    String broker,
    long at,
    TraceId trace,
    String state,
    long leading,
    long following,
    Trouble trouble) {

  /**
   * Numbers of partitions, and the followers that they lack.
   *
   * @param offline in the whole cluster; the others count those that the broker leads
   */
  public record Trouble(
      long offline,
      long belowMinimum,
      long stalled,
      long underReplicated,
      long stalledNanos,
      List<String> waitingFor,
      List<String> outOfSync) {
    static final Trouble NONE = new Trouble(0, 0, 0, 0, 0, List.of(), List.of());
  }
}
