package io.meshspan.mesh.gossip;

import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.topology.NodeId;
import java.util.Locale;
import java.util.Optional;

/**
 * How a member intends to vote, or has voted: an entry of the shared map.
 *
 * @param proposal its id, in decimal
 * @param weight the member's votes, more than 0
 */
public record VoteIntention(String proposal, NodeId member, VoteChoice choice, double weight) {
  /** For example {@code 4711>node-2}. */
  String key() {
    return keyOf(proposal, member);
  }

  static String keyOf(String proposal, NodeId member) {
    return proposal + ">" + member;
  }

  /** Choice and weight, separated by a space. */
  String value() {
    return choice.name().toLowerCase(Locale.ROOT) + " " + weight;
  }

  /** Parses an entry; empty if it is malformed, since other nodes write to the map too. */
  static Optional<VoteIntention> parse(String key, String value) {
    String[] keyParts = key.split(">", -1);
    String[] valueParts = value.split(" ", -1);
    if (keyParts.length != 2 || valueParts.length != 2 || !keyParts[0].matches("[0-9]{1,78}")) {
      return Optional.empty();
    }
    try {
      VoteChoice choice = VoteChoice.valueOf(valueParts[0].toUpperCase(Locale.ROOT));
      double weight = Double.parseDouble(valueParts[1]);
      return weight > 0 && Double.isFinite(weight)
          ? Optional.of(new VoteIntention(keyParts[0], NodeId.parse(keyParts[1]), choice, weight))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
