package io.meshspan.query.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.Meshes;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a link as one end sees it. It lasts until that end reports another, stops or starts.
 *
 * @param report the newest with this state
 */
public record LinkState(
    @JsonUnwrapped Report report,
    String peer,
    String state,
    @Json.UnixNano long since,
    @Json.UnixNano Optional<Long> until,
    Optional<String> reason,
    Optional<Double> roundTripSeconds,
    Optional<Double> loss) {
  /** The states that overlap the range, in the meshes that were running around that time. */
  public static Reports.State<LinkState> of(QueryService queries, TimeRange range) {
    List<MeshId> running =
        Meshes.of(queries, range.startingEarlier(Reports.RECENT.toNanos())).sorted();
    return Reports.read(
            queries,
            range,
            Duration.ofDays(1),
            SpanNames.MESH_LINK_CHANGE,
            SpanNames.MESH_NODE_START,
            SpanNames.MESH_NODE_STOP)
        .replay(
            all ->
                Reports.groups(all, Report::node).stream()
                    .filter(own -> running.contains(own.get(0).mesh()))
                    .flatMap(LinkState::ofNode)
                    .filter(it -> it.until.orElse(Long.MAX_VALUE) > range.startEpochNanos())
                    .sorted(
                        Comparator.comparing((LinkState it) -> it.until.isPresent())
                            .thenComparing(it -> it.state.equals(EnumValues.MESH_LINK_STATE_UP))));
  }

  private static Stream<LinkState> ofNode(List<Report> reports) {
    List<LinkState> ended = new ArrayList<>();
    Map<String, LinkState> current = new LinkedHashMap<>();
    for (Report each : reports) {
      String peer = each.text(AttributeNames.MESH_PEER_ID);
      String state = each.text(AttributeNames.MESH_LINK_STATE);
      if (!each.is(SpanNames.MESH_LINK_CHANGE)) {
        current.values().forEach(link -> ended.add(link.endedBy(each)));
        current.clear();
      } else if (!peer.isEmpty()) {
        LinkState before = current.get(peer);
        boolean isRepeat = before != null && before.state.equals(state);
        if (before != null && !isRepeat) {
          ended.add(before.endedBy(each));
        }
        current.put(
            peer,
            new LinkState(
                each,
                peer,
                state,
                isRepeat ? before.since : each.start(),
                Optional.empty(),
                each.optionalText(AttributeNames.MESH_LINK_REASON),
                each.finite(AttributeNames.MESH_LINK_ROUND_TRIP_TIME),
                each.finite(AttributeNames.MESH_LINK_LOSS)));
      }
    }
    return Stream.concat(current.values().stream(), ended.stream());
  }

  private LinkState endedBy(Report next) {
    return new LinkState(
        report, peer, state, since, Optional.of(next.start()), reason, roundTripSeconds, loss);
  }
}
