package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.MINUTE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The request rate and the idle times of a service, which tell when its silence is no lull. */
final class TrafficBaseline {
  /** A deployment may stop the last replica two minutes before the next one serves. */
  private static final long MIN_SILENCE = 3 * MINUTE;

  /** Traffic that falls to a fiftieth at once still brings a dozen requests in that time. */
  private static final int MIN_MISSED_REQUESTS = 600;

  /** A process with less traffic than this, or for a shorter time, may be a trial run. */
  private static final int MIN_REQUESTS = 300;

  private static final long MIN_ACTIVE = 2 * MINUTE;

  /** The time constant of the rate. Traffic that fades in the evening lowers it in time. */
  private static final long RATE_WINDOW = 5 * MINUTE;

  /** Idle times are remembered for one to two of these, so that a weekend is known. */
  static final long MEMORY = 8 * DAY;

  private double recentRequests;
  private double recentNanos;
  private long requests;
  private long nanos;
  private long longestGap;
  private long longestGapBefore;

  /** A gap that fired an alert is an outage, unless it recurs. */
  private long alertedGap;

  /** Records the requests that arrived at the end of a gap. */
  void add(long count, long gap, boolean hasAlerted) {
    double decay = Math.exp(-(double) gap / RATE_WINDOW);
    recentRequests = recentRequests * decay + count;
    recentNanos = recentNanos * decay + RATE_WINDOW * (1 - decay);
    requests += count;
    if (nanos / MEMORY != (nanos + gap) / MEMORY) {
      longestGapBefore = longestGap;
      longestGap = 0;
    }
    nanos += gap;
    longestGap = Math.max(longestGap, hasAlerted ? Math.min(gap, alertedGap) : gap);
    alertedGap = hasAlerted ? gap : alertedGap;
  }

  boolean isKnown() {
    return requests >= MIN_REQUESTS && nanos >= MIN_ACTIVE;
  }

  /** The time without spans that is more than any lull so far. */
  long unusualGap() {
    return 2 * Math.max(longestGap, longestGapBefore);
  }

  /** The time without spans that is worth an alert; {@code Long.MAX_VALUE} if none is. */
  long silenceLimit() {
    if (!isKnown()) {
      return Long.MAX_VALUE;
    }
    long untilMissed = (long) (MIN_MISSED_REQUESTS * recentNanos / recentRequests);
    return Math.max(MIN_SILENCE, Math.max(untilMissed, unusualGap()));
  }

  ObjectNode toJson() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("recentRequests", recentRequests)
        .put("recentNanos", recentNanos)
        .put("requests", requests)
        .put("nanos", nanos)
        .put("longestGap", longestGap)
        .put("longestGapBefore", longestGapBefore)
        .put("alertedGap", alertedGap);
  }

  void read(JsonNode json) {
    recentRequests = json.required("recentRequests").asDouble();
    recentNanos = json.required("recentNanos").asDouble();
    requests = json.required("requests").asLong();
    nanos = json.required("nanos").asLong();
    longestGap = json.required("longestGap").asLong();
    longestGapBefore = json.required("longestGapBefore").asLong();
    alertedGap = json.required("alertedGap").asLong();
  }
}
