package io.meshspan.query.changes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups lines into stories, and chooses those of the summary. A story is a likely origin, and the
 * lines that are related to it by a process, a peer, a trace or a subject, and began with or after
 * it.
 */
final class Stories {
  private static final int MAX_SUMMARY = 5;

  /** An effect may be seen this long before its origin, and go on for this long after it. */
  private static final long SLACK = 20 * Window.SECOND;

  /** In one cluster, what begins this soon after a cause needs no other relation to it. */
  private static final long AT_ONCE = 10 * Window.SECOND;

  /** A process is slow for this long after its start. */
  private static final long WARM_UP = 120 * Window.SECOND;

  /** Only this many lines can explain others, which bounds the comparisons. */
  private static final int MAX_ORIGINS = 300;

  private final Window window;
  private final Set<String> focus;

  /** The first line of each line's story. */
  private final Map<Line, Line> origins = new LinkedHashMap<>();

  private final Map<Line, Double> scores = new HashMap<>();
  private final Set<Line> summary = new HashSet<>();

  /** Lines with a word of the focus, such as an incident's subject, matter more. */
  Stories(List<Line> lines, Window window, Set<String> focus) {
    this.window = window;
    this.focus = focus;
    List<Line> nearestFirst = new ArrayList<>(lines);
    nearestFirst.sort(
        Comparator.comparing((Line it) -> it.fact.rank)
            .reversed()
            .thenComparing(it -> it.fact.type != ChangeType.SETTING)
            .thenComparingLong(it -> it.at));
    for (Line line : nearestFirst) {
      Line origin =
          origins.keySet().stream()
              .limit(MAX_ORIGINS)
              .filter(it -> explains(it, line) && isDuring(origins.get(it), line))
              .findFirst()
              .map(origins::get)
              .orElse(line);
      origins.put(line, origin);
      scores.put(line, scoreOf(line, origin));
    }
  }

  private boolean explains(Line first, Line next) {
    Rank rank = first.fact.rank;
    if (rank == Rank.PLANNED && next.fact.rank == Rank.PLANNED) {
      // The steps of one rollout.
      return isOfService(first, next)
          && next.at >= first.at - WARM_UP
          && next.at <= first.fact.doneAt + WARM_UP;
    }
    // The time of a planned change is exact, but others are noticed late.
    long earliest = first.at - window.step - (rank == Rank.PLANNED ? 0 : SLACK);
    boolean isInTime = first.at != Fact.STANDING && next.at >= earliest && isDuring(first, next);
    // A rate that changes, or a weak sign, is rarely the cause of anything else.
    if (!isInTime || (rank.compareTo(Rank.HARM) < 0 && !isTraffic(first, next))) {
      return false;
    } else if (!first.fact.subject.isEmpty()) {
      return next.words.contains(first.fact.subject);
    } else if (!next.fact.subject.isEmpty() && rank.compareTo(Rank.ORIGIN) < 0) {
      return false;
    }
    boolean isAtOnce =
        rank == Rank.PLANNED
            ? first.end != Long.MAX_VALUE || next.at - first.fact.doneAt <= AT_ONCE
            : Math.abs(next.at - first.at) <= AT_ONCE;
    return Stream.concat(first.nodes.stream(), first.peers.stream())
            .anyMatch(it -> next.nodes.contains(it) || next.peers.contains(it))
        || !Collections.disjoint(first.fact.callers, next.nodes)
        || (rank.compareTo(Rank.CAUSE) >= 0 && isAtOnce && isOfCluster(first, next));
  }

  private boolean isDuring(Line first, Line next) {
    return next.at == Fact.STANDING
        || next.at - (next.fact.rank == Rank.PLANNED ? WARM_UP : SLACK) - window.step <= first.end;
  }

  private boolean isTraffic(Line first, Line next) {
    return first.fact.type == next.fact.type
        && first.fact.type == ChangeType.MORE
        && next.at - first.at <= SLACK + window.step;
  }

  private static boolean isOfService(Line a, Line b) {
    return a.fact.node.mesh.equals(b.fact.node.mesh)
        && a.fact.node.service().equals(b.fact.node.service());
  }

  private static boolean isOfCluster(Line a, Line b) {
    return isOfService(a, b)
        || (a.fact.node.isMember
            && b.fact.node.isMember
            && a.fact.node.mesh.equals(b.fact.node.mesh));
  }

  /** The importance of its rank, corrected by its time and the focus. Below 1, it is folded. */
  private double scoreOf(Line line, Line origin) {
    Rank rank = line.fact.rank;
    boolean isHarmAtMost = rank.compareTo(Rank.HARM) <= 0 || line.fact.type == ChangeType.SLOWER;
    // Every restart has effects, and only those that outlast it are news.
    boolean isOfRestart =
        origin.fact.rank == Rank.PLANNED
            && rank != Rank.ORIGIN
            && line != origin
            && (rank == Rank.PLANNED
                ? line.fact.type != ChangeType.SETTING && origin.fact.type == ChangeType.SETTING
                : line.at - SLACK - window.step <= origin.fact.doneAt
                    && (rank == Rank.SIGN || line.end - WARM_UP <= origin.fact.doneAt));
    boolean isBrief =
        line.end != Long.MAX_VALUE && line.end - line.at < (window.end - window.start) / 8;
    double score = rank.importance() + 0.9 * line.fact.weight / (1 + line.fact.weight);
    boolean isPast =
        line.end < window.start
            || (rank == Rank.PLANNED
                && line.fact.doneAt < window.start
                && line.fact.type == ChangeType.SETTING);
    if (isOfRestart || isPast) {
      score = 0.2 * score / (1 + score);
    } else if (isHarmAtMost && isBrief && !line.fact.isEvent()) {
      score = origin == line ? Math.min(score, 0.9) : score - 1;
    } else if (rank == Rank.SIGN && line.end != Long.MAX_VALUE && origin == line) {
      score -= 1;
    } else if (line.at < window.start - SLACK - window.step && rank != Rank.PLANNED) {
      score -= 0.5;
    }
    boolean isOfSubject = !line.fact.subject.isEmpty() && focus.contains(line.fact.subject);
    return score
        + (isOfSubject ? 2 : 0)
        + (focus.contains(line.fact.source) ? 0.75 : 0)
        + (score >= 1 && !Collections.disjoint(focus, line.words) ? 0.5 : 0);
  }

  /** Story by story, the most important first. Each begins with its lines of the summary. */
  List<Line> inOrder() {
    List<List<Line>> stories =
        new ArrayList<>(ChangeScan.grouped(origins.keySet().stream(), origins::get).values());
    Map<Line, Double> ofStories = new HashMap<>();
    stories.forEach(it -> ofStories.put(it.get(0), scoreOf(it)));
    stories.sort(Comparator.comparing(it -> -ofStories.get(it.get(0))));
    for (int i = 0; i < MAX_SUMMARY && summary.size() < MAX_SUMMARY && !stories.isEmpty(); i++) {
      extendSummary(stories.get(0).get(0));
    }
    for (List<Line> story : stories) {
      story
          .subList(1, story.size())
          .sort(Comparator.comparing((Line it) -> !isInSummary(it)).thenComparingLong(it -> it.at));
    }
    stories.sort(Comparator.comparing(it -> !isInSummary(it.get(0))));
    return stories.stream().flatMap(List::stream).collect(Collectors.toCollection(ArrayList::new));
  }

  /** Its best line, and a little for the others that are not folded. */
  private double scoreOf(List<Line> story) {
    double best = story.stream().mapToDouble(scores::get).max().orElseThrow();
    return best
        + 0.3 * Math.log1p((double) story.stream().filter(it -> scores.get(it) >= 1).count());
  }

  /** Adds the best line that is left, and its origin. */
  private void extendSummary(Line top) {
    origins.keySet().stream()
        .filter(it -> !isInSummary(it) && scores.get(it) >= 1)
        .filter(
            it ->
                summary.size() < MAX_SUMMARY - 1
                    || origins.get(it) == it
                    || isInSummary(origins.get(it)))
        .max(
            Comparator.comparingDouble(
                it -> scores.get(it) + (origins.get(it) == top ? 0.5 : 0) - repetitionsOf(it)))
        .ifPresent(it -> Collections.addAll(summary, it, origins.get(it)));
  }

  /** A line adds little to others of its type. */
  private double repetitionsOf(Line line) {
    return summary.stream()
        .filter(it -> it.fact.type == line.fact.type && it.fact.source.equals(line.fact.source))
        .mapToDouble(it -> origins.get(it) == origins.get(line) ? 0.9 : 0.3)
        .sum();
  }

  boolean isInSummary(Line line) {
    return summary.contains(line);
  }

  /** Which lines a report keeps at its limit: the highest. */
  double priorityOf(Line line) {
    return scores.get(line) + (isInSummary(line) ? 20 : line.fact.isEvent() ? 10 : 0);
  }

  Line originOf(Line line) {
    return origins.get(line);
  }
}
