package io.meshspan.query.ring;

import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Locale;

/**
 * What some nodes report alike.
 *
 * @param subjects nodes, keyspaces or tables, depending on the kind
 * @param observers the nodes that report it; empty if it is the subjects' own state
 * @param isSecondary whether it is only the opinion of nodes that most others cannot reach
 * @param trace of one report
 */
public record RingProblem(
    Kind kind,
    List<String> subjects,
    List<String> observers,
    boolean isSecondary,
    String sentence,
    TraceId trace) {
  /** The worst first. */
  public enum Kind {
    NO_QUORUM,
    DOWN,
    SILENT,
    NO_REPORTS,
    STALLED_LOG,
    SLOW,
    EXPIRING_HINTS,
    SCHEMA,
    /** A peer has not noticed that a stopped node is back. */
    STOPPED,
    TOMBSTONES,
    HOT_PARTITION,
    LARGE_PARTITION,
    COMPACTIONS;

    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
