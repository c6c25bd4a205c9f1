package io.meshspan.query.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The calls of a service or operation over time. */
public final class CallSeries {
  private static final double NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  private final String service;
  private final String operation;
  private final ChartSteps steps;
  private final List<Call> calls;

  record Call(long startEpochNanos, long durationNanos, boolean failed) {}

  CallSeries(String service, String operation, ChartSteps steps, List<Call> calls) {
    this.service = service;
    this.operation = operation;
    this.steps = steps;
    this.calls = new ArrayList<>(calls);
    this.calls.sort(Comparator.comparingLong(Call::startEpochNanos));
  }

  public String service() {
    return service;
  }

  /** The name of the operation; empty for all operations of the service. */
  public String operation() {
    return operation;
  }

  /** Calls per second at each step. */
  public List<Double> rates() {
    double seconds = steps.windowNanos() / NANOS_PER_SECOND;
    return atEachStep((first, end) -> (end - first) / seconds);
  }

  /** The error rate at each step, from 0 to 1; NaN without calls. */
  public List<Double> errorShares() {
    int[] errors = new int[calls.size() + 1]; // errors before each index
    for (int i = 0; i < calls.size(); i++) {
      errors[i + 1] = errors[i] + (calls.get(i).failed() ? 1 : 0);
    }
    return atEachStep(
        (first, end) ->
            first == end ? Double.NaN : (double) (errors[end] - errors[first]) / (end - first));
  }

  /**
   * The quantile of the durations in milliseconds at each step, by the nearest-rank method; NaN
   * without calls.
   *
   * @param share such as 0.99 for the 99th percentile
   */
  public List<Double> quantileMillis(double share) {
    SlidingQuantile window =
        new SlidingQuantile(calls.stream().mapToLong(Call::durationNanos).toArray());
    return atEachStep(
        (first, end) -> {
          window.moveTo(first, end);
          return first == end ? Double.NaN : window.quantile(share) / NANOS_PER_MILLI;
        });
  }

  /** Computes a value from the calls in a window, given as a range of indices. */
  private interface WindowFunction {
    double of(int first, int end);
  }

  private List<Double> atEachStep(WindowFunction function) {
    List<Double> values = new ArrayList<>();
    int first = 0;
    int end = 0;
    for (int i = 0; i < steps.count(); i++) {
      long until = steps.at(i);
      while (end < calls.size() && calls.get(end).startEpochNanos() <= until) {
        end++;
      }
      while (first < end && calls.get(first).startEpochNanos() <= until - steps.windowNanos()) {
        first++;
      }
      values.add(function.of(first, end));
    }
    return values;
  }
}
