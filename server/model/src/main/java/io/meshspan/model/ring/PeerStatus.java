package io.meshspan.model.ring;

import static io.meshspan.model.names.AttributeNames.REPLICATION_HINTS_AGE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_HINTS_CREATED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_HINTS_WINDOW;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEER_CLOCK_LEAD;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEER_PENDING;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEER_TIMEOUTS;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEER_WAIT;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import java.time.Duration;

/**
 * A {@code replication.peer_status}. Durations are in nanoseconds. A number that the span lacks is
 * {@link SpanFields#ABSENT}.
 */
public record PeerStatus(
    @JsonIgnore String peer,
    @Json.OmitUnknown @JsonProperty("waitNano") long longestWait,
    @Json.OmitUnknown long pendingRequests,
    @JsonIgnore long timeouts,
    @JsonIgnore long createdHints,
    @Json.OmitUnknown @JsonProperty("hintAgeNano") long hintAge,
    @Json.OmitUnknown @JsonProperty("hintWindowNano") long hintWindow,
    @Json.OmitUnknown @JsonProperty("clockLeadNano") long clockLead) {
  private static final long MIN_SLOW_WAIT = Duration.ofMillis(100).toNanos();
  private static final int SLOW_FACTOR = 5;

  public static PeerStatus of(SpanFields span) {
    return new PeerStatus(
        span.text(REPLICATION_PEER_ID),
        span.nanos(REPLICATION_PEER_WAIT),
        span.number(REPLICATION_PEER_PENDING),
        span.number(REPLICATION_PEER_TIMEOUTS),
        span.number(REPLICATION_HINTS_CREATED),
        span.nanos(REPLICATION_HINTS_AGE),
        span.nanos(REPLICATION_HINTS_WINDOW),
        span.nanos(REPLICATION_PEER_CLOCK_LEAD));
  }

  /** Returns true if the peer answers, but much later than the observer's other peers. */
  public boolean isSlowFor(RingStatus observer) {
    return isLongWaitFor(observer) && longestWait >= SLOW_FACTOR * observer.usualWait();
  }

  /** Returns true if the peer answers, but late enough for a comparison with others. */
  public boolean isLongWaitFor(RingStatus observer) {
    return observer.opinionOf(peer) == PeerOpinion.UP && longestWait >= MIN_SLOW_WAIT;
  }

  /** Returns true once two thirds of the hint window have passed. */
  public boolean areHintsExpiring() {
    return hintWindow > 0 && 3 * hintAge >= 2 * hintWindow;
  }
}
