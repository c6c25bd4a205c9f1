package io.meshspan.mesh.autonomic;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The knowledge base of the loop. Not thread-safe. */
final class Knowledge {
  /** A baseline is stored again after it has changed by more than this share. */
  private static final double RELEVANT_CHANGE = 0.25;

  private final String nodeId;
  private final Map<String, Baseline> linkRtt = new HashMap<>();
  private final ActionHistory history = new ActionHistory();
  private final Map<String, Double> storedMedians = new HashMap<>();
  private final Map<String, String> storedSummaries = new HashMap<>();
  private final Set<String> seen = new TreeSet<>();
  private final Set<HealingAction> activeMeasures = new HashSet<>();
  private double svidSecondsLeft = Double.NEGATIVE_INFINITY;
  private double svidLifetime;

  Knowledge(String nodeId) {
    this.nodeId = nodeId;
  }

  Baseline rttOf(String link) {
    return linkRtt.computeIfAbsent(link, name -> new Baseline());
  }

  /** Records that a peer or link is present: it cannot be lost before that. */
  void markSeen(String subject) {
    seen.add(subject);
  }

  boolean hasSeen(String subject) {
    return seen.contains(subject);
  }

  /** The lifetime of the current certificate: its time left when it was first seen. */
  double svidLifetime(double secondsLeft) {
    if (secondsLeft > svidSecondsLeft) {
      svidLifetime = secondsLeft;
    }
    svidSecondsLeft = secondsLeft;
    return svidLifetime;
  }

  ActionHistory history() {
    return history;
  }

  /** Measures that are in force. */
  Set<HealingAction> activeMeasures() {
    return activeMeasures;
  }

  /** Updates the active measures after an action. */
  void record(HealingAction action) {
    action
        .kind()
        .reverts()
        .ifPresent(kind -> activeMeasures.remove(new HealingAction(kind, action.target())));
    if (action.kind().revertedBy().isPresent()) {
      activeMeasures.add(action);
    }
  }

  /** The baselines and the results of actions that have changed since they were stored. */
  SortedMap<String, String> insights() {
    SortedMap<String, String> insights = new TreeMap<>();
    linkRtt.forEach(
        (link, baseline) -> {
          if (hasChanged(link, baseline)) {
            insights.put(
                "baseline.rtt." + link,
                String.format(
                    Locale.ROOT, "%.2f ms ±%.2f", baseline.median(), baseline.deviation()));
          }
        });
    history
        .summary()
        .forEach(
            (name, summary) -> {
              if (!summary.equals(storedSummaries.get(name))) {
                insights.put("experience." + nodeId + "." + name.replace(' ', '_'), summary);
              }
            });
    return insights;
  }

  private boolean hasChanged(String link, Baseline baseline) {
    Double stored = storedMedians.get(link);
    return baseline.isKnown()
        && (stored == null
            || Math.abs(baseline.median() - stored) > Math.max(0.5, RELEVANT_CHANGE * stored));
  }

  /** Marks the current insights as stored. */
  void markStored() {
    storedSummaries.putAll(history.summary());
    linkRtt.forEach(
        (link, baseline) -> {
          if (hasChanged(link, baseline)) {
            storedMedians.put(link, baseline.median());
          }
        });
  }
}
