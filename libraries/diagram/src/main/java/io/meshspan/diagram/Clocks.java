package io.meshspan.diagram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Puts the nodes' times on one clock, on which no message arrives before it is sent. */
final class Clocks {
  private static final long NOTABLE_NANOS = 20_000_000;

  private final Map<DiagramSpan.Id, DiagramSpan> spans;
  private final Map<String, Long> offsets = new TreeMap<>();
  private final IdentityHashMap<DiagramSpan, Long> starts = new IdentityHashMap<>();

  Clocks(Map<DiagramSpan.Id, DiagramSpan> spans) {
    this.spans = spans;
    // For two nodes, by how much the second's offset must exceed the first's.
    Map<List<String>, Long> bounds = new HashMap<>();
    Map<List<String>, List<Long>> sends = new HashMap<>();
    Map<List<String>, List<Long>> answers = new HashMap<>();
    for (DiagramSpan span : spans.values()) {
      offsets.put(span.node(), 0L);
      Steps.senderOf(span, spans)
          .ifPresent(
              sender -> {
                // A link may be added at any time before the end.
                long received =
                    sender.id().trace().equals(span.id().trace()) ? span.start() : span.end();
                sends
                    .computeIfAbsent(List.of(sender.node(), span.node()), any -> new ArrayList<>())
                    .add(sender.start() - received);
                if (sender.kind() == DiagramSpan.Kind.CLIENT
                    && sender.error().isEmpty()
                    && sender.end() - sender.start() >= span.end() - span.start()) {
                  answers
                      .computeIfAbsent(
                          List.of(span.node(), sender.node()), any -> new ArrayList<>())
                      .add(span.end() - sender.end());
                }
              });
    }
    sends.forEach((pair, all) -> bounds.put(pair, Collections.max(all)));
    // A call may time out before it is served, so only its usual answer is a bound.
    answers.forEach((pair, all) -> bounds.merge(pair, median(all), Math::max));
    // A clock that drifts or steps has no one offset. It gets the middle one, and start() keeps the
    // order.
    Map<List<String>, Long> exact = Map.copyOf(bounds);
    bounds.replaceAll(
        (pair, bound) -> {
          Long back = exact.get(List.of(pair.get(1), pair.get(0)));
          return back == null || bound + back <= 0 ? bound : bound - (bound + back + 1) / 2;
        });
    // Bellman-Ford
    for (int i = 1; i < Math.min(offsets.size(), 10); i++) {
      bounds.entrySet().stream()
          .sorted(Map.Entry.comparingByValue())
          .forEach(
              it ->
                  offsets.merge(
                      it.getKey().get(1),
                      offsets.get(it.getKey().get(0)) + it.getValue(),
                      Math::max));
    }
    long usual = offsets.isEmpty() ? 0 : median(new ArrayList<>(offsets.values()));
    offsets.replaceAll((node, offset) -> offset - usual);
  }

  private static long median(List<Long> values) {
    Collections.sort(values);
    return values.get((values.size() - 1) / 2);
  }

  /** By how much a node's clock is behind the one that is furthest ahead. */
  long lagOf(String node) {
    return offsets.get(node) - Collections.min(offsets.values());
  }

  void correct(Step step) {
    step.at += start(step.span) - step.span.start();
    // A sender's span is its message. Any other span may send at any time while it runs.
    long latest =
        step.sender.kind() == DiagramSpan.Kind.OTHER ? step.sender.end() - step.sender.start() : 0;
    step.sentAt =
        step.sender.id().equals(step.span.id())
            ? step.at
            : Math.min(step.at, start(step.sender) + latest);
  }

  /** Always after that of its parent. Chains can be long, and parents can form a cycle. */
  private long start(DiagramSpan span) {
    Deque<DiagramSpan> path = new ArrayDeque<>();
    Optional<DiagramSpan> next = Optional.of(span);
    while (next.isPresent() && starts.putIfAbsent(next.get(), Long.MIN_VALUE) == null) {
      path.push(next.get());
      next = next.get().parent().map(spans::get);
    }
    long time = next.map(starts::get).orElse(Long.MIN_VALUE);
    for (DiagramSpan each : path) {
      time = Math.max(time + 1, each.start() + offsets.get(each.node()));
      starts.put(each, time);
    }
    return starts.get(span);
  }

  List<String> notes() {
    return offsets.entrySet().stream()
        .filter(it -> Math.abs(it.getValue()) >= NOTABLE_NANOS)
        .map(
            it ->
                "The clock of %s is about %s %s; its times are corrected."
                    .formatted(
                        Labels.line(it.getKey(), 80),
                        Labels.duration(Math.abs(it.getValue())),
                        it.getValue() > 0 ? "behind" : "ahead"))
        .toList();
  }
}
