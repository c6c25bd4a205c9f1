package io.meshspan.diagram;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The messages, actions and changes of state of several nodes, in causal order. Its texts are
 * single lines without control characters.
 *
 * @param notes sentences on what is left out or corrected
 */
public record Diagram(String title, List<Lane> lanes, List<Row> rows, List<String> notes) {
  /** So many rows can be read at once. */
  public static final int SHORT = 80;

  /** The most that a browser is asked to draw. */
  public static final int LONG = 5_000;

  /**
   * A node.
   *
   * @param state before the first row; "" if it is unknown
   */
  public record Lane(String node, String state) {}

  /** What a row shows. */
  public enum RowType {
    MESSAGE,
    /** A message that has certainly not arrived. */
    LOST,
    /** A message whose receipt is not recorded, although that of others is. */
    UNCONFIRMED,
    ACTION,
    STATE,
    LIFECYCLE
  }

  /**
   * A row. A message stands at the time of its receipt, if that is recorded.
   *
   * @param from the index of its lane, or that of the sender
   * @param to the same, or that of the receiver; -1 if that is unknown
   * @param sentAfter the index of the last row before the message was sent; -1 for none
   */
  public record Row(
      RowType type,
      long at,
      int from,
      int to,
      int sentAfter,
      long delayNanos,
      String kind,
      String text,
      boolean isFailed,
      boolean isConflict,
      DiagramSpan.Id span) {}

  /**
   * What to draw.
   *
   * @param start earlier spans only give the lanes their first states
   * @param isWanted the spans that get a row; states and restarts of their nodes always do
   * @param violation if its spans are present, it selects the rows
   * @param isComplete whether no span is missing, as in a test
   */
  public record Request(
      String title,
      long start,
      long end,
      Predicate<DiagramSpan> isWanted,
      Optional<Violation> violation,
      int maxRows,
      boolean isComplete,
      List<String> notes) {}

  /** Takes spans in any order. */
  public static Diagram of(Collection<DiagramSpan> spans, Request request) {
    return new Layout(spans, request).diagram();
  }
}
