package io.meshspan.query.series;

import io.meshspan.store.model.Attribute;
import java.util.List;

/**
 * A time series.
 *
 * @param samples in order of time, at least one
 * @param exemplars in order of time
 */
public record Series(List<Attribute> labels, List<Sample> samples, List<Exemplar> exemplars) {
  public Series {
    labels = List.copyOf(labels);
    samples = List.copyOf(samples);
    exemplars = List.copyOf(exemplars);
  }

  /**
   * The value of one interval.
   *
   * @param epochMillis end of its interval, in milliseconds since 1970
   */
  public record Sample(long epochMillis, double value) {}

  /**
   * A span that contributed to the series.
   *
   * @param labels labels such as the span's trace id
   * @param value the span's value, or the interval's if the span has none
   * @param epochMillis start of the span, in milliseconds since 1970
   */
  public record Exemplar(List<Attribute> labels, double value, long epochMillis) {
    public Exemplar {
      labels = List.copyOf(labels);
    }
  }
}
