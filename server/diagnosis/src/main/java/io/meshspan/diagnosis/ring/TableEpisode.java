package io.meshspan.diagnosis.ring;

import io.meshspan.diagnosis.servers.ReceivedSpan;
import io.meshspan.model.ring.TableStatus;

/**
 * The consecutive reports of one fault of one table on one node. Sizes are by {@link
 * TableFault#size}.
 */
record TableEpisode(
    TableFault fault,
    long since,
    long reports,
    long firstSize,
    long peakSize,
    ReceivedSpan latest,
    TableStatus status) {
  static TableEpisode of(TableFault fault, ReceivedSpan span, TableStatus status) {
    return new TableEpisode(
        fault, span.end(), 1, fault.size(status), fault.size(status), span, status);
  }

  TableEpisode plus(ReceivedSpan span, TableStatus next) {
    return new TableEpisode(
        fault, since, reports + 1, firstSize, Math.max(peakSize, fault.size(next)), span, next);
  }

  long size() {
    return fault.size(status);
  }

  long duration() {
    return latest.end() - since;
  }
}
