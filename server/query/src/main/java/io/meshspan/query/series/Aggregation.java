package io.meshspan.query.series;

import java.util.List;
import java.util.Locale;

/**
 * An aggregation of the spans in each interval.
 *
 * @param unit divisor of every value, for example 1e9 from nanoseconds to seconds
 * @param quantiles from 0 to 1, only for {@link Function#QUANTILE_OVER_TIME}
 */
public record Aggregation(Function function, double unit, List<Double> quantiles) {
  public Aggregation {
    quantiles = List.copyOf(quantiles);
  }

  /** The functions of TraceQL. */
  public enum Function {
    RATE,
    COUNT_OVER_TIME,
    MIN_OVER_TIME,
    MAX_OVER_TIME,
    SUM_OVER_TIME,
    AVG_OVER_TIME,
    /** Counts by power of two. */
    HISTOGRAM_OVER_TIME,
    /** Estimated from counts by power of two. */
    QUANTILE_OVER_TIME;

    /** The name in a query. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether it ignores the values. */
    public boolean isCount() {
      return this == RATE || this == COUNT_OVER_TIME;
    }

    /** Whether it counts values by power of two. */
    public boolean isBucketed() {
      return this == HISTOGRAM_OVER_TIME || this == QUANTILE_OVER_TIME;
    }
  }
}
