package io.meshspan.store;

import java.util.List;
import java.util.Optional;

/**
 * Marks a span that may arrive in several pieces, as in Zipkin, and says what is known of it. A
 * store merges such pieces; see {@link PieceMerger}.
 *
 * @param start the source of the start; with {@code NONE}, the span starts when it was received
 * @param end the source of the end; {@code REPORTED} if the duration was reported
 * @param merged the fingerprints of the merged pieces, by arrival; empty for a single piece
 */
public record Piece(TimeSource start, TimeSource end, Shared shared, List<Long> merged) {
  private static final List<TimeSource> SOURCE_CODES =
      List.of(TimeSource.NONE, TimeSource.EVENTS, TimeSource.REPORTED);
  private static final List<Shared> SHARED_CODES = List.of(Shared.UNKNOWN, Shared.NO, Shared.YES);

  /** Where a time comes from, from worst to best. */
  public enum TimeSource {
    NONE,
    EVENTS,
    REPORTED
  }

  /** Whether the span uses the id of its caller's span. */
  public enum Shared {
    UNKNOWN,
    NO,
    YES
  }

  public Piece {
    merged = List.copyOf(merged);
  }

  /** A single piece. */
  public Piece(TimeSource start, TimeSource end, Shared shared) {
    this(start, end, shared, List.of());
  }

  /** The six bits that logs and segments store; 0 for a span that is no piece. */
  public static int codeOf(Span span) {
    if (span.piece().isEmpty()) {
      return 0;
    }
    Piece piece = span.piece().get();
    return (SHARED_CODES.indexOf(piece.shared) + 1) << 4
        | SOURCE_CODES.indexOf(piece.end) << 2
        | SOURCE_CODES.indexOf(piece.start);
  }

  /**
   * The inverse of {@link #codeOf}.
   *
   * @throws IllegalArgumentException if the code is invalid
   */
  public static Optional<Piece> ofCode(int code, List<Long> merged) {
    if (code == 0) {
      return Optional.empty();
    }
    if (code < 16 || code > 63 || (code & 3) == 3 || (code & 12) == 12) {
      throw new IllegalArgumentException("a piece of a span has the unknown code " + code);
    }
    return Optional.of(
        new Piece(
            SOURCE_CODES.get(code & 3),
            SOURCE_CODES.get((code >> 2) & 3),
            SHARED_CODES.get((code >> 4) - 1),
            merged));
  }

  /** Whether a span consists of several pieces. */
  public static boolean isMerged(Span span) {
    return span.piece().isPresent() && !span.piece().get().merged.isEmpty();
  }
}
