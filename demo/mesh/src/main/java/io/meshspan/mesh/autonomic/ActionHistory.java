package io.meshspan.mesh.autonomic;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The results of earlier actions. A measure that stays in force has worked if it could be taken.
 * Any other action has worked if its anomaly is gone at the next measurement. An action that has
 * failed is chosen last the next time. Not thread-safe.
 */
final class ActionHistory {
  private final Map<String, Count> byAction = new TreeMap<>();
  private final Set<HealingAction> ineffective = new HashSet<>();
  private List<Executed> pending = new ArrayList<>();

  private static final class Count {
    private int worked;
    private int done;
  }

  private record Executed(HealingAction action, Anomaly anomaly) {
    private boolean isAbout(Anomaly other) {
      return other.kind() == anomaly.kind() && other.subject().equals(anomaly.subject());
    }
  }

  /** Records an action that was executed. */
  void executed(HealingAction action, Anomaly anomaly) {
    Executed done = new Executed(action, anomaly);
    if (action.kind().revertedBy().isPresent()) {
      count(done, true);
    } else {
      pending.add(done);
    }
  }

  /** Records an action that failed. */
  void failed(HealingAction action, Anomaly anomaly) {
    count(new Executed(action, anomaly), false);
  }

  /** Evaluates earlier actions by the new measurements of what they were taken against. */
  void evaluate(List<Anomaly> scores) {
    List<Executed> previous = pending;
    pending = new ArrayList<>();
    for (Executed done : previous) {
      scores.stream()
          .filter(done::isAbout)
          .findFirst()
          .ifPresentOrElse(now -> count(done, !now.isSignificant()), () -> pending.add(done));
    }
  }

  private void count(Executed done, boolean worked) {
    String name = done.action().kind().text() + " against " + done.anomaly().kind().text();
    Count tally = byAction.computeIfAbsent(name, first -> new Count());
    tally.done++;
    if (worked) {
      tally.worked++;
      ineffective.removeIf(action -> action.target().equals(done.action().target()));
    } else {
      ineffective.add(done.action());
    }
  }

  /** The first action that is not known to be ineffective; otherwise the first. */
  HealingAction choose(List<HealingAction> candidates) {
    return candidates.stream()
        .filter(action -> !ineffective.contains(action))
        .findFirst()
        .orElse(candidates.get(0));
  }

  /** How often each action has worked against each anomaly: {@code "worked 2 of 3"}. */
  SortedMap<String, String> summary() {
    SortedMap<String, String> summary = new TreeMap<>();
    byAction.forEach(
        (name, tally) -> summary.put(name, "worked " + tally.worked + " of " + tally.done));
    return summary;
  }
}
