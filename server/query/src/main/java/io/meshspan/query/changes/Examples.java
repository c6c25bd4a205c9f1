package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.analysis.SelfTime;
import io.meshspan.query.changes.OperationScan.Place;
import io.meshspan.query.heatmap.TopTraces;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads some traces of each shift, and some of its baseline. They show its onset, its errors and
 * samples, and whether it only follows from another shift.
 */
final class Examples {
  /** The traces that a report reads whole, at about a millisecond each. */
  private static final int MAX_TRACES = 400;

  private static final int MIN_OF_SHIFT = 2;
  private static final int MAX_OF_SHIFT = 12;

  /** The spans that a remote store sends, from which the traces are chosen. */
  private static final long MAX_REMOTE_SPANS = 100_000;

  /**
   * A span, and what its trace says about it.
   *
   * @param callee the node that served it, if it is a call
   * @param origin the shift that it follows from: of a descendant, or for a rate, of an ancestor
   */
  record Example(
      Span span, int children, SelfTime self, Optional<Shift> origin, Optional<Node> callee) {}

  /** The examples of one shift. */
  static final class Choice {
    private final TopTraces shiftedIds;
    private final TopTraces usualIds;
    final List<Example> shifted = new ArrayList<>();
    final List<Example> usual = new ArrayList<>();

    /** The first span of the shift on each node; for a drop, the last one before it. */
    final Map<Node, Long> onsets = new HashMap<>();

    private Choice(int size) {
      shiftedIds = new TopTraces(size);
      usualIds = new TopTraces(size);
    }
  }

  private final ChangeScan scan;
  private final Window window;
  private final OperationScan operations;
  private final Map<Operation, List<Shift>> shifts = new HashMap<>();
  private final Map<Shift, Choice> choices = new LinkedHashMap<>();

  private Examples(ChangeScan scan, OperationScan operations) {
    this.scan = scan;
    this.operations = operations;
    window = scan.window;
  }

  static Map<Shift, Choice> of(ChangeScan scan, OperationScan operations, List<Shift> shifts) {
    Examples examples = new Examples(scan, operations);
    if (!shifts.isEmpty()) {
      int size = Math.max(MIN_OF_SHIFT, Math.min(MAX_OF_SHIFT, MAX_TRACES / 2 / shifts.size()));
      for (Shift each : shifts) {
        examples.shifts.computeIfAbsent(each.operation, any -> new ArrayList<>()).add(each);
        examples.choices.put(each, new Choice(size));
      }
      examples.choose();
      examples.read();
    }
    return examples.choices;
  }

  private void choose() {
    Set<String> names = new HashSet<>();
    Set<String> services = new HashSet<>();
    long spans = 0;
    for (Operation each : shifts.keySet()) {
      names.add(each.key.name());
      services.add(each.key.service());
      spans += (long) new Stretch(0, window.steps).sum(each.sum(each.nodes.keySet()).spans);
    }
    SpanPredicate wanted =
        scan.named(
                name ->
                    names.contains(OperationNames.withoutIds(name))
                        || names.stream().anyMatch(it -> OperationNames.mayHaveRoute(name, it)))
            .and(new SpanPredicate.OnService(services::contains));
    scan.queries.observeSample(
        operations.columns().projection(window.whole(), wanted),
        scan.queries.isStoreRemote()
            ? TraceIdSample.within(MAX_REMOTE_SPANS, spans)
            : TraceIdSample.ALL,
        scan.inTime(this::offer));
  }

  private void offer(SpanCursor span) {
    SpanFields fields = operations.columns().fieldsOf(span);
    SeriesKey series = span.series();
    long at = span.startEpochNanos();
    Node node = scan.node(series.resource(), span, fields);
    Place place = operations.find(node, series.name(), series.kind(), fields);
    if (place == null) {
      return;
    }
    SpanOutcome outcome = SpanOutcome.of(series.status(), fields);
    for (Shift shift : shifts.getOrDefault(place.operation(), List.of())) {
      Choice choice = choices.get(shift);
      if (isOf(shift, place, at, span.durationNanos(), outcome)) {
        choice.shiftedIds.offer(TopTraces.samplePriority(span.traceId()), span.traceId());
        choice.onsets.merge(node, at, shift.isDrop() ? Math::max : Math::min);
      } else if (outcome == SpanOutcome.SUCCESS && !shift.isDrop() && window.isBaseline(at)) {
        choice.usualIds.offer(TopTraces.samplePriority(span.traceId()), span.traceId());
      }
    }
  }

  /** The examples of a drop are from before it. */
  private boolean isOf(Shift shift, Place place, long at, long nanos, SpanOutcome outcome) {
    int step = window.indexOf(at);
    return (shift.isDrop() ? step < shift.stretch.from() : shift.stretch.contains(step))
        && switch (shift.type) {
          case FAILING -> outcome == shift.outcome;
          case SLOWER ->
              outcome == SpanOutcome.SUCCESS && place.operation().isSlow(place.series(), nanos);
          default -> true;
        }
        && shift.nodes.contains(place.node());
  }

  private void read() {
    Map<TraceId, Set<Shift>> wanted = new LinkedHashMap<>();
    choices.forEach(
        (shift, choice) ->
            Stream.of(choice.shiftedIds, choice.usualIds)
                .flatMap(each -> each.highestFirst().stream())
                .forEach(id -> wanted.computeIfAbsent(id, any -> new HashSet<>()).add(shift)));
    scan.read(wanted.keySet(), trace -> add(new TraceTree(trace), wanted.get(trace.id())));
  }

  private void add(TraceTree tree, Set<Shift> wanted) {
    List<List<Shift>> shiftsOfSpans = new ArrayList<>();
    Map<Shift, Integer> shifted = new HashMap<>();
    Map<Shift, Integer> usual = new HashMap<>();
    for (int i = 0; i < tree.size(); i++) {
      Span span = tree.span(i);
      SpanFields fields = SpanFields.of(span);
      SpanOutcome outcome = SpanOutcome.of(span.status().code(), fields);
      Place place = operations.find(scan.knownNodeOf(span), span.name(), span.kind(), fields);
      shiftsOfSpans.add(new ArrayList<>());
      for (Shift each :
          place == null ? List.<Shift>of() : shifts.getOrDefault(place.operation(), List.of())) {
        if (isOf(each, place, span.startEpochNanos(), span.durationNanos(), outcome)) {
          shiftsOfSpans.get(i).add(each);
          shifted.putIfAbsent(each, i);
        } else if (outcome == SpanOutcome.SUCCESS && window.isBaseline(span.startEpochNanos())) {
          usual.putIfAbsent(each, i);
        }
      }
    }
    for (Shift each : wanted) {
      boolean isShifted = shifted.containsKey(each);
      Integer i = (isShifted ? shifted : usual).get(each);
      if (i != null) {
        List<Span> children = tree.children(i);
        Example example =
            new Example(
                tree.span(i),
                children.size(),
                SelfTime.of(tree.span(i), children),
                isShifted ? originOf(each, i, tree, shiftsOfSpans) : Optional.empty(),
                children.stream()
                    .filter(it -> it.kind() == SpanKind.SERVER)
                    .findFirst()
                    .map(scan::knownNodeOf));
        (isShifted ? choices.get(each).shifted : choices.get(each).usual).add(example);
      }
    }
  }

  private static Optional<Shift> originOf(
      Shift shift, int span, TraceTree tree, List<List<Shift>> shiftsOfSpans) {
    Map<Shift, Long> nanos = new LinkedHashMap<>();
    if (!shift.isDegradation()) {
      for (int i = tree.parent(span); i != TraceTree.NONE; i = tree.parent(i)) {
        shiftsOfSpans.get(i).stream()
            .filter(it -> it.isDrop() == shift.isDrop() && !it.isDegradation())
            .forEach(it -> nanos.put(it, 0L));
      }
      return nanos.keySet().stream().filter(it -> !it.equals(shift)).findFirst();
    }
    BitSet below = new BitSet();
    below.set(span);
    for (int i : tree.preOrder()) {
      if (tree.parent(i) != TraceTree.NONE && below.get(tree.parent(i))) {
        below.set(i);
        for (Shift each : shiftsOfSpans.get(i)) {
          if (!each.equals(shift) && each.isDegradation()) {
            nanos.merge(each, tree.span(i).durationNanos(), Long::sum);
          }
        }
      }
    }
    // A failure is passed on. A delay counts if it is half of the span.
    return nanos.entrySet().stream()
        .filter(
            it ->
                (shift.type == ChangeType.FAILING && it.getKey().type == ChangeType.FAILING)
                    || (shift.type == ChangeType.SLOWER
                        && 2 * it.getValue() >= tree.span(span).durationNanos()))
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }
}
