package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.List;

/**
 * Tests whether bad requests have become more frequent. It tries each recent second as the onset,
 * and compares the requests before and after it by a binomial likelihood ratio.
 */
public final class ChangeTest {
  /** The log-likelihood ratio of a change: by chance about once in a million tests. */
  public static final double ALARM = 12;

  private static final double SUSPICION = 2;
  private static final double NOTABLE = 4;

  /** A change lasts: it has bad requests in this many seconds, over this time. */
  private static final int MIN_BAD_SECONDS = 4;

  private static final int LASTING_SECONDS = 8;

  /** From this share on, bad requests count in full. */
  private static final double MOST = 0.9;

  /** More votes do not make the past more certain, since it drifts. */
  private static final int MAX_PAST_VOTES = 1_000;

  private static final int RECOVERY_SECONDS = 15;
  private static final int RECOVERY_VOTES = 6;
  private static final long WITHOUT_VOTES = 5 * MINUTE;
  private static final int MIN_EXTRA_REQUESTS = 20;

  /** What {@link #evaluate} finds. */
  public enum State {
    /** No recent request was bad; there is nothing to evaluate until one is. */
    IDLE,
    USUAL,
    CHANGED,
    /** The change has lasted so long that it is the new normal. Returned once. */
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

  /** Adds a vote that counts as usual, whatever it says. */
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

  /** Whether bad requests may be more than chance, so that they must not be learnt as usual. */
  public boolean isSuspicious() {
    return isChanged || shift.evidence() >= SUSPICION;
  }

  /** Whether bad requests may be more than chance, however small their share is. */
  public boolean isNotable() {
    return isNotable || isSuspicious();
  }

  /** Whether the latest requests are still bad. A change outlasts that by some seconds. */
  public boolean isOngoing() {
    return !isChanged || isOngoing;
  }

  /** The most likely change, however weak its evidence is. */
  public Shift shift() {
    return shift;
  }

  /** Of the bad requests in the past. */
  public double usualShare() {
    return history.share();
  }

  /** The votes since a recent time; estimated from the usual rate if none was bad. */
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
    // The usual rate is nearer to that of the good requests than to that of all.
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

  /** Bad requests come in clusters, so that a minority of them proves less than it seems to. */
  private static double weight(Policy policy, Tally after, double usualShare) {
    if (after.share() < Math.max(policy.minShare(), usualShare + policy.minShare() / 2)) {
      return 0;
    }
    if (after.extremeWeight >= MOST * after.weight && usualShare < policy.minShare()) {
      return 2; // nearly all have passed a second, far higher limit
    }
    double majority = Math.min(1, after.share() / MOST);
    return policy.minorityWeight() + (1 - policy.minorityWeight()) * majority * majority;
  }

  /** One stall, or two, are no change. */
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

  /** Between the usual share and that of the change. */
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
    // While the fault fades, the figures stay those of its height.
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

  /** Replaces the past with so many votes, of which this share was bad. */
  public void assumePast(float votes, double share) {
    history.reset(votes, share);
  }

  /** The past as text. */
  public String save() {
    return history.save();
  }

  /**
   * Takes the text of {@link #save}.
   *
   * @throws IllegalArgumentException if it is damaged
   */
  public void restore(String text) {
    history.restore(text);
  }
}
