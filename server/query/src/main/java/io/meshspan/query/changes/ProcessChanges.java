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
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds starts, exits, pauses, and nodes that fell silent. */
final class ProcessChanges {
  /** Less time in pauses delays few requests noticeably. */
  private static final long MIN_PAUSED = Window.SECOND;

  /** Pauses are a change if they take this many times their share of the baseline. */
  private static final int PAUSE_FACTOR = 3;

  /** A node is silent after this many of its longest gaps in the baseline. */
  private static final int SILENCE_FACTOR = 2;

  private static final int MAX_PAUSES = 100_000;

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
        scan.add(ChangeType.STARTED, "first", node, node.firstAt, "sent its first spans");
      }
    }
  }

  private void reportEvents(Node node, List<ProcessEvent> events) {

    for (int i = 0; i < events.size(); i++) {
      ProcessEvent each = events.get(i);
      long next = i + 1 < events.size() ? events.get(i + 1).at() : window.end;
      long until = isStart(each) ? each.at() + Launch.STARTING : Math.max(each.at(), next);
      node.absences.add(new TimeRange(each.at(), until));
    }
    Map<String, List<ProcessEvent>> alike =
        ChangeScan.grouped(
            events.stream().filter(it -> it.at() >= window.start),
            it -> it.title() + Words.masked(it.detail()));
    alike.forEach(
        (key, all) -> {
          ProcessEvent first = all.get(0);
          String text =
              Character.toLowerCase(first.sentence().charAt(0))
                  + first.sentence().substring(1, first.sentence().length() - 1)
                  + Words.frames(first.stack(), "")
                  + (all.size() > 1 ? ", " + Words.times(all.size()) : "");
          scan.add(
                  isStart(first) ? ChangeType.STARTED : ChangeType.EXITED,
                  key + all.size(),
                  node,
                  first.at(),
                  text)
              .until(Optional.of(all.get(all.size() - 1).at()))
              .example(first.trace(), first.stack());
        });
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
        .until(Optional.of(times.getMax()))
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
    Optional<Stretch> gap = Stretch.gap(window, node.spans, SILENCE_FACTOR, settled);
    if (gap.isEmpty()) {
      return;
    }
    long from = node.lastBefore(gap.get().from());
    Optional<Long> until = gap.get().until(window).filter(any -> gap.get().to() < settled);
    long to = until.orElse(window.end - lag);
    if (!node.isAbsentAt(from + (to - from) / 2, 0) || !node.isAbsentAt(from, 2 * window.step)) {
      String text = "sent no spans for " + Words.duration(to - from) + ", and reported no exit";
      scan.add(ChangeType.SILENT, until.isPresent(), node, from, text).until(until);
      node.absences.add(new TimeRange(from, to));
    }
  }
}
