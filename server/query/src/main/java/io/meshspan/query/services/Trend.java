package io.meshspan.query.services;

import static java.util.stream.Collectors.groupingBy;

import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A service's figures in each of the {@link Steps} of a range, for sparklines. They have a float's
 * precision, which keeps the answer short, and are 0 in a step without requests.
 */
public record Trend(List<Float> rate, List<Float> errorShare, List<Float> p95Millis) {
  static Trend of(List<ServiceRequest> requests, TimeRange range) {
    Steps steps = new Steps(range);
    Map<Integer, List<Measurement>> byStep =
        requests.stream()
            .map(ServiceRequest::measurement)
            .collect(groupingBy(each -> steps.indexOf(each.startEpochNanos())));
    List<Figures> all =
        IntStream.range(0, steps.count())
            .mapToObj(i -> Figures.of(byStep.getOrDefault(i, List.of()).stream(), steps.at(i), 1))
            .toList();
    return new Trend(
        valuesOf(all, Figures::rate),
        valuesOf(all, Figures::errorShare),
        valuesOf(all, step -> (double) step.p95Nanos() / 1e6));
  }

  private static List<Float> valuesOf(List<Figures> steps, ToDoubleFunction<Figures> figure) {
    return steps.stream().map(step -> (float) figure.applyAsDouble(step)).toList();
  }
}
