package io.meshspan.diagnosis.baseline.changepoint;

import static io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.IDLE_TIMEOUT;
import static io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.MAX_PAST_OBSERVATIONS;
import static io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.MOST;
import static io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.NOTABLE;
import static io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.RECOVERY_SECONDS;
import static io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.THRESHOLD;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.AlertStage;
import io.meshspan.diagnosis.baseline.changepoint.ChangeDetector.State;
import java.util.List;

/**
 * Finds a sudden rise in the share of bad requests, and follows it to its end. It tries each recent
 * second as the onset, and compares the requests before and after it by a binomial likelihood
 * ratio.
 */
final class SuddenChange {
  /** Lower than the threshold, since there is only one onset to try. */
  private static final double THRESHOLD_WITHOUT_PAST = 8;

  /**
   * A change needs bad requests in at least this many seconds, spread over {@link
   * #LASTING_SECONDS}. Three may be enough if all their requests are extremely slow.
   */
  private static final int MIN_BAD_SECONDS = 4;

  private static final int LASTING_SECONDS = 8;

  private static final int RECOVERY_OBSERVATIONS = 6;
  private static final int MIN_EXTRA_REQUESTS = 20;

  /** The log-likelihood ratio at which fewer extra requests than that are a surge. */
  private static final double SURGE = 8;

  private final ObservationHistory history;
  private final SteadyChange steady;
  ObservationWindow window; // null while idle
  ChangePoint changePoint = ChangePoint.NONE;
  long lastObservedAt = NEVER;
  private long firstStart = Long.MAX_VALUE;

  /** Whether the history is known to be good, or was accepted as the new normal. */
  boolean hasNormalPast;

  private int badWhileChanged;
  private double goodWhileChanged;
  boolean isChanged;
  boolean isOngoing;
  boolean isNotable;
  boolean hasNewObservations;

  SuddenChange(ObservationHistory history, SteadyChange steady) {
    this.history = history;
    this.steady = steady;
  }

  void add(Observation observation) {
    lastObservedAt = Math.max(lastObservedAt, observation.end());
    firstStart = Math.min(firstStart, observation.start());
    hasNewObservations = true;
    if (observation.isBad()) {
      window = window == null ? new ObservationWindow() : window;
      badWhileChanged++;
    } else {
      goodWhileChanged += observation.weight();
    }
    if ((window == null || !window.add(observation)) && !isChanged) {
      history.add(observation.end() / SECOND, 1, observation.weight(), 0);
    }
  }

  void resume(ChangePoint change) {
    window = new ObservationWindow();
    hasNewObservations = false;
    changePoint = change;
    begin();
  }

  void resetHistory(float observations, double share) {
    history.reset(observations, share);
    steady.reset(observations, share);
  }

  State evaluate(ChangePolicy policy, AlertStage alert, long now) {
    if (window == null) {
      return State.IDLE;
    }
    boolean isAlerting = isChanged && alert != AlertStage.NONE;
    window.slide(now, !isChanged, isAlerting, isChanged ? dropped -> {} : history::add);
    boolean isDue = hasNewObservations;
    hasNewObservations = false;
    if (!isAlerting
        && (window.seconds.isEmpty() || (isChanged && now - lastObservedAt > IDLE_TIMEOUT))) {
      return end(State.IDLE);
    }
    if (isDue && isChanged) {
      return follow(policy, alert, now);
    }
    if (isDue) {
      findOnset(policy);
      if (!hasNormalPast && changePoint.evidence() < THRESHOLD / 2) {
        testWithoutPast(policy);
      }
    }
    return isChanged ? State.CHANGED : State.USUAL;
  }

  State end(State state) {
    if (isChanged) {
      history.skipGap();
    }
    if (isChanged && !steady.isChanged()) {
      steady.end(); // an episode that was only a hint must not raise the long-term share
    }
    window = null;
    changePoint = ChangePoint.NONE;
    isChanged = false;
    isNotable = false;
    return state;
  }

  private void findOnset(ChangePolicy policy) {
    List<ObservationCounts> seconds = window.seconds;
    double observationsBefore = history.observations;
    double weightBefore = history.weight;
    double badBefore = history.badWeight;
    for (int i = 0; i < seconds.size(); i++) {
      observationsBefore += seconds.get(i).observations;
      weightBefore += seconds.get(i).weight;
      badBefore += seconds.get(i).badWeight;
    }
    double allWeight = weightBefore;
    double allBad = badBefore;
    changePoint = ChangePoint.NONE;
    isNotable = false;
    int onset = -1;
    ObservationCounts after = new ObservationCounts(0);
    for (int i = seconds.size() - 1; i >= 0; i--) {
      ObservationCounts second = seconds.get(i);
      after.addSecond(second);
      observationsBefore -= second.observations;
      weightBefore -= second.weight;
      badBefore -= second.badWeight;
      if (second.badObservations == 0 || observationsBefore < 1) {
        continue;
      }
      double usual =
          Math.max(Math.max(0, badBefore / weightBefore), after.expectedWeight / after.weight);
      double ratio = ratio(policy, after, usual, observationsBefore);
      isNotable |= ratio >= NOTABLE && after.badObservations > 1;
      double evidence = ratio * weight(policy, after, usual);
      if (evidence > changePoint.evidence()) {
        onset = i;
        changePoint =
            changePointOf(
                evidence, second, after, usual, allWeight - weightBefore, allBad - badBefore);
      }
    }
    if (changePoint.evidence() >= THRESHOLD && lasts(policy, lowShare(policy), onset)) {
      seconds.subList(0, onset).forEach(history::add);
      window.removeFirst(onset);
      hasNormalPast = true;
      begin();
    }
  }

  private void begin() {
    isChanged = true;
    isOngoing = true;
    goodWhileChanged = 0;
    badWhileChanged = 0;
  }

  /** Tests whether more of all requests so far were bad than can be normal. */
  private void testWithoutPast(ChangePolicy policy) {
    double normal = policy.maxNormalShare();
    if (normal >= 1) {
      return;
    }
    ObservationCounts recent = window.since(NEVER);
    double size = history.observations + recent.observations;
    double bad = history.observations * history.share() + recent.observations * recent.share();
    double share = Math.min(1, bad / size);
    if (Math.min(size, MAX_PAST_OBSERVATIONS) * Binomial.divergence(share, normal)
        < THRESHOLD_WITHOUT_PAST) {
      return;
    }
    hasNormalPast = share < normal;
    if (!hasNormalPast && recent.share() > normal && lasts(policy, normal, 0)) {
      changePoint =
          ChangePoint.of(
              firstStart,
              recent.lastBadEnd,
              share,
              0,
              Math.round(history.observations * history.share()) + recent.badObservations,
              ChangePoint.Course.FROM_THE_START);
      resetHistory(0, 0);
      begin();
    }
  }

  private ChangePoint changePointOf(
      double evidence,
      ObservationCounts onset,
      ObservationCounts after,
      double usual,
      double weight,
      double badWeight) {
    double expected =
        history.rate * (double) Math.max(1, lastObservedAt / SECOND - onset.second + 1);
    boolean hasGrown = history.rate > 0 && weight - expected >= MIN_EXTRA_REQUESTS;
    // Too few requests were expected to tell whether they are still good.
    boolean wasIdle = expected < 3;
    boolean isMoreTraffic =
        hasGrown && (wasIdle || isMoreTraffic(weight / expected, badWeight / weight));
    return new ChangePoint(
        evidence,
        onset.firstBadStart,
        after.lastBadEnd,
        after.share(),
        usual,
        after.badObservations,
        isMoreTraffic || (wasIdle && isSurge(onset, after)),
        hasGrown ? weight / expected : 1,
        ChangePoint.Course.RISE);
  }

  /** Whether the normal rate is closer to the rate of good requests than to the total rate. */
  static boolean isMoreTraffic(double growth, double badShare) {
    return growth >= 1.5 && (1 - badShare) * growth * growth >= 1;
  }

  /**
   * Tests the number of requests against a Poisson process at the usual rate. In a quiet night, a
   * job becomes a change long before it has sent many requests.
   */
  private boolean isSurge(ObservationCounts onset, ObservationCounts after) {
    double seconds = 1 + (double) (lastObservedAt - onset.firstBadStart) / SECOND;
    double growth = after.weight / (history.peakRate() * seconds);
    return history.rate > 0
        && growth > 1
        && after.observations * (Math.log(growth) - 1 + 1 / growth) >= SURGE;
  }

  private static double ratio(
      ChangePolicy policy, ObservationCounts after, double usualShare, double observationsBefore) {
    double share = after.share();
    double before = observationsBefore + policy.priorObservations();
    double usual = Math.max(usualShare * observationsBefore / before, policy.minChance());
    return share * (1 - usual) > policy.minOddsRatio() * usual * (1 - share)
        ? Binomial.evidence(
            share, after.observations, usual, Math.min(before, MAX_PAST_OBSERVATIONS))
        : 0;
  }

  /**
   * Returns the factor for the evidence. Bad requests are correlated, so a small share of them is
   * discounted.
   */
  private static double weight(ChangePolicy policy, ObservationCounts after, double usualShare) {
    if (after.share() < Math.max(policy.minShare(), usualShare + policy.minShare() / 2)) {
      return 0;
    }
    if (after.extremeWeight >= MOST * after.weight
        && usualShare < (policy.areExtremesRare() ? 2 : 1) * policy.minShare()) {
      return 2; // nearly all are extremely slow
    }
    double majority = Math.min(1, after.share() / MOST);
    return policy.minorityWeight() + (1 - policy.minorityWeight()) * majority * majority;
  }

  /** Returns true if the bad requests persist. One or two short stalls are not a change. */
  private boolean lasts(ChangePolicy policy, double minShare, int onset) {
    List<ObservationCounts> seconds = window.seconds;
    double badSeconds = 0;
    long lastBad = 0;
    for (ObservationCounts second : seconds.subList(onset, seconds.size())) {
      if (second.share() >= minShare) {
        badSeconds +=
            policy.areExtremesRare() && second.extremeWeight >= MOST * second.weight ? 1.5 : 1;
        lastBad = second.second;
      }
    }
    return badSeconds >= MIN_BAD_SECONDS && lastBad - seconds.get(onset).second >= LASTING_SECONDS;
  }

  /**
   * Returns the share below which requests count as normal again. It lies between the normal share
   * and the changed one.
   */
  private double lowShare(ChangePolicy policy) {
    double usual = changePoint.usualShare();
    return usual
        + Math.min(policy.minShare() / 2, (changePoint.share() - usual) / 2)
        + usual * (changePoint.share() - usual);
  }

  private State follow(ChangePolicy policy, AlertStage alert, long now) {
    double enough = Math.max(RECOVERY_OBSERVATIONS, 5 / changePoint.share());
    ObservationCounts latest = window.latest(RECOVERY_SECONDS, enough);
    boolean lacksPast = changePoint.course() == ChangePoint.Course.FROM_THE_START;
    boolean isDiluted = latest.share() < lowShare(policy) && keepsItsRate(latest);
    boolean looksNormal = latest.share() < lowShare(policy) && !isDiluted;
    boolean hasEnded =
        switch (alert) {
          case NONE -> looksNormal;
          case FIRING ->
              looksNormal && Recovery.evidence(window, changePoint, policy) >= Recovery.THRESHOLD;
          case ENDING -> Recovery.evidence(window, changePoint, policy) >= Recovery.CORROBORATED;
        };
    if (hasEnded) {
      if (lacksPast) {
        resetHistory(latest.observations, Math.min(latest.share(), lowShare(policy)));
        hasNormalPast = true;
      } else if (alert == AlertStage.FIRING && policy.countsBursts()) {
        steady.takeOver(changePoint, window.latest(Recovery.MIN_SECONDS, 0), policy.floor());
      }
      return end(State.IDLE);
    }
    if (alert == AlertStage.NONE && now - changePoint.since() > policy.newNormalAfter()) {
      resetHistory(latest.observations, latest.share());
      hasNormalPast = true;
      return end(State.NEW_NORMAL);
    }
    double halfway = (changePoint.usualShare() + changePoint.share()) / 2;
    isOngoing = window.latest(3, enough / 2).share() >= halfway;
    ObservationCounts all = window.since(changePoint.since());
    if (all.badObservations == 0) {
      return State.CHANGED; // its recovery is measured against the fault's last level
    }
    double evidence =
        ratio(
                policy,
                all,
                changePoint.usualShare(),
                lacksPast ? MAX_PAST_OBSERVATIONS : history.observations)
            * weight(policy, all, changePoint.usualShare());
    // While the fault fades, keep reporting the figures of its peak.
    boolean isFading =
        window.latest(3, enough / 2).share() < all.share() && all.share() < changePoint.share();
    boolean isStillBad = isDiluted || window.latest(3, 1).share() >= lowShare(policy);
    changePoint =
        new ChangePoint(
            Math.max(evidence, changePoint.evidence()),
            changePoint.since(),
            isStillBad ? all.lastBadEnd : changePoint.lastBad(),
            isFading && !(lacksPast && isOngoing && changePoint.share() < MOST)
                ? changePoint.share()
                : all.share(),
            changePoint.usualShare(),
            changePoint.badObservations() + (isStillBad ? badWhileChanged : 0),
            changePoint.isMoreTraffic() && !(isStillBad && hasLostItsGoodRequests()),
            changePoint.growth(),
            changePoint.course());
    badWhileChanged = 0;
    return State.CHANGED;
  }

  /** More good requests lower the share of bad ones, but that is no recovery. */
  private boolean keepsItsRate(ObservationCounts latest) {
    double seconds = (double) (changePoint.lastBad() - changePoint.since()) / SECOND;
    double recent = window.latest(RECOVERY_SECONDS, 0).badObservations / (double) RECOVERY_SECONDS;
    return changePoint.course() == ChangePoint.Course.RISE
        && latest.share() > 2 * changePoint.usualShare()
        && latest.badObservations >= RECOVERY_OBSERVATIONS
        && recent >= (double) changePoint.badObservations() / Math.max(1, seconds) / 2;
  }

  private boolean hasLostItsGoodRequests() {
    double expected = history.steadyRate() * (double) window.length();
    if (expected >= MIN_EXTRA_REQUESTS) {
      return window.goodWeight() < expected / 4;
    }
    // The window is too short for so little traffic, and the rate is less exact.
    double sinceOnset = history.rate * (double) (lastObservedAt - changePoint.since()) / SECOND;
    return sinceOnset >= MIN_EXTRA_REQUESTS && goodWhileChanged < sinceOnset / 20;
  }
}
