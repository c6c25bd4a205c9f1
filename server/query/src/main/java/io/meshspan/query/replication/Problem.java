package io.meshspan.query.replication;

import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Locale;

/**
 * Something that is wrong at the time of a cluster's last report.
 *
 * @param count of partitions, or of brokers
 * @param suspects the brokers to check first
 * @param since when it began
 * @param isOlder whether it was there when the read spans begin, so that it may be older
 * @param trace of a span that shows it
 */
public record Problem(
    Kind kind,
    long count,
    String sentence,
    List<String> suspects,
    long since,
    boolean isOlder,
    TraceId trace) {

  /** The worst first. */
  public enum Kind {
    OFFLINE,
    BELOW_MINIMUM,
    STALLED,
    FENCED,
    SILENT,
    UNDER_REPLICATED;

    static final List<Kind> OF_PARTITIONS =
        List.of(OFFLINE, BELOW_MINIMUM, STALLED, UNDER_REPLICATED);

    /** Such as {@code under_replicated}. */
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }

    long partitionsIn(Report report) {
      return switch (this) {
        case OFFLINE -> report.trouble().offline();
        case BELOW_MINIMUM -> report.trouble().belowMinimum();
        case STALLED -> report.trouble().stalled();
        case UNDER_REPLICATED -> report.trouble().underReplicated();
        case FENCED, SILENT -> 0;
      };
    }

    List<String> followersIn(Report report) {
      return this == STALLED ? report.trouble().waitingFor() : report.trouble().outOfSync();
    }
  }
}
