package io.meshspan.diagnosis.baseline.changepoint;

import java.util.Arrays;

/** The rate of requests and the share of bad ones before the current window. Old counts decay. */
final class ObservationHistory {
  private static final double MILLION = 1e6;
  private static final int FADES_ABOVE = 2_000;
  private static final int FADES_EVERY_SECONDS = 600;
  private static final int RATE_OVER_SECONDS = 30;

  private static final float LONG_RATE_SECONDS = 1_800;

  float observations;
  float weight;
  float badWeight;

  /** Requests per second; 0 if unknown. */
  float rate;

  /** The same over a few minutes. */
  float meanRate;

  /** The same over half an hour. The start of a batch hardly raises it. */
  float longRate;

  private float earlierRate;
  private float weightOfPeriod;
  private long periodStart;
  private long fadedAt;

  void add(long second, float moreObservations, float moreWeight, float moreBadWeight) {
    observations += moreObservations;
    weight += moreWeight;
    badWeight += moreBadWeight;
    if (periodStart == 0) {
      periodStart = second;
      fadedAt = second;
    } else if (second - periodStart >= RATE_OVER_SECONDS) {
      earlierRate = rate;
      rate = weightOfPeriod / (second - periodStart);
      meanRate = meanRate == 0 ? rate : (5 * meanRate + rate) / 6;
      float part = longRate == 0 ? 1 : Math.min(1, (second - periodStart) / LONG_RATE_SECONDS);
      longRate += part * (rate - longRate);
      weightOfPeriod = 0;
      periodStart = second;
      if (observations > FADES_ABOVE && second - fadedAt > FADES_EVERY_SECONDS) {
        fadedAt = second;
        observations /= 2;
        weight /= 2;
        badWeight /= 2;
      }
    }
    weightOfPeriod += moreWeight;
  }

  void add(ObservationCounts second) {
    add(second.second, second.observations, second.weight, second.badWeight);
  }

  /** Keeps the rate after a time whose requests were not added. Else they would seem a surge. */
  void skipGap() {
    periodStart = 0;
    weightOfPeriod = 0;
  }

  void reset(float newObservations, double share) {
    observations = newObservations;
    weight = newObservations;
    badWeight = (float) (share * newObservations);
  }

  /** The highest of the latest rates. One gap in the traffic does not lower it. */
  float peakRate() {
    return Math.max(Math.max(rate, earlierRate), weightOfPeriod / RATE_OVER_SECONDS);
  }

  /** The lower of the latest two rates. A few requests that come together do not raise it. */
  float steadyRate() {
    return earlierRate > 0 ? Math.min(rate, earlierRate) : rate;
  }

  double share() {
    return weight == 0 ? 0 : badWeight / weight;
  }

  /**
   * Serializes the count, the share of bad requests and the rate. The last two are in millionths.
   */
  String save() {
    return Math.round(observations)
        + " "
        + Math.round(MILLION * share())
        + " "
        + Math.round(MILLION * (double) rate);
  }

  void restore(String text) {
    long[] numbers = Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    if (numbers.length != 3 || Arrays.stream(numbers).anyMatch(each -> each < 0)) {
      throw new IllegalArgumentException("\"" + text + "\" is not a count, a share and a rate");
    }
    reset((float) numbers[0], Math.min(1, (double) numbers[1] / MILLION));
    rate = (float) ((double) numbers[2] / MILLION);
    meanRate = rate;
  }
}
