package io.meshspan.model.ring;

import static io.meshspan.model.names.AttributeNames.REPLICATION_DATACENTER;
import static io.meshspan.model.names.AttributeNames.REPLICATION_LOG_SYNC_TIME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_NODE_ADDRESS;
import static io.meshspan.model.names.AttributeNames.REPLICATION_NODE_STATE;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEERS_COUNT;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEERS_DOWN;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEERS_SILENT;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEERS_STOPPED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_PEERS_WAIT;
import static io.meshspan.model.names.AttributeNames.REPLICATION_RACK;
import static io.meshspan.model.names.AttributeNames.REPLICATION_REQUESTS_FAILED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_SCHEMA_VERSION;
import static io.meshspan.model.names.AttributeNames.REPLICATION_UNAVAILABLE_KEYSPACES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_WRITES_BLOCKED;
import static io.meshspan.model.names.AttributeNames.REPLICATION_WRITES_DROPPED;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.EnumValues;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A {@code replication.ring_status}. Durations are in nanoseconds. A number that the span lacks is
 * {@link SpanFields#ABSENT}.
 *
 * @param state a value of {@code replication.node.state}
 * @param opinions the peers that are not {@link PeerOpinion#UP}, by their IDs
 */
public record RingStatus(
    @JsonIgnore String state,
    @Json.OmitUnknown String datacenter,
    @Json.OmitUnknown String rack,
    @Json.OmitUnknown String address,
    @Json.OmitUnknown String schemaVersion,
    @JsonIgnore long peerCount,
    @JsonIgnore Map<String, PeerOpinion> opinions,
    @Json.OmitUnknown @JsonProperty("usualWaitNano") long usualWait,
    @JsonIgnore List<String> unavailableKeyspaces,
    @Json.OmitUnknown long failedRequests,
    @Json.OmitUnknown long droppedWrites,
    @Json.OmitUnknown long blockedWrites,
    @Json.OmitUnknown @JsonProperty("syncNano") long syncTime) {

  public static RingStatus of(SpanFields span) {
    Map<String, PeerOpinion> opinions = new TreeMap<>();
    span.texts(REPLICATION_PEERS_SILENT).forEach(peer -> opinions.put(peer, PeerOpinion.SILENT));
    span.texts(REPLICATION_PEERS_DOWN).forEach(peer -> opinions.put(peer, PeerOpinion.DOWN));
    span.texts(REPLICATION_PEERS_STOPPED).forEach(peer -> opinions.put(peer, PeerOpinion.STOPPED));
    return new RingStatus(
        span.text(REPLICATION_NODE_STATE),
        span.text(REPLICATION_DATACENTER),
        span.text(REPLICATION_RACK),
        span.text(REPLICATION_NODE_ADDRESS),
        span.text(REPLICATION_SCHEMA_VERSION),
        span.number(REPLICATION_PEERS_COUNT),
        Collections.unmodifiableMap(opinions),
        span.nanos(REPLICATION_PEERS_WAIT),
        span.texts(REPLICATION_UNAVAILABLE_KEYSPACES),
        span.number(REPLICATION_REQUESTS_FAILED),
        span.number(REPLICATION_WRITES_DROPPED),
        span.number(REPLICATION_WRITES_BLOCKED),
        span.nanos(REPLICATION_LOG_SYNC_TIME));
  }

  /** Returns false while the node joins, leaves or stops. */
  public boolean isNormal() {
    return state.equals(EnumValues.REPLICATION_NODE_STATE_NORMAL);
  }

  public PeerOpinion opinionOf(String peer) {
    return opinions.getOrDefault(peer, PeerOpinion.UP);
  }

  /** Returns true if the sync of the commit log has taken five seconds or more. */
  public boolean isSyncStalled() {
    return syncTime >= Duration.ofSeconds(5).toNanos();
  }

  /** Returns the schema version that most normal nodes have; of equally common ones, the first. */
  public static Optional<String> commonSchemaVersion(Collection<RingStatus> nodes) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    nodes.stream()
        .filter(each -> each.isNormal() && !each.schemaVersion.isEmpty())
        .forEach(each -> counts.merge(each.schemaVersion, 1, Integer::sum));
    return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }
}
