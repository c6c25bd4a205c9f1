package io.meshspan.query.changes;

import java.util.Set;

/** A line of a report, with what relates it to others. Compared by identity. */
final class Line {
  Change change;

  /** That of its first node. */
  Fact fact;

  Set<Node> nodes;

  /** The nodes that it names or calls. */
  Set<Node> peers;

  /** The words of its nodes and its text. */
  Set<String> words;

  long at;

  /** {@link Long#MAX_VALUE} if it lasts. */
  long end;

  /** The first line of its story. */
  Line origin = this;

  /** Its importance to a reader; below 1, it is folded. */
  double score;

  boolean isInSummary;
}
