package io.meshspan.query.ring;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.ring.RingStatus;
import io.meshspan.store.model.TraceId;
import java.util.Optional;

/**
 * A node of a ring.
 *
 * @param state a value of {@code replication.node.state}, {@link #NO_REPORTS} or {@link #UNKNOWN}
 * @param report its last status; empty if only its peers name it
 */
public record RingMember(String id, String state, Optional<Report> report) {
  /** The node has stopped reporting without announcing it. */
  public static final String NO_REPORTS = "no_reports";

  /** Only its peers name the node. It may have no agent. */
  public static final String UNKNOWN = "unknown";

  /** A status with its time in epoch nanoseconds. */
  public record Report(@Json.UnixNano long at, TraceId trace, @JsonUnwrapped RingStatus status) {}

  /** Returns "" if it is unknown. */
  public String datacenter() {
    return report.map(last -> last.status().datacenter()).orElse("");
  }

  /** Returns "" if it is unknown. */
  public String rack() {
    return report.map(last -> last.status().rack()).orElse("");
  }

  /** Returns the ID and, if it is known, the address. */
  public String label() {
    String address = report.map(last -> last.status().address()).orElse("");
    return address.isEmpty() ? id : id + " (" + address + ")";
  }

  boolean hasLeft() {
    return state.equals(EnumValues.REPLICATION_NODE_STATE_LEFT);
  }

  /** Returns false if peers are right to miss the node. */
  boolean shouldRun() {
    return !hasLeft() && !state.equals(EnumValues.REPLICATION_NODE_STATE_STOPPED);
  }
}
