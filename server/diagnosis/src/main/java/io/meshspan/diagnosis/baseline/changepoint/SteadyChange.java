package io.meshspan.diagnosis.baseline.changepoint;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.ArrayList;
import java.util.List;

/**
 * Compares the last minutes with the long-term share of bad requests. It finds a change that is too
 * small or too gradual for a window of one minute.
 */
final class SteadyChange {
  /** The share must be this many times the long-term one. */
  private static final int FACTOR = 3;

  /** Each service gives chance its tries, so more services than this need more evidence. */
  private static final double FEW_SERVICES = 10;

  /** A recovery is tested against this part of the change's share. */
  private static final double LEVEL = 0.7;

  /** A lull in the traffic raises the expected share to at most this. */
  private static final double MAX_OF_LULL = 0.025;

  /** A change that returns within this time is intermittent. */
  private static final long MAX_PAUSE = 3 * MINUTE;

  private static final long SLOT = 10 * SECOND;
  private static final int MIN_SLOTS = 4;
  private static final int MAX_SLOTS = 36;
  private static final long MAX_AGE = 30 * MINUTE;
  private static final double MIN_CHANCE = 0.001;

  /** Fewer requests may have missed a slow or failing path. */
  private static final int MIN_PAST_OBSERVATIONS = 100;

  private static final int MAX_PAST_OBSERVATIONS = 10_000;
  private static final long MEMORY = 24 * HOUR;

  /** The share of the long-term history is the mean of this many observations. */
  private double observations;

  private double normal;
  private long fadedAt;

  /** The request rate that its typical observation has met. */
  private double busyRate;

  /** Oldest first. Only a bad request opens a slot, so a healthy signal has few or none. */
  private final List<Slot> slots = new ArrayList<>(0);

  private ChangePoint changePoint = ChangePoint.NONE;
  private boolean isChanged;

  /** The count and the share including the slots, as of when they last showed no change. */
  private float allObservations;

  private float healthyShare;

  /** Page's CUSUM of the requests being normal again, and the lowest share that is not. */
  private double recovery;

  private double level;

  /** The latest bad request of the change before. */
  private long earlierBad = NEVER;

  private record Slot(long start, float rateBefore, ObservationCounts counts) {
    double bad() {
      return counts.observations * counts.share();
    }
  }

  void add(Observation observation, float usualRate) {
    busyRate += (usualRate - busyRate) / Math.max(1, observations);
    Slot last = slots.isEmpty() ? null : slots.get(slots.size() - 1);
    if (observation.isBad() && (last == null || observation.end() - last.start() >= SLOT)) {
      float rate = isChanged && last != null ? last.rateBefore() : usualRate;
      last = new Slot(observation.end(), rate, new ObservationCounts(0));
      healthyShare = (float) healthyShare();
      slots.add(last);
    }
    if (last == null) {
      learn(1, 0, observation.end());
    } else {
      last.counts().add(observation);
    }
    if (isChanged) {
      double ratio =
          observation.isBad()
              ? Math.log(Math.max(normal, level / 10) / level)
              : Math.log((1 - normal) / (1 - level));
      recovery = Math.max(0, Math.min(recovery + ratio, 2 * Recovery.THRESHOLD));
      if (observation.isBad() && isOngoing()) {
        long end = Math.max(changePoint.lastBad(), observation.end());
        changePoint = changePoint.with(changePoint.share(), end, changePoint.badObservations() + 1);
      }
    }
  }

  void learn(double count, double share, long now) {
    if (now - fadedAt > MEMORY) {
      observations /= fadedAt == 0 ? 1 : 2;
      fadedAt = now;
    }
    observations += count;
    normal += (share - normal) * count / observations;
  }

  /** Tests for a change, or follows the present one. */
  void evaluate(ChangePolicy.Floor floor, int services, long now) {
    double threshold = threshold(floor, normal);
    while (slots.size() > MAX_SLOTS || (!isChanged && !slots.isEmpty() && isPast(threshold, now))) {
      removeOldest(now);
    }
    if (!isChanged) {
      findOnset(floor, services, now);
    } else if (isOngoing() && slots.size() >= MIN_SLOTS) {
      changePoint =
          changePoint.with(
              sum(0, now).share(), changePoint.lastBad(), changePoint.badObservations());
    }
    setLevel(threshold);
  }

  private void setLevel(double threshold) {
    level = Math.min(ChangeDetector.MOST, Math.max(threshold, LEVEL * changePoint.share()));
  }

  private static double threshold(ChangePolicy.Floor floor, double usual) {
    return Math.max(floor.minShare(), FACTOR * usual);
  }

  /** Whether the oldest slot can no longer be an onset. */
  private boolean isPast(double threshold, long now) {
    Slot oldest = slots.get(0);
    return oldest.counts().share() < threshold / FACTOR || now - oldest.start() > MAX_AGE;
  }

  private void removeOldest(long now) {
    ObservationCounts oldest = slots.remove(0).counts();
    if (!isChanged) {
      learn(oldest.observations, oldest.share(), now);
    }
  }

  private void findOnset(ChangePolicy.Floor floor, int services, long now) {
    changePoint = ChangePoint.NONE;
    if (slots.size() < MIN_SLOTS) {
      return;
    }
    double before = observations + slots.stream().mapToDouble(it -> it.counts().observations).sum();
    double bad = observations * normal + slots.stream().mapToDouble(Slot::bad).sum();
    double all = before;
    double share = bad / Math.max(1, all);
    Split best = null;
    double highest = 0;
    ObservationCounts after = new ObservationCounts(0);
    for (int i = slots.size() - 1; i >= 0; i--) {
      addSlot(after, i, now);
      before -= slots.get(i).counts().observations;
      bad -= slots.get(i).bad();
      Split split = new Split(i, before, Math.max(0, bad / before), lull());
      double evidence = split.evidence(floor, after, 1);
      if (evidence > highest) {
        highest = evidence;
        best = split;
      }
    }
    if (highest < ChangeDetector.SUSPICION) {
      allObservations = (float) all;
      healthyShare = (float) share;
    }
    if (best == null || slots.size() - best.onset() < MIN_SLOTS) {
      return;
    }
    List<Slot> since = slots.subList(best.onset(), slots.size());
    // The median ignores a burst or two.
    double[] shares = since.stream().mapToDouble(it -> it.counts().share()).sorted().toArray();
    Slot first = since.get(0);
    after = sum(best.onset(), now);
    double growth = growth(first.start(), 0, now);
    changePoint =
        new ChangePoint(
            best.evidence(floor, after, shares[(shares.length - 1) / 2]),
            first.counts().firstBadStart,
            after.lastBadEnd,
            after.share(),
            best.normal(),
            after.badObservations,
            SuddenChange.isMoreTraffic(growth, after.share()),
            growth,
            ChangePoint.Course.STEADY);
    if (changePoint.evidence()
            >= ChangeDetector.THRESHOLD + 2 * Math.log(Math.max(1, services / FEW_SERVICES))
        && after.lastBadEnd - first.start() >= floor.lastingAt(after.share())
        && best.evidence(floor, after, sum(slots.size() - MIN_SLOTS, now).share()) > 0) {
      for (int i = 0; i < best.onset(); i++) {
        removeOldest(now);
      }
      slots.replaceAll(it -> new Slot(it.start(), first.rateBefore(), it.counts()));
      begin(changePoint);
    }
  }

  /** By which factor the traffic is below its busy rate. */
  private double lull() {
    float rate = slots.get(slots.size() - 1).rateBefore();
    return rate == 0 ? 1 : busyRate / rate;
  }

  /** The number of requests before a slot, and their share of bad ones. */
  private record Split(int onset, double before, double normal, double lull) {
    double evidence(ChangePolicy.Floor floor, ObservationCounts after, double maxShare) {
      double share = Math.min(maxShare, after.share());
      // A pooled share also rises if its worst operation is called more often.
      double usual = Math.max(Math.max(normal, MIN_CHANCE), after.expectedWeight / after.weight);
      // Expiring cache entries, or one broken client, are a larger share of the night's requests.
      usual = Math.max(usual, Math.min(MAX_OF_LULL, normal * lull / 2));
      return before < MIN_PAST_OBSERVATIONS || share < threshold(floor, usual)
          ? 0
          : Binomial.evidence(
              share, after.observations, usual, Math.min(before, MAX_PAST_OBSERVATIONS));
    }
  }

  private ObservationCounts sum(int from, long now) {
    ObservationCounts sum = new ObservationCounts(0);
    for (int i = from; i < slots.size(); i++) {
      addSlot(sum, i, now);
    }
    return sum;
  }

  private void addSlot(ObservationCounts sum, int index, long now) {
    long end = index + 1 < slots.size() ? slots.get(index + 1).start() : now;
    sum.addSeconds(
        slots.get(index).counts(), Math.max(1, (end - slots.get(index).start()) / SECOND));
  }

  void begin(ChangePoint change) {
    changePoint = change;
    normal = change.usualShare();
    healthyShare = (float) normal;
    setLevel(FACTOR * (normal + MIN_CHANCE));
    recovery = 0;
    isChanged = true;
  }

  /** Continues a larger change that has ended, if the latest requests are still not normal. */
  void takeOver(ChangePoint ended, ObservationCounts latest, ChangePolicy.Floor floor) {
    if (latest.badObservations > 1 && latest.share() >= threshold(floor, normal)) {
      slots.clear();
      begin(
          ChangePoint.of(
              ended.since(),
              latest.lastBadEnd,
              latest.share(),
              normal,
              ended.badObservations(),
              ChangePoint.Course.STEADY));
    }
  }

  /** Ends the change, if there is one. Its requests do not become normal. */
  void end() {
    earlierBad = isChanged ? changePoint.lastBad() : earlierBad;
    slots.clear();
    changePoint = ChangePoint.NONE;
    isChanged = false;
  }

  /**
   * Parses the output of {@link #save}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  void restore(String text) {
    ObservationHistory saved = new ObservationHistory();
    saved.restore(text);
    reset(saved.observations, saved.share());
  }

  /** Replaces the long-term history. */
  void reset(double count, double share) {
    end();
    observations = count;
    normal = share;
  }

  /** Serializes the long-term history as an {@link ObservationHistory} without a rate. */
  String save() {
    double count = slots.isEmpty() ? observations : Math.max(observations, allObservations);
    return Math.round(count) + " " + Math.round(1e6 * healthyShare()) + " 0";
  }

  boolean isChanged() {
    return isChanged;
  }

  boolean isOngoing() {
    return recovery < Recovery.THRESHOLD / 3;
  }

  /** An intermittent change must stay away for twice its last pause. */
  boolean hasRecovered(double evidence, long now) {
    long pause = changePoint.since() - earlierBad;
    long quiet =
        Math.max(ChangeDetector.RECOVERY_SECONDS * SECOND, pause < MAX_PAUSE ? 2 * pause : 0);
    return recovery >= evidence && now - changePoint.lastBad() >= quiet;
  }

  ChangePoint changePoint() {
    return changePoint;
  }

  double healthyShare() {
    return slots.isEmpty() ? normal : healthyShare;
  }

  /** See {@link ChangeDetector#growth}. */
  double growth(long since, double errors, long now) {
    List<Slot> some = slots.stream().filter(it -> it.counts().lastBadEnd >= since).toList();
    if (some.isEmpty() || some.get(0).rateBefore() == 0) {
      return 1;
    }
    double expected = some.get(0).rateBefore() * (double) (now - some.get(0).start()) / SECOND;
    double weight = some.stream().mapToDouble(it -> it.counts().weight).sum();
    double count = some.stream().mapToDouble(it -> it.counts().observations).sum();
    return 1 / Math.max(0, expected / weight - errors / Math.sqrt(count));
  }
}
