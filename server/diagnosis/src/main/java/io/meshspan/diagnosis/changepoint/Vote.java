package io.meshspan.diagnosis.changepoint;

/**
 * Whether one request was good or bad.
 *
 * @param isExtreme whether it was bad by far
 * @param start when it began
 * @param end when it ended, close to the backend's time
 * @param weight how many requests it stands for; more than 1 if they are sampled
 * @param expected how often requests of its operation are usually bad; 0 if unknown
 */
public record Vote(
    boolean isBad, boolean isExtreme, long start, long end, float weight, float expected) {
  public Vote asExtreme() {
    return new Vote(true, true, start, end, weight, expected);
  }
}
