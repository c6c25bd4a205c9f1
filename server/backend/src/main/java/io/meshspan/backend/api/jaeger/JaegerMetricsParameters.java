package io.meshspan.backend.api.jaeger;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.query.calls.CallFilter;
import io.meshspan.query.calls.CallFilter.Grouping;
import io.meshspan.query.calls.ChartSteps;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The parameters of {@code /api/metrics}, with Jaeger's defaults. */
record JaegerMetricsParameters(CallFilter filter, ChartSteps times) {
  private static final long LOOKBACK_MILLIS = Duration.ofHours(1).toMillis();
  private static final long STEP_MILLIS = Duration.ofSeconds(5).toMillis();
  private static final long WINDOW_MILLIS = Duration.ofMinutes(10).toMillis();

  /** Prometheus' limit. */
  private static final int MAX_POINTS = 11_000;

  static JaegerMetricsParameters of(QueryParameters parameters, Instant now) {
    List<String> services = parameters.all("service");
    if (services.isEmpty()) {
      throw new InvalidParameterException(
          "unable to parse param 'service': please provide at least one service name");
    }
    Grouping grouping = parameters.flag("groupByOperation") ? Grouping.OPERATION : Grouping.SERVICE;
    return new JaegerMetricsParameters(
        new CallFilter(Set.copyOf(services), kinds(parameters.all("spanKind")), grouping),
        times(parameters, now));
  }

  static double quantile(QueryParameters parameters) {
    String text =
        parameters
            .text("quantile")
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        "unable to parse param 'quantile': it is required, from 0 to 1"));
    try {
      double quantile = Double.parseDouble(text);
      if (quantile >= 0 && quantile <= 1) {
        return quantile;
      }
    } catch (NumberFormatException e) {
      // reported like a number out of range
    }
    throw new InvalidParameterException(
        "unable to parse param 'quantile': \"" + text + "\" is not a number from 0 to 1");
  }

  private static ChartSteps times(QueryParameters parameters, Instant now) {
    long end = millis("endTs", now.toEpochMilli(), 0, parameters);
    long lookback = millis("lookback", LOOKBACK_MILLIS, 0, parameters);
    long step = millis("step", STEP_MILLIS, 1, parameters);
    long window = millis("ratePer", WINDOW_MILLIS, 1, parameters);
    long start = Math.max(0, end - lookback);
    if ((end - start) / step >= MAX_POINTS) {
      throw new InvalidParameterException(
          "a 'lookback' of "
              + lookback
              + " ms in steps of "
              + step
              + " ms is more than "
              + MAX_POINTS
              + " points: choose a larger 'step'");
    }
    return new ChartSteps(
        TimeUnit.MILLISECONDS.toNanos(start),
        TimeUnit.MILLISECONDS.toNanos(end),
        TimeUnit.MILLISECONDS.toNanos(step),
        TimeUnit.MILLISECONDS.toNanos(window));
  }

  private static long millis(String name, long defaultValue, long min, QueryParameters parameters) {
    long value = parameters.integer(name).orElse(defaultValue);
    long max = TimeUnit.NANOSECONDS.toMillis(Long.MAX_VALUE);
    if (value < min || value > max) {
      throw new InvalidParameterException(
          "unable to parse param '" + name + "': " + value + " is not from " + min + " to " + max);
    }
    return value;
  }

  private static Set<SpanKind> kinds(List<String> names) {
    if (names.isEmpty()) {
      return Set.of(SpanKind.SERVER);
    }
    Set<SpanKind> kinds = EnumSet.noneOf(SpanKind.class);
    for (String name : names) {
      try {
        kinds.add(SpanKind.valueOf(name.toUpperCase(Locale.ROOT)));
      } catch (IllegalArgumentException e) {
        throw new InvalidParameterException(
            "unable to parse param 'spanKind': unsupported span kind: '" + name + "'");
      }
    }
    return kinds;
  }
}
