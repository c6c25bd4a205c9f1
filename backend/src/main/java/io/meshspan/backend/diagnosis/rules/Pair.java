package io.meshspan.backend.diagnosis.rules;

import io.meshspan.backend.diagnosis.finding.Report;
import java.util.List;

/** Two nodes, in either order. */
record Pair(Node low, Node high) {
  /** Bounds the state of a rule. */
  static final int MAX_PAIRS = 5_000;

  static Pair of(Node one, Node other) {
    return one.number < other.number ? new Pair(one, other) : new Pair(other, one);
  }

  boolean has(Node node) {
    return low.equals(node) || high.equals(node);
  }

  boolean isRetired() {
    return low.isRetired || high.isRetired;
  }

  /** The subjects of a finding about their link. */
  List<String> subjects() {
    return List.of(Report.link(low.name, high.name));
  }

  /** For example {@code The link between node-1 and node-2}. */
  String link() {
    return "The link between " + Node.names(List.of(low, high));
  }
}
