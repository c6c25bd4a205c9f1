package io.meshspan.sdk.sampling;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps the number of sampled spans per second near a budget, shared fairly between operations
 * (root span names): each gets the same number of traces per second, and the share that one does
 * not need goes to the others (max-min fairness). Rare operations are kept completely, and every
 * operation about once per minute, whatever the budget.
 *
 * <p>The number of traces that fit follows from the average number of spans per sampled trace.
 * Spans that continue a remote trace are always kept, and reduce the budget for new traces. Rates
 * are averaged over {@value #SECONDS_TO_FADE} seconds, so a sudden burst of a new operation can
 * exceed the budget for that time.
 *
 * <p>Memory: tracks {@value #MAX_OPERATIONS} operations; all others share one rate.
 */
final class AdaptivePolicy implements SamplingPolicy {
  private static final int SECONDS_TO_FADE = 5;
  private static final int MAX_OPERATIONS = 500;
  private static final double MIN_SHARE = 1.0 / 60;
  private static final double IDLE_RATE = 1e-4;
  private static final long UPDATE_NANOS = 200_000_000;

  private final double budget;
  private final LongSupplier nanoTime;
  private final Map<String, DecayingRate> operations = new ConcurrentHashMap<>();
  private final DecayingRate others;
  private final DecayingRate tracesKept;
  private final DecayingRate spansContinued;
  private final AtomicLong updatedAt;
  private volatile double share;

  /** The budget is in spans per second, above 0. */
  AdaptivePolicy(double budget, LongSupplier nanoTime) {
    if (!(budget > 0 && budget <= Integer.MAX_VALUE)) {
      throw new IllegalArgumentException(
          "the budget must be more than 0 spans per second, got " + budget);
    }
    this.budget = budget;
    this.nanoTime = nanoTime;
    long now = nanoTime.getAsLong();
    this.others = new DecayingRate(SECONDS_TO_FADE, now);
    this.tracesKept = new DecayingRate(SECONDS_TO_FADE, now);
    this.spansContinued = new DecayingRate(SECONDS_TO_FADE, now);
    this.updatedAt = new AtomicLong(now);
    this.share = budget;
  }

  @Override
  public RejectionThreshold threshold(String operation) {
    long now = nanoTime.getAsLong();
    updateShare(now);
    double perSecond = operations.getOrDefault(operation, others).perSecond(now);
    double fair = Math.max(share, MIN_SHARE);
    return perSecond <= fair
        ? RejectionThreshold.KEEPS_ALL
        : RejectionThreshold.keeping(fair / perSecond);
  }

  @Override
  public void traceStarted(String operation, boolean isKept) {
    long now = nanoTime.getAsLong();
    rate(operation, now).add(now);
    if (isKept) {
      tracesKept.add(now);
    }
  }

  @Override
  public void traceContinued() {
    spansContinued.add(nanoTime.getAsLong());
  }

  private DecayingRate rate(String operation, long now) {
    DecayingRate rate = operations.get(operation);
    if (rate != null) {
      return rate;
    }
    // Threads may exceed the limit slightly, which only bounds memory.
    return operations.size() < MAX_OPERATIONS
        ? operations.computeIfAbsent(operation, name -> new DecayingRate(SECONDS_TO_FADE, now))
        : others;
  }

  private void updateShare(long now) {
    long last = updatedAt.get();
    if (now - last >= UPDATE_NANOS && updatedAt.compareAndSet(last, now)) {
      operations.values().removeIf(rate -> rate.perSecond(now) < IDLE_RATE);
      share = fairShare(tracesThatFit(now), rates(now));
    }
  }

  private double tracesThatFit(long now) {
    double traces = tracesKept.perSecond(now);
    double spans = traces + spansContinued.perSecond(now);
    return traces == 0 ? budget : budget * traces / spans;
  }

  private double[] rates(long now) {
    double[] rates =
        Stream.concat(operations.values().stream(), Stream.of(others))
            .mapToDouble(rate -> rate.perSecond(now))
            .toArray();
    Arrays.sort(rates);
    return rates;
  }

  /**
   * The share at which the rates, each capped at it, add up to {@code total}.
   *
   * @param ascending the rates in ascending order
   */
  static double fairShare(double total, double[] ascending) {
    double left = total;
    for (int i = 0; i < ascending.length; i++) {
      double equalShare = left / (ascending.length - i);
      if (ascending[i] > equalShare) {
        return equalShare;
      }
      left -= ascending[i];
    }
    return total; // no cap is needed
  }

  @Override
  public String description() {
    return "adaptive " + budget + " spans/s";
  }
}
