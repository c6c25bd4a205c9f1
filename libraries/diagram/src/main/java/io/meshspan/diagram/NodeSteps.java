package io.meshspan.diagram;

import io.meshspan.diagram.Diagram.RowType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Derives one node's changes of state, and its starts, stops, pauses and silences. */
final class NodeSteps {
  /** These say what a status is about. */
  private static final Pattern SUBJECT =
      Pattern.compile("(?!thread|code).*\\.(group\\.id|peer\\.id|chain\\.id|key|name|directory)");

  /** Other numbers are measures or positions, which differ in most reports. */
  private static final Pattern STATE =
      Pattern.compile(".*[._](id|term|epoch|ballot|generation|hash|version|voters|members)");

  private static final long MIN_SILENCE = 3_000_000_000L;
  private static final int MISSED_REPORTS = 4;

  private final Labels labels;
  private final Predicate<String> isCompared;
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, String> states = new HashMap<>();
  private final Map<String, Boolean> isOfState = new HashMap<>();

  private final Set<String> processes = new HashSet<>();

  // These are of the latest process. An agent's first reports come before its announced start.
  private boolean hasRow;
  private boolean isAnnounced;
  private boolean hasStopped;

  NodeSteps(Labels labels, Predicate<String> isCompared) {
    this.labels = labels;
    this.isCompared = isCompared;
  }

  /**
   * @param spans all of the node's, oldest first
   * @param end the time of the latest span of any node
   */
  List<Step> of(List<DiagramSpan> spans, Predicate<DiagramSpan> isKept, long end) {
    for (DiagramSpan span : spans) {
      boolean isStart = span.name().equals("mesh.node_start");
      boolean isNew =
          !span.process().isEmpty() && processes.add(span.process()) && processes.size() > 1;
      if (isNew || (isStart && (isAnnounced || hasStopped))) {
        add(span, hasStopped ? "restart" : "restart (no graceful shutdown)");
        states.clear();
        hasRow = true;
        isAnnounced = false;
        hasStopped = false;
      } else if (isStart && !hasRow) {
        add(span, "start");
      }
      isAnnounced |= isStart;
      if (span.name().equals("mesh.node_pause")) {
        steps.add(
            new Step(
                span,
                RowType.ACTION,
                "pause",
                "pause (for " + Labels.duration(span.end() - span.start()) + ")"));
      } else if (DiagramSpan.isLifecycle(span.name()) && !isStart && !hasStopped) {
        add(span, span.error().isPresent() ? "exit with an error" : "stop");
        hasStopped = true;
      } else if (DiagramSpan.isStatus(span.name())) {
        addStatus(span, isKept.test(span));
      }
    }
    addSilences(spans, end);
    return steps;
  }

  private void add(DiagramSpan span, String text) {
    steps.add(new Step(span, RowType.LIFECYCLE, "lifecycle", text));
  }

  private void addStatus(DiagramSpan span, boolean isKept) {
    Map<String, String> state = new TreeMap<>(span.attributes());
    state
        .entrySet()
        .removeIf(
            it ->
                !isOfState.computeIfAbsent(
                        it.getKey(), key -> isCompared.test(key) || STATE.matcher(key).matches())
                    && Labels.isNumeric(it.getValue()));
    Map<String, String> subject = new TreeMap<>(state);
    subject.keySet().removeIf(SUBJECT.asMatchPredicate().negate());
    if (!isKept
        && state.keySet().stream()
            .allMatch(it -> subject.containsKey(it) || DiagramSpan.NODE_KEYS.contains(it))) {
      return;
    }
    // Its role says so already.
    state
        .entrySet()
        .removeIf(
            it ->
                it.getKey().endsWith("leader.id")
                    && !isCompared.test(it.getKey())
                    && labels.nodeOf(it.getKey(), it.getValue()).equals(span.node()));
    String kind = span.family() + " " + Labels.kindOf(span.name(), Map.of());
    String text = labels.describe(span.name(), state, Set.of());
    boolean isChange = !text.equals(states.put(kind + subject, text)) && !text.isEmpty();
    if (isChange || isKept) {
      Step step =
          isChange
              ? new Step(span, RowType.STATE, kind, text)
              : new Step(span, RowType.ACTION, kind, "is still: " + text);
      step.subject = kind + subject;
      steps.add(step);
    }
  }

  /** A killed process reports nothing, but its statuses end. */
  private void addSilences(List<DiagramSpan> spans, long end) {
    long[] reports =
        spans.stream()
            .filter(it -> DiagramSpan.isStatus(it.name()))
            .mapToLong(DiagramSpan::start)
            .toArray();
    if (reports.length < MISSED_REPORTS) {
      return;
    }
    long[] gaps =
        IntStream.range(1, reports.length)
            .mapToLong(i -> reports[i] - reports[i - 1])
            .sorted()
            .toArray();
    long limit = Math.max(MIN_SILENCE, MISSED_REPORTS * gaps[3 * (gaps.length - 1) / 4]);
    for (int i = 0; i < spans.size(); i++) {
      DiagramSpan last = spans.get(i);
      boolean isOpen = i + 1 == spans.size();
      long gap = (isOpen ? end : spans.get(i + 1).start()) - last.start();
      if (gap > limit && !DiagramSpan.isLifecycle(last.name())) {
        add(last, "no status for " + (isOpen ? "at least " : "") + Labels.duration(gap));
        steps.get(steps.size() - 1).at++;
      }
    }
  }
}
