package io.meshspan.query.changes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Orders the stories of a report, and chooses the lines of its summary.
 *
 * @param focus lines with these words matter more
 */
record Summary(Window window, Set<String> focus) {
  private static final int MAX_LINES = 5;

  /** Healthy systems have slowdowns that are shorter than this. */
  private static final long BRIEF = 45 * Window.SECOND;

  /** Returns the lines story by story. Each story begins with its lines of the summary. */
  List<Line> order(List<Line> lines) {
    lines.forEach(it -> it.score = scoreOf(it));
    List<List<Line>> stories =
        new ArrayList<>(ChangeScan.grouped(lines.stream(), it -> it.origin).values());
    stories.sort(Comparator.comparingDouble(it -> -scoreOf(it)));
    for (int i = 0; i < MAX_LINES && !lines.isEmpty(); i++) {
      extend(lines, stories.get(0).get(0).origin);
    }
    stories.sort(Comparator.comparing(it -> !it.get(0).origin.isInSummary));
    Comparator<Line> inStory =
        Comparator.comparing((Line it) -> it != it.origin)
            .thenComparing(it -> !it.isInSummary)
            .thenComparingLong(it -> it.at);
    return stories.stream().flatMap(it -> it.stream().sorted(inStory)).toList();
  }

  /** The importance of its rank and weight, corrected by its time and by the focus. */
  private double scoreOf(Line line) {
    Fact fact = line.fact;
    double score = fact.rank.importance() + 0.9 * fact.weight / (1 + fact.weight);
    boolean hasEnded = line.end != Long.MAX_VALUE;
    boolean isMinor = fact.rank == Rank.SIGN || fact.type == ChangeType.SLOWER;
    boolean isBrief =
        hasEnded && line.end - line.at < Math.min(BRIEF, (window.end - window.start) / 8);
    boolean isEarlier =
        fact.type == ChangeType.SETTING
            ? !fact.isNear(window.eventsFrom, window.end, 0)
            : line.end < (fact.isEvent() ? window.eventsFrom : window.start);
    if (isEarlier || isPartOfRollout(line)) {
      score = 0.2 * score / (1 + score);
    } else if (line == line.origin
        && isMinor
        && (isBrief || (hasEnded && fact.rank == Rank.SIGN))) {
      score = Math.min(score, 0.9);
    } else if (isBrief && !fact.isEvent() && fact.rank != Rank.CAUSE) {
      score -= 1;
    } else if (line.at < window.start - Stories.SLACK - window.step && fact.rank != Rank.PLANNED) {
      score -= 0.5;
    }
    return score
        + (!fact.subject.isEmpty() && focus.contains(fact.subject) ? 2 : 0)
        + (focus.contains(fact.source) ? fact.type == ChangeType.NEW ? 2 : 0.75 : 0)
        + (score >= 1 && !Collections.disjoint(focus, line.words) ? 0.5 : 0);
  }

  /** Every restart has effects, and only those that outlast it are news. */
  private boolean isPartOfRollout(Line line) {
    Fact origin = line.origin.fact;
    Rank rank = line.fact.rank;
    if (origin.rank != Rank.PLANNED
        || line == line.origin
        || rank == Rank.ORIGIN
        || line.fact.isOutage) {
      return false;
    } else if (rank == Rank.PLANNED) {
      boolean staysDown = line.end == Long.MAX_VALUE && line.fact.node.isMember;
      return origin.type == ChangeType.SETTING
          && line.fact.type != ChangeType.SETTING
          && !staysDown;
    }
    return origin.isNear(line.at, Stories.AT_ONCE + window.step, Stories.SLACK + window.step)
        && (rank == Rank.SIGN || origin.isNear(line.end, Stories.WARM_UP, Stories.WARM_UP));
  }

  /** That of its best line, and a little for each other one that is not folded. */
  private static double scoreOf(List<Line> story) {
    return story.stream().mapToDouble(it -> it.score).max().orElseThrow()
        + 0.3 * Math.log1p((double) story.stream().filter(it -> it.score >= 1).count());
  }

  /** Adds the best line that still fits, and its origin. It prefers the story of {@code top}. */
  private static void extend(List<Line> lines, Line top) {
    List<Line> chosen = lines.stream().filter(it -> it.isInSummary).toList();
    lines.stream()
        .filter(it -> !it.isInSummary && it.score >= 1)
        .filter(it -> it.fact.type != ChangeType.NEW || repetitionsOf(it, chosen) < 1.5)
        .filter(
            it -> chosen.size() + (it == it.origin || it.origin.isInSummary ? 1 : 2) <= MAX_LINES)
        .max(
            Comparator.comparingDouble(
                it -> it.score + (it.origin == top ? 0.5 : 0) - repetitionsOf(it, chosen)))
        .ifPresent(
            it -> {
              it.isInSummary = true;
              it.origin.isInSummary = true;
            });
  }

  /** A line adds little to others of its type. */
  private static double repetitionsOf(Line line, List<Line> chosen) {
    return chosen.stream()
        .filter(it -> it.fact.type == line.fact.type && it.fact.source.equals(line.fact.source))
        .mapToDouble(it -> it.origin == line.origin ? 0.9 : 0.3)
        .sum();
  }

  /** Which lines a report keeps at its limit: the highest. */
  static double priorityOf(Line line) {
    return line.score + (line.isInSummary ? 20 : line.fact.isEvent() ? 10 : 0);
  }
}
