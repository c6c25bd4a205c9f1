package io.meshspan.query.ring;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.ring.PeerOpinion;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;

/**
 * A cluster without leaders at its last report in a time range.
 *
 * @param nodes sorted by ID
 * @param problems the worst kind first
 * @param history for each step and kind of problem, its worst moment
 * @param relations between the selected node and its peers, in both directions, without those that
 *     are up and have no report
 */
public record RingSnapshot(
    MeshId mesh,
    @Json.UnixNano long lastReport,
    String summary,
    List<RingMember> nodes,
    List<RingProblem> problems,
    List<Moment> history,
    List<Relation> relations) {
  @JsonProperty
  @Json.UnixNano
  long staleAt() {
    return Freshness.CLUSTER.staleAt(lastReport);
  }

  /** The first problem of a kind at one time. */
  public record Moment(int step, @Json.UnixNano long at, RingProblem.Kind kind, String sentence) {}

  /**
   * What one node reports of another.
   *
   * @param opinion "slow", or a {@link PeerOpinion} in lower case
   * @param status empty if the observer has not reported on the peer in the last seconds
   * @param timeouts in all the time that was read, like {@code createdHints}
   */
  public record Relation(
      String observer,
      String peer,
      String opinion,
      @JsonUnwrapped Optional<PeerStatus> status,
      long timeouts,
      long createdHints) {}
}
