package io.meshspan.query.series;

/**
 * The limits of a response.
 *
 * @param series number of series; others are omitted
 * @param exemplars number of exemplars in all series
 */
public record SeriesLimits(int series, int exemplars) {
  /** The maximum for {@code series}. */
  public static final int MAX_SERIES = 1_000;

  /** A value takes 8 bytes in memory and about 50 in a response. */
  private static final int MAX_CELLS = 1_000_000;

  public SeriesLimits {
    if (series < 1 || series > MAX_SERIES || exemplars < 0) {
      throw new IllegalArgumentException(series + " series, " + exemplars + " exemplars");
    }
  }

  /** The maximum number of rows for a grid. */
  int rows(TimeGrid grid) {
    return Math.min(series, Math.max(1, MAX_CELLS / grid.intervals()));
  }

  /** The maximum number of values in all rows. */
  static int cells() {
    return MAX_CELLS;
  }
}
