package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.List;

/**
 * Detects a change point in the proportion of bad (slow or failed) requests. It tries each recent
 * second as the onset, and compares the requests before and after it by a binomial likelihood
 * ratio.
 */
public final class ChangeTest {
  /**
   * The log-likelihood ratio that counts as a change. Chance exceeds it about once in a million
   * tests.
   */
  public static final double ALARM = 12;

  private static final double SUSPICION = 2;
  private static final double NOTABLE = 4;

  /**
   * A change needs bad requests in at least this many seconds, spread over
   * {@link #LASTING_SECONDS}.
   */
  private static final int MIN_BAD_SECONDS = 4;

  private static final int LASTING_SECONDS = 8;

  /** If at least this share of requests is bad, their evidence is not discounted. */
  private static final double MOST = 0.9;

  /** Caps the sample size of the history, because normal behaviour drifts. */
  private static final int MAX_PAST_VOTES = 1_000;

  private static final int RECOVERY_SECONDS = 15;
  private static final int RECOVERY_VOTES = 6;
  private static final long WITHOUT_VOTES = 5 * MINUTE;
  private static final int MIN_EXTRA_REQUESTS = 20;

  /** The result of {@link #evaluate}. */
  public enum State {
    /** No recent request was bad; there is nothing to evaluate until one is. */
    IDLE,
    USUAL,
    CHANGED,
    /** The change has lasted so long that it becomes the baseline. Returned once. */
    ADOPTED
  }

  private final History history = new History();
  private Window window; // null while idle
  private Shift shift = Shift.NONE;
  private long lastVoteAt = NEVER;
  private int badVotesWhileChanged;
  private boolean isChanged;
  private boolean isOngoing;
  private boolean isNotable;
  private boolean hasNewVotes;

  /** Adds an observation directly to the history, even if it is bad. */
  public void addToPast(Vote vote) {
    lastVoteAt = Math.max(lastVoteAt, vote.end());
    history.add(vote.end() / SECOND, 1, vote.weight(), vote.isBad() ? vote.weight() : 0);
  }

  public void add(Vote vote) {
    lastVoteAt = Math.max(lastVoteAt, vote.end());
    hasNewVotes = true;
    if (vote.isBad()) {
      window = window == null ? new Window() : window;
      badVotesWhileChanged++;
    }
    if ((window == null || !window.add(vote)) && !isChanged) {
      history.add(vote.end() / SECOND, 1, vote.weight(), 0);
    }
  }

  public boolean isChanged() {
    return isChanged;
  }

  /**
   * Returns true if there is weak evidence of a change. Bad requests must then stay out of
   * baselines.
   */
  public boolean isSuspicious() {
    return isChanged || shift.evidence() >= SUSPICION;
  }

  /**
   * Like {@link #isSuspicious}, but also true if the share of bad requests is below the policy's
   * minimum.
   */
  public boolean isNotable() {
    return isNotable || isSuspicious();
  }

  /**
   * Returns false while a change fades: the latest requests are good, but the change has not ended
   * yet.
   */
  public boolean isOngoing() {
    return !isChanged || isOngoing;
  }

  /** Returns the most likely change point, even if its evidence is weak. */
  public Shift shift() {
    return shift;
  }

  /** Returns the share of bad requests in the history. */
  public double usualShare() {
    return history.share();
  }

  /**
   * Counts the observations since a recent time. If none was bad, estimates them from the normal
   * rate.
   */
  public Tally since(long time) {
    Tally sum = window == null ? new Tally(0) : window.since(time);
    if (window == null && lastVoteAt >= time) {
      sum.votes = Math.max(1, history.rate * ((float) (lastVoteAt - time) / SECOND));
      sum.weight = sum.votes;
    }
    return sum;
  }

  public State evaluate(Policy policy, long now) {
    if (window == null) {
      return State.IDLE;
    }
    window.slide(now, !isChanged, isChanged ? dropped -> {} : history::add);
    boolean isDue = hasNewVotes;
    hasNewVotes = false;
    if (window.seconds.isEmpty() || (isChanged && now - lastVoteAt > WITHOUT_VOTES)) {
      return end(State.IDLE);
    }
    if (isDue && isChanged) {
      return follow(policy, now);
    }
    if (isDue) {
      findOnset(policy);
    }
    return isChanged ? State.CHANGED : State.USUAL;
  }

  private State end(State state) {
    window = null;
    shift = Shift.NONE;
    isChanged = false;
    isNotable = false;
    return state;
  }

  private void findOnset(Policy policy) {
    List<Tally> seconds = window.seconds;
    double votesBefore = history.votes;
    double weightBefore = history.weight;
    double badBefore = history.badWeight;
    for (int i = 0; i < seconds.size(); i++) {
      votesBefore += seconds.get(i).votes;
      weightBefore += seconds.get(i).weight;
      badBefore += seconds.get(i).badWeight;
    }
    double allWeight = weightBefore;
    double allBad = badBefore;
    shift = Shift.NONE;
    isNotable = false;
    int onset = -1;
    Tally after = new Tally(0);
    for (int i = seconds.size() - 1; i >= 0; i--) {
      Tally second = seconds.get(i);
      after.addSecond(second);
      votesBefore -= second.votes;
      weightBefore -= second.weight;
      badBefore -= second.badWeight;
      if (second.badVotes == 0 || votesBefore < 1) {
        continue;
      }
      double usual =
          Math.max(Math.max(0, badBefore / weightBefore), after.expectedWeight / after.weight);
      double ratio = ratio(policy, after, usual, votesBefore);
      isNotable |= ratio >= NOTABLE && after.badVotes > 1;
      double evidence = ratio * weight(policy, after, usual);
      if (evidence > shift.evidence()) {
        onset = i;
        shift =
            shiftOf(evidence, second, after, usual, allWeight - weightBefore, allBad - badBefore);
      }
    }
    if (shift.evidence() >= ALARM && lasts(policy, onset)) {
      seconds.subList(0, onset).forEach(history::add);
      window.removeFirst(onset);
      isChanged = true;
      isOngoing = true;
      badVotesWhileChanged = 0;
    }
  }

  private Shift shiftOf(
      double evidence, Tally onset, Tally after, double usual, double weight, double badWeight) {
    double expected = history.rate * (double) Math.max(1, lastVoteAt / SECOND - onset.second + 1);
    boolean hasGrown = history.rate > 0 && weight - expected >= MIN_EXTRA_REQUESTS;
    // Too few requests were expected to tell whether they are still good.
    boolean wasIdle = expected < 3;
    // The normal rate is closer to the rate of good requests than to the total rate.
    boolean isMoreTraffic =
        hasGrown
            && weight >= 1.5 * expected
            && (wasIdle || (weight - badWeight) * weight >= expected * expected);
    return new Shift(
        evidence,
        onset.firstBadStart,
        after.lastBadEnd,
        after.share(),
        usual,
        after.badVotes,
        isMoreTraffic,
        hasGrown ? weight / expected : 1);
  }

  private static double ratio(Policy policy, Tally after, double usualShare, double votesBefore) {
    double share = after.share();
    double before = votesBefore + policy.priorVotes();
    double usual = Math.max(usualShare * votesBefore / before, policy.minChance());
    return share * (1 - usual) > policy.minOddsRatio() * usual * (1 - share)
        ? Binomial.evidence(share, after.votes, usual, Math.min(before, MAX_PAST_VOTES))
        : 0;
  }

  /**
   * Returns the factor for the evidence. Bad requests are correlated, so a small share of them is
   * discounted.
   */
  private static double weight(Policy policy, Tally after, double usualShare) {
    if (after.share() < Math.max(policy.minShare(), usualShare + policy.minShare() / 2)) {
      return 0;
    }
    if (after.extremeWeight >= MOST * after.weight && usualShare < policy.minShare()) {
      return 2; // nearly all are extremely slow
    }
    double majority = Math.min(1, after.share() / MOST);
    return policy.minorityWeight() + (1 - policy.minorityWeight()) * majority * majority;
  }

  /** Returns true if the bad requests persist. One or two short stalls are not a change. */
  private boolean lasts(Policy policy, int onset) {
    List<Tally> seconds = window.seconds;
    int badSeconds = 0;
    long lastBad = 0;
    for (Tally second : seconds.subList(onset, seconds.size())) {
      if (second.share() >= lowShare(policy)) {
        badSeconds++;
        lastBad = second.second;
      }
    }
    return badSeconds >= MIN_BAD_SECONDS && lastBad - seconds.get(onset).second >= LASTING_SECONDS;
  }

  /**
   * Returns the share below which requests count as normal again. It lies between the normal share
   * and the changed one.
   */
  private double lowShare(Policy policy) {
    double usual = shift.usualShare();
    return usual
        + Math.min(policy.minShare() / 2, (shift.share() - usual) / 2)
        + usual * (shift.share() - usual);
  }

  private State follow(Policy policy, long now) {
    double enough = Math.max(RECOVERY_VOTES, 5 / shift.share());
    Tally latest = window.latest(RECOVERY_SECONDS, enough);
    if (latest.share() < lowShare(policy)) {
      return end(State.IDLE);
    }
    if (now - shift.since() > policy.adoptAfter()) {
      history.reset(latest.votes, latest.share());
      return end(State.ADOPTED);
    }
    double halfway = (shift.usualShare() + shift.share()) / 2;
    isOngoing = window.latest(3, enough / 2).share() >= halfway;
    Tally all = window.since(shift.since());
    double evidence =
        ratio(policy, all, shift.usualShare(), history.votes)
            * weight(policy, all, shift.usualShare());
    // While the fault fades, keep reporting the figures of its peak.
    boolean isFading =
        window.latest(3, enough / 2).share() < all.share() && all.share() < shift.share();
    boolean isStillBad = window.latest(3, 1).share() >= lowShare(policy);
    shift =
        new Shift(
            Math.max(evidence, shift.evidence()),
            shift.since(),
            isStillBad ? all.lastBadEnd : shift.lastBad(),
            isFading ? shift.share() : all.share(),
            shift.usualShare(),
            shift.badVotes() + (isStillBad ? badVotesWhileChanged : 0),
            shift.isMoreTraffic() && !hasLostItsGoodRequests(),
            shift.growth());
    badVotesWhileChanged = 0;
    return State.CHANGED;
  }

  private boolean hasLostItsGoodRequests() {
    double expected = history.rate * (double) window.length();
    return expected >= MIN_EXTRA_REQUESTS && window.goodWeight() < expected / 4;
  }

  /** Replaces the history with this many observations, of which {@code share} were bad. */
  public void assumePast(float votes, double share) {
    history.reset(votes, share);
  }

  /** Serializes the history. */
  public String save() {
    return history.save();
  }

  /**
   * Parses the output of {@link #save}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void restore(String text) {
    history.restore(text);
  }
}
