package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.query.analysis.Pause;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.runtime.ProcessEvent;
import io.meshspan.query.runtime.ProcessHistory;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds starts, exits, pauses, and nodes that fell silent. */
final class ProcessChanges {
  /** Less time in pauses delays few requests noticeably. */
  private static final long MIN_PAUSED = Window.SECOND;

  private static final int MISSED_BEATS = 3;

  /** Peers and callers time out after this long. */
  private static final long LONG_PAUSE = 3 * Window.SECOND;

  /** Pauses are a change if they take this many times their share of the baseline. */
  private static final int PAUSE_FACTOR = 3;

  /** A node is silent after this many of its longest gaps in the baseline. */
  private static final int SILENCE_FACTOR = 2;

  private static final int MAX_PAUSES = 100_000;

  /** An event, when the process was last seen or started, and when it ran again. */
  private record Downtime(ProcessEvent event, long at, Optional<Long> back) {}

  private final ChangeScan scan;
  private final Window window;
  private final Map<Node, ProcessHistory> histories = new HashMap<>();
  private final Map<Node, List<ProcessEvent>> pauses = new HashMap<>();
  private int pauseCount;

  /** A process that learns its node goes on under another name. */
  private final Set<Node> pending = new HashSet<>();

  ProcessChanges(ChangeScan scan) {
    this.scan = scan;
    window = scan.window;
  }

  void add(Node node, Resource owner, SpanCursor span, SpanFields fields) {
    if (owner.text(ProcessIdentity.NODE_ID).isEmpty() && Launch.read(fields).isPending()) {
      pending.add(node);
    }
    if (!span.series().name().equals(SpanNames.MESH_NODE_PAUSE)) {
      histories.computeIfAbsent(node, any -> new ProcessHistory()).add(owner, span, fields);
    } else if (scan.hasRoom(pauseCount++, MAX_PAUSES, "pauses")) {
      pauses
          .computeIfAbsent(node, any -> new ArrayList<>())
          .add(ProcessEvent.pause(Pause.of(span, fields)));
    }
  }

  void report() {
    for (Node node : scan.nodes()) {
      List<ProcessEvent> events =
          histories.containsKey(node) ? histories.get(node).events(window.whole()) : List.of();
      reportEvents(node, events);
      reportPauses(node, events);
      if (!pending.contains(node)) {
        reportSilence(node);
      }
      if (events.isEmpty() && node.firstAt > window.start + Launch.STARTING) {
        scan.add(ChangeType.STARTED, node.service(), node, node.firstAt, "sent its first spans")
            .until(Optional.of(node.firstAt))
            .rank(node.isMember ? Rank.PLANNED : Rank.MINOR);
      }
    }
  }

  /** An exit or a crash is one fact with the start after it. */
  private void reportEvents(Node node, List<ProcessEvent> events) {
    List<Downtime> all = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      ProcessEvent each = events.get(i);
      boolean isBack = !isStart(each) && i + 1 < events.size() && isStart(events.get(i + 1));
      Optional<Long> back =
          isStart(each) || isBack
              ? Optional.of(events.get(isBack ? ++i : i).at())
              : Optional.empty();
      long last = lastBeforeGap(node, each.at());
      long at = each.type() == ProcessEvent.Type.START_AFTER_CRASH && last > 0 ? last : each.at();
      node.absences.add(
          new TimeRange(at, back.map(it -> it + Launch.STARTING).orElse(Math.max(at, window.end))));
      if (each.type() == ProcessEvent.Type.START
          ? at >= window.start
          : window.isShortlyBefore(back.orElse(at))) {
        all.add(new Downtime(each, at, back));
      }
    }
    ChangeScan.grouped(
            all.stream(),
            it ->
                it.event().title()
                    + Words.masked(it.event().detail())
                    + (it.back().orElse(window.end) < window.start))
        .forEach((key, alike) -> report(node, key, alike));
  }

  /** The last span of the process before a start. The new one may have sent some already. */
  private long lastBeforeGap(Node node, long start) {
    for (int i = window.indexOf(start); i >= window.indexOf(start - Launch.STARTING); i--) {
      if (node.spans[i] == 0) {
        return node.lastBefore(i);
      }
    }
    return node.lastBefore(window.indexOf(start));
  }

  private void report(Node node, String key, List<Downtime> alike) {
    ProcessEvent event = alike.get(0).event();
    long at = alike.get(0).at();
    Optional<Long> back = alike.get(alike.size() - 1).back();
    boolean isCrash =
        event.type() == ProcessEvent.Type.FAILURE
            || event.type() == ProcessEvent.Type.START_AFTER_CRASH;
    String sentence = event.sentence().replaceFirst("\\.$", "");
    String text =
        (event.type() == ProcessEvent.Type.START_AFTER_CRASH
                ? "stopped without shutting down"
                : event.type() == ProcessEvent.Type.STOP
                        || (!isCrash && event.detail().startsWith("SIGTERM"))
                    ? "shut down gracefully"
                    : Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1))
            + Words.frame(event.stack())
            + (alike.size() > 1 ? ", " + Words.times(alike.size()) : "")
            + alike
                .get(0)
                .back()
                .filter(it -> it > at)
                .map(it -> ", and was back after " + Words.duration(it - at))
                .orElse("");
    ChangeType type =
        event.type() == ProcessEvent.Type.START ? ChangeType.STARTED : ChangeType.EXITED;
    Fact fact =
        scan.add(
                type,
                List.of(node.isMember ? "" : node.service(), key, back.isPresent()),
                node,
                at,
                text)
            .until(back)
            .example(event.trace(), event.stack())
            .rank(isCrash ? Rank.ORIGIN : Rank.PLANNED)
            .weight(back.isPresent() ? alike.size() - 1 : 1);
    fact.doneAt = back.orElse(at);
  }

  private static boolean isStart(ProcessEvent event) {
    return event.type() == ProcessEvent.Type.START
        || event.type() == ProcessEvent.Type.START_AFTER_CRASH;
  }

  private void reportPauses(Node node, List<ProcessEvent> events) {
    float[] seconds = new float[window.steps];
    List<ProcessEvent> inRange = new ArrayList<>();
    for (ProcessEvent each : pauses.getOrDefault(node, List.of())) {
      boolean isStarting =
          events.stream()
              .anyMatch(
                  it ->
                      isStart(it) && each.at() >= it.at() && each.at() - it.at() < Launch.STARTING);
      if (!isStarting || length(each) >= MIN_PAUSED) {
        seconds[window.indexOf(each.at())] += (float) (length(each) / 1e9);
        if (each.at() >= window.start) {
          inRange.add(each);
        }
      }
    }
    long total = inRange.stream().mapToLong(ProcessChanges::length).sum();
    if (total < MIN_PAUSED + PAUSE_FACTOR * window.before(seconds) * window.ratio() * 1e9) {
      return;
    }
    ProcessEvent longest = Collections.max(inRange, Comparator.comparing(ProcessChanges::length));
    // Short pauses before a long one are not its onset.
    LongSummaryStatistics times =
        inRange.stream()
            .filter(each -> 4 * length(each) >= length(longest))
            .mapToLong(ProcessEvent::at)
            .summaryStatistics();
    inRange.forEach(each -> node.absences.add(new TimeRange(each.at(), each.at() + length(each))));
    String text =
        longest.sentence().replaceFirst("^Pause", "whole-process pause").replaceFirst("\\.$", "")
            + (inRange.size() == 1
                ? ""
                : "; " + inRange.size() + " pauses took " + Words.duration(total));
    scan.add(
            ChangeType.PAUSED,
            List.of(longest.title(), Math.getExponent((double) total) / 2),
            node,
            times.getMin(),
            text)
        .until(Optional.of(times.getMax() + length(longest)))
        .rank(total >= LONG_PAUSE ? Rank.ORIGIN : Rank.SIGN)
        .weight(total / 1e10)
        .chart(() -> window.chart("seconds paused", i -> seconds[i]))
        .example(longest.trace(), "");
  }

  private static long length(ProcessEvent pause) {
    return pause.durationNanos().orElseThrow();
  }

  private void reportSilence(Node node) {
    NodeDirectory nodes = scan.queries.nodes();
    long lag = nodes.lagAt(window.end, nodes.keyOf(nodes.processOf(node.resource), node.nodeId));
    int settled = window.settled - (int) Math.min(window.steps, lag / window.step);
    // Earlier gaps in a heartbeat were a slow start or a fault, and are no excuse.
    float[] counts = node.spans.clone();
    double meanGap = 0;
    if (node.hasHeartbeat && node.firstAt < window.start) {
      int first = window.indexOf(node.firstAt);
      int last = window.indexOf(node.lastBefore(window.first));
      meanGap =
          (last + 1.0 - first)
              / (double) IntStream.rangeClosed(first, last).filter(i -> counts[i] > 0).count();
      Arrays.fill(counts, first, Math.max(first, last + 1), 1);
    }
    double minSteps = MISSED_BEATS * meanGap;
    Optional<Stretch> gap =
        Stretch.gap(window, counts, SILENCE_FACTOR, settled).filter(it -> it.length() >= minSteps);
    if (gap.isEmpty()) {
      return;
    }
    long from = node.lastBefore(gap.get().from());
    Optional<Long> until = gap.get().until(window).filter(any -> gap.get().to() < settled);
    long to = until.orElse(window.end - lag);
    if (!node.isAbsentAt(from + (to - from) / 2, 0) || !node.isAbsentAt(from, 2 * window.step)) {
      // A replica that sends only the spans of its requests announces no stop.
      boolean isQuiet = !node.isMember && !node.hasHeartbeat && !histories.containsKey(node);
      boolean isReplaced =
          isQuiet
              && scan.replicasOf(node).stream()
                  .anyMatch(it -> it != node && it.lastAt() > (from + to) / 2 && it.firstAt < to);
      String text =
          "sent no spans for "
              + Words.duration(to - from)
              + (isReplaced
                  ? ", while other instances did"
                  : isQuiet ? "" : ", and reported no exit");
      Object same = List.of(node.isMember ? "" : node.service(), isReplaced, until.isPresent());
      scan.add(ChangeType.SILENT, same, node, from, text)
          .until(until)
          .rank(isReplaced ? Rank.MINOR : isQuiet ? Rank.CAUSE : Rank.ORIGIN)
          .weight(1);
      node.absences.add(new TimeRange(from, to));
    }
  }
}
