package io.meshspan.query.changes;

import io.meshspan.model.group.GroupReport;
import io.meshspan.query.changes.TypedSpans.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the elections in a node's reports about its group. They need no baseline.
 *
 * @param key the attribute that names the leader
 * @param samples oldest first
 */
record LeaderChanges(ChangeScan scan, String group, Declarations.Key key, List<Sample> samples) {
  /** Returns whether the range has an election. Those that ended before it are another line. */
  boolean report() {
    int[] led = IntStream.range(0, samples.size()).filter(i -> !leader(i).isEmpty()).toArray();
    if (led.length == 0) {
      return false;
    }
    int early =
        IntStream.of(led).filter(i -> !scan.window.isShortlyBefore(at(i))).max().orElse(led[0]);
    int late = IntStream.of(led).filter(i -> at(i) < scan.window.eventsFrom).max().orElse(led[0]);
    report(early, late);
    return report(late, samples.size() - 1);
  }

  /** Takes two indexes. The first sample has a leader. */
  private boolean report(int from, int to) {
    List<String> leaders = new ArrayList<>(List.of(leader(from)));
    List<Sample> changes = new ArrayList<>();
    long leaderless = 0;
    long term = samples.get(from).report().term();
    for (int i = from + 1; i <= to; i++) {
      Sample each = samples.get(i);
      boolean isNew =
          !leader(i).isEmpty()
              && (!leader(i).equals(leaders.get(leaders.size() - 1))
                  || each.report().term() > term);
      if (isNew) {
        leaders.add(leader(i));
        term = each.report().term();
      }
      if (isNew || !leader(i).equals(leader(i - 1))) {
        changes.add(each);
      }
      leaderless += leader(i - 1).isEmpty() ? at(i) - at(i - 1) : 0;
    }
    if (changes.isEmpty()) {
      return false;
    }
    String gap = leaderless < Window.SECOND ? "" : Words.duration(leaderless);
    String text =
        leaders.size() == 1
            ? "lost its " + key.label() + " " + leader(from) + (gap.isEmpty() ? "" : " for " + gap)
            : "new %s: %s".formatted(key.label(), Words.sequence(leaders))
                + (term == GroupReport.NO_TERM ? "" : ", in term " + term)
                + (gap.isEmpty() ? "" : ", after " + gap + " without one");
    boolean isOver = !leader(to).isEmpty();
    Sample first = changes.get(0);
    Object same =
        List.of(group, leaders.size() == 1, leader(to), term, at(to) < scan.window.eventsFrom);
    scan.add(ChangeType.STATE, same, first.node(), first.at(), (text + " " + group).strip())
        .until(Optional.of(changes.get(changes.size() - 1).at()).filter(any -> isOver))
        .example(first.trace(), "")
        .source(Fact.LEADER)
        .weight(3 * leaders.size());
    return true;
  }

  private String leader(int i) {
    return samples.get(i).fields().text(key.name());
  }

  private long at(int i) {
    return samples.get(i).at();
  }
}
