package io.meshspan.diagnosis.baseline.changepoint;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.Arrays;

/**
 * Detects a change point in the proportion of bad (slow or failed) requests. It combines three
 * tests, {@link SuddenChange}, {@link SteadyChange} and {@link Bursts}, and stores their state.
 */
public final class ChangeDetector {
  /**
   * The log-likelihood ratio that counts as a change. Chance exceeds it about once in a million
   * tests.
   */
  public static final double THRESHOLD = 12;

  static final double SUSPICION = 2;
  static final double NOTABLE = 4;

  /** If at least this share of requests is bad, their evidence is not discounted. */
  static final double MOST = 0.9;

  /** Caps the sample size of the history, because normal behaviour drifts. */
  static final int MAX_PAST_OBSERVATIONS = 1_000;

  /** Longer than a change needs to begin, so that a finding does not flap. */
  static final int RECOVERY_SECONDS = 15;

  static final long IDLE_TIMEOUT = 5 * MINUTE;
  private static final String ACCEPTED = " accepted";

  /** Whether a change alerts. It then ends only with evidence, and never becomes the baseline. */
  public enum AlertStage {
    NONE,
    FIRING,
    /** The strongest signal of the same fault has recovered. */
    ENDING
  }

  /** The result of {@link #evaluate}. */
  public enum State {
    /** No recent request was bad; there is nothing to evaluate until one is. */
    IDLE,
    USUAL,
    CHANGED,
    /** The change has lasted so long that it becomes the baseline. Returned once. */
    NEW_NORMAL
  }

  private final ObservationHistory history = new ObservationHistory();
  private final SteadyChange steady = new SteadyChange();
  private final SuddenChange sudden = new SuddenChange(history, steady);
  private Bursts bursts; // null unless there was a recent one

  /** Whether an operator has accepted a change. Only a further rise is then a fault. */
  private boolean isAccepted;

  /** Adds an observation directly to the history, even if it is bad. */
  public void addToHistory(Observation observation) {
    sudden.lastObservedAt = Math.max(sudden.lastObservedAt, observation.end());
    history.add(
        observation.end() / SECOND,
        1,
        observation.weight(),
        observation.isBad() ? observation.weight() : 0);
    steady.learn(1, observation.isBad() ? 1 : 0, observation.end());
  }

  public void add(Observation observation) {
    if (bursts != null && sudden.lastObservedAt != NEVER) {
      bursts.unobserved += Math.max(0, observation.end() - sudden.lastObservedAt - MINUTE / 2);
    }
    steady.add(observation, history.meanRate);
    sudden.add(observation);
  }

  public boolean isChanged() {
    return sudden.isChanged || steady.isChanged() || hasOnlyBursts();
  }

  private boolean hasOnlyBursts() {
    return !sudden.isChanged && !steady.isChanged() && bursts != null && bursts.repeat();
  }

  /** Returns the number of bursts in the current series. */
  public int bursts() {
    return bursts == null ? 0 : bursts.count();
  }

  /**
   * Returns true if there is weak evidence of a change. Bad requests must then stay out of
   * baselines.
   */
  public boolean isSuspicious() {
    return isChanged()
        || sudden.changePoint.evidence() >= SUSPICION
        || steady.changePoint().evidence() >= NOTABLE;
  }

  /**
   * Like {@link #isSuspicious}, but also true if the share of bad requests is below the policy's
   * minimum.
   */
  public boolean isNotable() {
    return sudden.isNotable || isSuspicious();
  }

  /**
   * Returns false while a change fades: the latest requests are good, but the change has not ended
   * yet.
   */
  public boolean isOngoing() {
    return sudden.isChanged ? sudden.isOngoing : !steady.isChanged() || steady.isOngoing();
  }

  /** Returns the most likely change point, even if its evidence is weak. */
  public ChangePoint changePoint() {
    if (!sudden.isChanged && steady.isChanged()) {
      return steady.changePoint();
    }
    return hasOnlyBursts() ? bursts.changePoint() : sudden.changePoint;
  }

  /** By which factor the rate has grown since the change, plus this many standard errors. */
  public double growth(double errors) {
    return steady.growth(changePoint().since(), errors, sudden.lastObservedAt);
  }

  /** Returns the requests per second in the history; 0 if unknown. */
  public double usualRate() {
    return history.rate;
  }

  /** The same, or that of the last half hour if it is lower. */
  public double quietRate() {
    return history.longRate > 0 ? Math.min(history.rate, history.longRate) : history.rate;
  }

  /** Returns the share of bad requests in the history. */
  public double usualShare() {
    return history.share();
  }

  /** The same, but a gradual rise does not raise it. */
  public double normalShare() {
    return Math.min(history.share(), steady.healthyShare());
  }

  /**
   * Counts the observations since a recent time. If none was bad, estimates them from the normal
   * rate.
   */
  public ObservationCounts since(long time) {
    ObservationCounts sum =
        sudden.window == null ? new ObservationCounts(0) : sudden.window.since(time);
    if (sudden.window == null && sudden.lastObservedAt >= time) {
      sum.observations =
          Math.max(1, history.rate * ((float) (sudden.lastObservedAt - time) / SECOND));
      sum.weight = sum.observations;
    }
    return sum;
  }

  /** Takes the number of all services that are watched. */
  public State evaluate(ChangePolicy policy, AlertStage alert, int services, long now) {
    if (policy.countsBursts()
        && sudden.window != null
        && sudden.hasNewObservations
        && !sudden.isChanged
        && !isAccepted) {
      bursts = bursts == null ? new Bursts() : bursts;
      bursts.update(sudden.window.seconds, history, policy);
    }
    boolean isDue = sudden.hasNewObservations;
    State state = sudden.evaluate(policy, alert, now);
    if (!steady.isChanged()
        && (sudden.isChanged
            ? alert != AlertStage.NONE
            : now - sudden.lastObservedAt > IDLE_TIMEOUT && isSuspicious())) {
      steady.end(); // the window follows this alert alone, or the suspicion is stale
    } else if (isDue) {
      steady.evaluate(policy.floor(), services, sudden.lastObservedAt);
    }
    if (steady.isChanged() && !sudden.isChanged) {
      return followSteady(policy, alert, now);
    }
    bursts = alert == AlertStage.ENDING ? null : bursts;
    boolean isAlerting = alert != AlertStage.NONE && hasOnlyBursts();
    if (bursts != null
        && (isAlerting ? bursts.areOver(sudden.lastObservedAt) : !bursts.areRecent(now))) {
      bursts = null;
    }
    boolean isWatched = bursts != null || isSuspicious();
    return sudden.isChanged
        ? State.CHANGED
        : state == State.IDLE && isWatched ? State.USUAL : state;
  }

  private State followSteady(ChangePolicy policy, AlertStage alert, long now) {
    bursts = null;
    ChangePoint change = steady.changePoint();
    double needed = alert == AlertStage.ENDING ? Recovery.CORROBORATED : Recovery.THRESHOLD;
    if (steady.hasRecovered(needed, sudden.lastObservedAt)
        || (alert == AlertStage.NONE && now - sudden.lastObservedAt > IDLE_TIMEOUT)) {
      steady.end();
      return sudden.end(State.IDLE);
    } else if (alert == AlertStage.NONE && now - change.since() > policy.newNormalAfter()) {
      resetHistory(MAX_PAST_OBSERVATIONS, change.share());
      return sudden.end(State.NEW_NORMAL);
    }
    return State.CHANGED;
  }

  /** When the latest request ended. */
  public long lastObservedAt() {
    return sudden.lastObservedAt;
  }

  /** Ends a change whose requests are no longer made. */
  public State abandon() {
    bursts = null;
    steady.end();
    return sudden.end(State.IDLE);
  }

  /** Makes the present share of bad requests the baseline. */
  public void accept() {
    if (steady.isChanged() && !sudden.isChanged) {
      resetHistory(MAX_PAST_OBSERVATIONS, steady.changePoint().share());
    } else if (sudden.window != null && !sudden.window.seconds.isEmpty() && !hasOnlyBursts()) {
      ObservationCounts latest = sudden.window.latest(RECOVERY_SECONDS, 100);
      resetHistory(latest.observations, latest.share());
    } else if (sudden.isChanged) {
      resetHistory(Recovery.LEVEL_OBSERVATIONS, sudden.changePoint.share());
    }
    isAccepted = true;
    sudden.hasNormalPast = true;
    var unused = abandon();
  }

  /**
   * Starts with the long-term history of a wider detector, or all of it if a change was accepted.
   */
  public void inherit(ChangeDetector wider) {
    steady.restore(wider.steady.save());
    if (wider.isAccepted) {
      restore(wider.save());
    }
  }

  /** Serializes the present change. */
  public String saveChange() {
    ChangePoint change = changePoint();
    return "%s %s %s %s"
        .formatted(change.course(), change.share(), change.usualShare(), change.meanGap());
  }

  /**
   * Continues the change that {@link #saveChange} has serialized.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void resume(String text, long now) {
    String[] parts = Arrays.copyOf(text.split(" ", -1), 4);
    long gap = Math.max(SECOND, Long.parseLong(parts[3]));
    ChangePoint change =
        ChangePoint.of(
            now - Math.max(MINUTE, gap),
            now,
            Double.parseDouble(parts[1]),
            Double.parseDouble(parts[2]),
            Math.max(1, MINUTE / gap),
            ChangePoint.Course.valueOf(parts[0]));
    if (change.course() == ChangePoint.Course.BURSTS) {
      bursts = Bursts.of(change);
    } else if (change.isSteady()) {
      steady.begin(change);
    } else {
      sudden.resume(change);
    }
  }

  /** Replaces the history with this many observations, of which {@code share} were bad. */
  public void resetHistory(float observations, double share) {
    sudden.resetHistory(observations, share);
  }

  /** Serializes the history. */
  public String save() {
    return history.save() + ";" + steady.save() + (isAccepted ? ACCEPTED : "");
  }

  /**
   * Parses the output of {@link #save}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void restore(String text) {
    String[] parts = text.replace(ACCEPTED, "").split(";", 2);
    history.restore(parts[0]);
    steady.restore(parts[parts.length - 1]);
    isAccepted = text.endsWith(ACCEPTED);
    sudden.hasNormalPast |= isAccepted;
  }
}
