package io.meshspan.query.series;

/** A transformation of series. */
public sealed interface SeriesStage {
  /** Keeps the series with the highest or lowest values, in each interval. */
  record Ranked(Extreme extreme, int limit) implements SeriesStage {
    public Ranked {
      if (limit < 1) {
        throw new IllegalArgumentException("limit " + limit);
      }
    }
  }

  enum Extreme {
    TOP,
    BOTTOM
  }

  /** Keeps the values that satisfy a comparison. */
  record Filtered(Comparison comparison, double than) implements SeriesStage {}

  enum Comparison {
    EQUAL,
    DIFFERENT,
    LESS,
    AT_MOST,
    GREATER,
    AT_LEAST;

    boolean holds(double left, double right) {
      return switch (this) {
        case EQUAL -> left == right;
        case DIFFERENT -> left != right && !Double.isNaN(left);
        case LESS -> left < right;
        case AT_MOST -> left <= right;
        case GREATER -> left > right;
        case AT_LEAST -> left >= right;
      };
    }
  }
}
