package io.meshspan.testing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The spans of a test in the order of their ends, and their nodes' starts and stops. */
final class OrderedSpans {
  private static final List<String> ID_KEYS =
      List.of("mesh.node.id", "mesh.member.id", "service.instance.id");

  private final List<SpanData> spans;
  private final Set<String> names = new HashSet<>();

  /** The IDs of all nodes; null until they are needed. */
  private Set<String> ids;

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
  }

  OrderedSpans(List<SpanData> all) {
    spans = all.stream().sorted(Comparator.comparingLong(SpanData::getEndEpochNanos)).toList();
    for (SpanData each : spans) {
      names.add(each.getName());
      if (each.getName().equals("mesh.node_start")) {
        starts.computeIfAbsent(nodeOf(each), any -> new TreeSet<>()).add(each.getStartEpochNanos());
      } else if (each.getName().equals("mesh.node_stop")) {
        stops.merge(nodeOf(each), each.getStartEpochNanos(), Math::max);
      }
    }
  }

  Stream<SpanData> named(Pattern name) {
    Set<String> matching =
        names.stream().filter(name.asMatchPredicate()).collect(Collectors.toSet());
    return spans.stream().filter(each -> matching.contains(each.getName()));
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
    if (!(valueOf(span, members) instanceof List<?> listed)
        || idsOf(span).anyMatch(listed::contains)) {
      return false;
    } else if (ids == null) {
      ids = spans.stream().flatMap(OrderedSpans::idsOf).collect(Collectors.toSet());
    }
    return listed.stream().map(String::valueOf).anyMatch(ids::contains);
  }

  static String nodeOf(SpanData span) {
    for (String key : ID_KEYS) {
      String id = text(span, key);
      if (!id.isEmpty()) {
        return id;
      }
    }
    return "";
  }

  private static Stream<String> idsOf(SpanData span) {
    return ID_KEYS.stream().map(name -> text(span, name)).filter(id -> !id.isEmpty());
  }

  /** Reads the span's attribute, else its resource's; "" if both lack it. Lists are sorted. */
  static String text(SpanData span, String name) {
    Object value = valueOf(span, name);
    return value instanceof List<?> list
        ? list.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "))
        : value.toString();
  }

  private static Object valueOf(SpanData span, String name) {
    if (name.isEmpty()) {
      return "";
    }
    Object value = find(span.getAttributes(), name);
    value = value == null ? find(span.getResource().getAttributes(), name) : value;
    if (value != null) {
      return value;
    }
    return name.equals("status")
        ? span.getStatus().getStatusCode().name().toLowerCase(Locale.ROOT)
        : "";
  }

  /** Of any type; null if it is absent. {@code asMap} would copy all attributes. */
  private static Object find(Attributes attributes, String name) {
    Object[] found = {null};
    attributes.forEach(
        (key, value) -> {
          if (key.getKey().equals(name)) {
            found[0] = value;
          }
        });
    return found[0];
  }
}
