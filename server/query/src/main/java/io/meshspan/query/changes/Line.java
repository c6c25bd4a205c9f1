package io.meshspan.query.changes;

import java.util.Set;

/**
 * A line of a report, with what relates it to others. Compared by identity.
 *
 * <p>Its {@code fact} is that of its first node.
 */
final class Line {
  final Change change;
  final Fact fact;
  final Set<Node> nodes;

  /** The other nodes that it names or calls. */
  final Set<Node> peers;

  /** The words of its nodes and its text. */
  final Set<String> words;

  final long at;

  /** {@link Long#MAX_VALUE} if it lasts. */
  final long end;

  Line(Change change, Fact fact, Set<Node> nodes, Set<Node> peers, Set<String> words, long end) {
    this.change = change;
    this.fact = fact;
    this.nodes = nodes;
    this.peers = peers;
    this.words = words;
    this.end = end;
    at = change.at().orElse(Fact.STANDING);
  }
}
