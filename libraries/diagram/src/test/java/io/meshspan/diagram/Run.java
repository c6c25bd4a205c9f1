package io.meshspan.diagram;

import io.meshspan.diagram.DiagramSpan.Kind;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The spans of a scripted run. Times are milliseconds, and attributes {@code "key=value;
 * key=value"}.
 */
final class Run {
  final List<DiagramSpan> spans = new ArrayList<>();

  /** In milliseconds, by node. */
  final Map<String, Long> skews = new HashMap<>();

  final Map<String, String> processes = new HashMap<>();
  Optional<Violation> violation = Optional.empty();
  boolean isComplete = true;
  int maxRows = Diagram.SHORT;
  long start = Long.MIN_VALUE;

  static Map<String, String> attributes(String text) {
    Map<String, String> all = new HashMap<>();
    for (String pair : text.isEmpty() ? new String[0] : text.split("; ", -1)) {
      all.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
    }
    return all;
  }

  /**
   * @param parent null for a root
   */
  DiagramSpan add(
      DiagramSpan parent,
      Kind kind,
      String node,
      long from,
      long to,
      String name,
      String attributes,
      DiagramSpan.Event... events) {
    String id = Integer.toHexString(spans.size() + 1);
    long skew = skews.getOrDefault(node, 0L);
    spans.add(
        new DiagramSpan(
            new DiagramSpan.Id(parent == null ? id : parent.id().trace(), id),
            Optional.ofNullable(parent).map(DiagramSpan::id),
            name,
            kind,
            node,
            processes.getOrDefault(node, ""),
            (from + skew) * 1_000_000,
            (to + skew) * 1_000_000,
            attributes(attributes),
            Optional.empty(),
            List.of(events)));
    return spans.get(spans.size() - 1);
  }

  DiagramSpan act(DiagramSpan parent, String node, long at, String name, String attributes) {
    return add(parent, Kind.OTHER, node, at, at, name, attributes);
  }

  DiagramSpan send(DiagramSpan parent, String from, String to, long at, String type) {
    return add(
        parent,
        Kind.PRODUCER,
        from,
        at,
        at,
        "mesh.message_forward",
        "mesh.message.type=" + type + "; mesh.next_hop.id=" + to);
  }

  /** Returns the receipt. */
  DiagramSpan deliver(
      DiagramSpan parent, String from, String to, long sent, long received, String type) {
    return act(
        send(parent, from, to, sent, type),
        to,
        received,
        "mesh.message_forward",
        "mesh.message.type=" + type);
  }

  Diagram diagram() {
    return Diagram.of(
        spans,
        new Diagram.Request(
            "Title",
            start,
            Long.MAX_VALUE,
            any -> true,
            violation,
            maxRows,
            isComplete,
            List.of()));
  }

  String text() {
    return DiagramFormat.TEXT.write(diagram(), ZoneOffset.UTC);
  }

  /** The rows of the text, without their times. */
  List<String> rows() {
    return text()
        .lines()
        .filter(it -> it.matches("[ !] \\d\\d:.*"))
        .map(it -> it.substring(16).replaceAll(" +", " "))
        .toList();
  }
}
