package io.meshspan.diagnosis.changepoint;

import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A sliding window of observations, by second. It opens with a bad observation. */
final class Window {
  /** The length of the window. It is longer while it has too few observations. */
  private static final int SECONDS = 60;

  private static final int MIN_VOTES = 20;
  private static final int MAX_SECONDS = 1_800;

  /** Oldest first. */
  final List<Tally> seconds = new ArrayList<>();

  private float votes;

  /**
   * Adds an observation. Returns false, and ignores it, if it is good and older than the window.
   */
  boolean add(Vote vote) {
    long second = vote.end() / SECOND;
    int index = seconds.size();
    while (index > 0 && seconds.get(index - 1).second > second) {
      index--;
    }
    if (index == 0 && !vote.isBad()) {
      return false;
    }
    if (index == 0 || seconds.get(index - 1).second < second) {
      seconds.add(index++, new Tally(second));
    }
    seconds.get(index - 1).add(vote);
    votes++;
    return true;
  }

  /**
   * Removes expired seconds. If {@code trims} is set, also removes leading seconds without a bad
   * request.
   */
  void slide(long now, boolean trims, Consumer<Tally> onRemoved) {
    int removed = 0;
    for (Tally oldest : seconds) {
      long age = now / SECOND - oldest.second;
      boolean isOld = age > (votes - oldest.votes >= MIN_VOTES ? SECONDS : MAX_SECONDS);
      if (!isOld && !(trims && oldest.badVotes == 0)) {
        break;
      }
      votes -= oldest.votes;
      onRemoved.accept(oldest);
      removed++;
    }
    seconds.subList(0, removed).clear();
  }

  void removeFirst(int count) {
    seconds.subList(0, count).forEach(each -> votes -= each.votes);
    seconds.subList(0, count).clear();
  }

  Tally since(long time) {
    Tally sum = new Tally(0);
    for (int i = seconds.size() - 1; i >= 0 && seconds.get(i).second >= time / SECOND; i--) {
      sum.addSecond(seconds.get(i));
    }
    return sum;
  }

  /** Sums the latest seconds until both minimums are reached. */
  Tally latest(int minSeconds, double minVotes) {
    Tally sum = new Tally(0);
    for (int i = seconds.size() - 1; i >= 0; i--) {
      if (sum.votes >= minVotes && lastSecond() - seconds.get(i).second >= minSeconds) {
        break;
      }
      sum.addSecond(seconds.get(i));
    }
    return sum;
  }

  /** Returns the length in seconds. */
  long length() {
    return lastSecond() - seconds.get(0).second;
  }

  double goodWeight() {
    return seconds.stream().mapToDouble(each -> each.weight - each.badWeight).sum();
  }

  private long lastSecond() {
    return seconds.get(seconds.size() - 1).second;
  }
}
