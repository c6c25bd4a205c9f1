package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.NEVER;

/**
 * The requests since the time at which bad ones most likely became frequent.
 *
 * @param evidence the log-likelihood ratio of a change at that time against none
 * @param since the start of the first bad request
 * @param lastBad the end of the latest
 * @param share of the bad requests
 * @param usualShare of the bad requests before
 * @param badVotes how many bad requests were seen
 * @param isMoreTraffic whether the bad requests came on top of the usual ones, which are still good
 * @param growth the rate of requests against the usual one; 1 if that is unknown
 */
public record Shift(
    double evidence,
    long since,
    long lastBad,
    double share,
    double usualShare,
    long badVotes,
    boolean isMoreTraffic,
    double growth) {
  public static final Shift NONE = new Shift(0, NEVER, NEVER, 0, 0, 0, false, 1);
}
