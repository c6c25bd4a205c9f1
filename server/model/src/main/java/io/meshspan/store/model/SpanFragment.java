package io.meshspan.store.model;

import java.util.List;
import java.util.Optional;

/**
 * Marks a span that may arrive in several fragments, as in Zipkin, and says what is known of it. A
 * store merges such fragments; see {@link FragmentMerger}.
 *
 * @param start the source of the start; with {@code NONE}, the span starts when it was received
 * @param end the source of the end; {@code REPORTED} if the duration was reported
 * @param merged the fingerprints of the merged fragments, by arrival; empty for a single fragment
 */
public record SpanFragment(TimeSource start, TimeSource end, Shared shared, List<Long> merged) {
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

  public SpanFragment {
    merged = List.copyOf(merged);
  }

  /** A single fragment. */
  public SpanFragment(TimeSource start, TimeSource end, Shared shared) {
    this(start, end, shared, List.of());
  }

  /** The six bits that logs and segments store; 0 for a span that is no fragment. */
  public static int codeOf(Span span) {
    if (span.fragment().isEmpty()) {
      return 0;
    }
    SpanFragment fragment = span.fragment().get();
    return (SHARED_CODES.indexOf(fragment.shared) + 1) << 4
        | SOURCE_CODES.indexOf(fragment.end) << 2
        | SOURCE_CODES.indexOf(fragment.start);
  }

  /**
   * The inverse of {@link #codeOf}.
   *
   * @throws IllegalArgumentException if the code is invalid
   */
  public static Optional<SpanFragment> ofCode(int code, List<Long> merged) {
    if (code == 0) {
      return Optional.empty();
    }
    if (code < 16 || code > 63 || (code & 3) == 3 || (code & 12) == 12) {
      throw new IllegalArgumentException("a fragment of a span has the unknown code " + code);
    }
    return Optional.of(
        new SpanFragment(
            SOURCE_CODES.get(code & 3),
            SOURCE_CODES.get((code >> 2) & 3),
            SHARED_CODES.get((code >> 4) - 1),
            merged));
  }

  /** Whether a span consists of several fragments. */
  public static boolean isMerged(Span span) {
    return span.fragment().isPresent() && !span.fragment().get().merged.isEmpty();
  }
}
