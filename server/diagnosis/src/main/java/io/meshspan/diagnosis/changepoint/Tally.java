package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.NEVER;

/** The votes of some time. Shares are those of their weights. */
public final class Tally {
  /**
   * A second counts as at most this many votes. Requests that run at once are not independent: one
   * garbage collection delays them all.
   */
  private static final int MAX_VOTES_A_SECOND = 10;

  /** Since 1970; only for the votes of one second. */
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

  /** The number of independent votes. */
  public double votes() {
    return votes;
  }

  /** Of the bad requests; 0 without any. */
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

  /** Adds the votes of a second, scaled down if they are many. */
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
