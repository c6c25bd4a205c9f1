package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.NEVER;

/** The counts and weights of the observations in an interval. Shares are computed from weights. */
public final class Tally {
  /**
   * A second counts as at most this many observations. Concurrent requests are not independent: one
   * garbage collection delays them all.
   */
  private static final int MAX_VOTES_A_SECOND = 10;

  /** The epoch second; 0 if the counts cover several seconds. */
  final long second;

  long firstBadStart = Long.MAX_VALUE;
  long lastBadEnd = NEVER;
  int badVotes;
  float votes;
  float weight;
  float badWeight;
  float extremeWeight;
  float expectedWeight;

  Tally(long second) {
    this.second = second;
  }

  /** Returns the number of independent observations. */
  public double votes() {
    return votes;
  }

  /** Returns the share of bad requests; 0 if there are no requests. */
  public double share() {
    return weight == 0 ? 0 : Math.min(1, badWeight / weight);
  }

  void add(Vote vote) {
    votes++;
    weight += vote.weight();
    expectedWeight += vote.weight() * vote.expected();
    if (vote.isBad()) {
      badVotes++;
      badWeight += vote.weight();
      extremeWeight += vote.isExtreme() ? vote.weight() : 0;
      firstBadStart = Math.min(firstBadStart, vote.start());
      lastBadEnd = Math.max(lastBadEnd, vote.end());
    }
  }

  /** Adds the counts of one second, scaled down to the limit per second. */
  void addSecond(Tally other) {
    float scale = Math.min(1, MAX_VOTES_A_SECOND / other.votes);
    votes += scale * other.votes;
    weight += scale * other.weight;
    badWeight += scale * other.badWeight;
    expectedWeight += scale * other.expectedWeight;
    extremeWeight += scale * other.extremeWeight;
    badVotes += other.badVotes;
    lastBadEnd = Math.max(lastBadEnd, other.lastBadEnd);
  }
}
