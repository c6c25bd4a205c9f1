package io.meshspan.testing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The spans of a test in the order of their ends, and their nodes' starts and stops. */
final class History {
  final List<SpanData> spans;
  private final Set<String> ids = new HashSet<>();
  private final Map<String, NavigableSet<Long>> starts = new HashMap<>();
  private final Map<String, Long> stops = new HashMap<>();

  /**
   * A span as an invariant reads it. Absent texts are "".
   *
   * @param epoch changes with the node's process, and with the attribute {@code same}
   */
  record Reading(
      SpanData span,
      String node,
      List<String> group,
      List<String> per,
      String value,
      String epoch,
      boolean isOutsider) {
    long end() {
      return span.getEndEpochNanos();
    }

    /** Spans that overlap have no order. */
    boolean follows(Reading other) {
      return span.getStartEpochNanos() >= other.end();
    }

    String describe() {
      return String.format(
          "%s%n    %sat %s, trace %s",
          SpanText.of(span),
          node.isEmpty() ? "" : "on " + node + " ",
          Instant.EPOCH.plusNanos(end()),
          span.getTraceId());
    }
  }

  History(List<SpanData> all) {
    spans = all.stream().sorted(Comparator.comparingLong(SpanData::getEndEpochNanos)).toList();
    for (SpanData each : spans) {
      idsOf(each).forEach(ids::add);
      if (each.getName().equals("mesh.node_start")) {
        starts.computeIfAbsent(nodeOf(each), any -> new TreeSet<>()).add(each.getStartEpochNanos());
      } else if (each.getName().equals("mesh.node_stop")) {
        stops.merge(nodeOf(each), each.getStartEpochNanos(), Math::max);
      }
    }
  }

  /** A text that differs between the processes of a node. */
  String processOf(String node, SpanData span) {
    Long start = starts.containsKey(node) ? starts.get(node).floor(span.getEndEpochNanos()) : null;
    return start + " " + text(span, "process.pid") + " " + text(span, "service.instance.id");
  }

  boolean hasStoppedAfter(Reading last) {
    return stops.getOrDefault(last.node(), Long.MIN_VALUE) >= last.end();
  }

  /** Whether a span's list of members names other nodes only, as a removed server's does. */
  boolean isOutsider(SpanData span, String members) {
    return valueOf(span, members) instanceof List<?> listed
        && idsOf(span).noneMatch(listed::contains)
        && listed.stream().map(String::valueOf).anyMatch(ids::contains);
  }

  static String nodeOf(SpanData span) {
    return idsOf(span).findFirst().orElse("");
  }

  private static Stream<String> idsOf(SpanData span) {
    return Stream.of("mesh.node.id", "mesh.member.id", "service.instance.id")
        .map(name -> text(span, name))
        .filter(id -> !id.isEmpty());
  }

  /** Reads the span's attribute, else its resource's; "" if both lack it. Lists are sorted. */
  static String text(SpanData span, String name) {
    Object value = valueOf(span, name);
    return value instanceof List<?> list
        ? list.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "))
        : value.toString();
  }

  private static Object valueOf(SpanData span, String name) {
    for (var attributes : List.of(span.getAttributes(), span.getResource().getAttributes())) {
      for (var entry : attributes.asMap().entrySet()) {
        if (entry.getKey().getKey().equals(name)) {
          return entry.getValue();
        }
      }
    }
    return name.equals("status")
        ? span.getStatus().getStatusCode().name().toLowerCase(Locale.ROOT)
        : "";
  }
}
