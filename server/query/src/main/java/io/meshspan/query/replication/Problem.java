package io.meshspan.query.replication;

import io.meshspan.model.Json;
import io.meshspan.model.replication.PartitionFault;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Locale;

/**
 * A fault at the time of a cluster's last report.
 *
 * @param count of partitions, or of brokers
 * @param suspects the brokers to check first
 * @param since when it began
 * @param isOlder whether the first span that was read shows it, so that it may have begun earlier
 * @param trace of a span that shows it
 */
public record Problem(
    Kind kind,
    long count,
    String sentence,
    List<String> suspects,
    @Json.UnixNano long since,
    boolean isOlder,
    TraceId trace) {

  /** The worst first. */
  public enum Kind {
    OFFLINE,
    BELOW_MINIMUM,
    STALLED,
    FENCED,
    MISSING,
    SILENT,
    UNDER_REPLICATED;

    static Kind of(PartitionFault fault) {
      return valueOf(fault.name());
    }

    /** Such as {@code under_replicated}. */
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
