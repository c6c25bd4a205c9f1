package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.query.analysis.Pause;
import io.meshspan.query.runtime.ProcessEvent;
import io.meshspan.query.runtime.ProcessHistory;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds starts, exits and pauses. */
final class ProcessChanges {
  /** Less time in pauses delays few requests noticeably. */
  private static final long MIN_PAUSED = Window.SECOND;

  /** Peers and callers time out after this long. */
  private static final long LONG_PAUSE = 3 * Window.SECOND;

  /** Pauses are a change if they take this many times their share of the baseline. */
  private static final int PAUSE_FACTOR = 3;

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
        Silences.report(scan, node, histories.containsKey(node));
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
      long last =
          each.type() == ProcessEvent.Type.START_AFTER_CRASH ? lastBeforeGap(node, each.at()) : 0;
      long at = last > 0 ? last : each.at();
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
                    + (it.back().orElse(window.end) < window.eventsFrom))
        .forEach((key, alike) -> report(node, key, alike));
  }

  /** The last span of the process before a start. The new one may have sent some already. */
  private long lastBeforeGap(Node node, long start) {
    for (int i = window.indexOf(start); i >= window.indexOf(start - Launch.STARTING); i--) {
      if (node.spans[i] == 0) {
        return scan.lastSpanBefore(node, i);
      }
    }
    return scan.lastSpanBefore(node, window.indexOf(start));
  }

  private void report(Node node, String key, List<Downtime> alike) {
    ProcessEvent event = alike.get(alike.size() - 1).event();
    long at = alike.get(0).at();
    Optional<Long> back = alike.get(alike.size() - 1).back();
    List<TimeRange> steps =
        alike.stream()
            .map(it -> new TimeRange(it.at(), Math.max(it.at(), it.back().orElse(0L))))
            .toList();
    long longest =
        steps.stream()
            .mapToLong(it -> it.endEpochNanos() - it.startEpochNanos())
            .max()
            .orElseThrow();
    boolean isCrash =
        event.type() == ProcessEvent.Type.FAILURE
            || event.type() == ProcessEvent.Type.START_AFTER_CRASH;
    String sentence = event.sentence().replaceFirst("\\.$", "");
    String text =
        switch (event.type()) {
          case START -> "a new process";
          case START_AFTER_CRASH -> "stopped without shutting down";
          default ->
              !isCrash && event.detail().startsWith("SIGTERM")
                  ? "shut down gracefully"
                  : Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
        };
    text += Words.frame(event.stack()) + (alike.size() > 1 ? ", " + Words.times(alike.size()) : "");
    if (back.isEmpty()) {
      text += node.isMember || alike.size() > 1 ? ", and is still down" : "";
    } else if (longest > 0) {
      text +=
          ", and was back after " + (alike.size() > 1 ? "up to " : "") + Words.duration(longest);
    }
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
    fact.steps = steps;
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
}
