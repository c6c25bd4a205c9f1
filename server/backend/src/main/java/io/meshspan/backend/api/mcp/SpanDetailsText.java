package io.meshspan.backend.api.mcp;

import io.meshspan.log.text.Secrets;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.analysis.RootCause;
import io.meshspan.query.analysis.TraceLinks;
import io.meshspan.store.IncomingLink;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Dropped;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The answer of {@code span_details}. Exceptions come first, then all short values, then the start
 * of each long value, so that long values never displace short ones.
 */
final class SpanDetailsText {
  /** Characters that the messages and root causes of all exceptions share. */
  private static final int EXCEPTIONS_LENGTH = 3_000;

  /** Characters that all long values share. */
  private static final int LONG_VALUES_LENGTH = 6_000;

  private final Span span;
  private final List<Link> links;
  private final List<IncomingLink> incoming;
  private final ToolResult answer;

  /** A value with its key: {@code event.2.} and {@code exception.message}, for example. */
  private record Value(String scope, String key, String text) {}

  SpanDetailsText(Span span, TraceLinks links, ToolResult answer) {
    this.span = span;
    this.links = links.from(span);
    this.incoming =
        links.incoming().stream().filter(link -> link.target().equals(span.spanId())).toList();
    this.answer = answer;
  }

  void writeAll() {
    writeExceptions();
    span.parent().ifPresent(parent -> answer.line("parent: %s", parent.hex()));
    span.attributes().stream()
        .filter(each -> isShort(ToolResult.masked(each)))
        .forEach(each -> answer.line("%s = %s", each.key(), ToolResult.masked(each)));
    answer.line("resource:%s", shortValues(span.resource().attributes()));
    if (!span.scope().name().isEmpty()) {
      answer.line(
          "instrumentation: %s%s",
          answer.value((span.scope().name() + " " + span.scope().version()).strip()),
          shortValues(span.scope().attributes()));
    }
    for (Event event : span.events()) {
      answer.line(
          "event %s:%s (at +%s)",
          answer.value(event.name()),
          shortValues(event.attributes()),
          ToolResult.duration(event.epochNanos() - span.startEpochNanos()));
    }
    for (Link link : links) {
      answer.line(
          "link: trace %s, span %s%s",
          link.traceId().hex(), link.spanId().hex(), shortValues(link.attributes()));
    }
    writeLongValues();
    for (IncomingLink link : incoming) {
      answer.line(
          "linked from %s of %s: trace %s, span %s",
          link.name(),
          link.nodeId().isEmpty() ? link.service() : link.nodeId(),
          link.traceId().hex(),
          link.spanId().hex());
    }
    Dropped dropped = span.dropped();
    if (!dropped.equals(Dropped.NOTHING)) {
      answer.note(
          "Dropped before the span was stored: "
              + (dropped.attributes() + " attributes, ")
              + (dropped.events() + " events, ")
              + (dropped.links() + " links."));
    }
  }

  /** Writes the whole values with this key, which may lack its scope. */
  void writeValue(String key) {
    List<Value> found =
        values().stream()
            .filter(each -> key.equals(each.key()) || key.equals(each.scope() + each.key()))
            .toList();
    if (found.isEmpty()) {
      throw new NotFoundException(
          "The span has no value with the key \"" + key + "\". Leave out key to see all.");
    }
    for (Value value : found) {
      answer.line("%s%s:", value.scope(), value.key());
      Secrets.mask(value.text()).lines().forEach(line -> answer.line("| %s", line));
    }
  }

  private void writeExceptions() {
    List<List<Attribute>> sources = new ArrayList<>(List.of(span.attributes()));
    span.events().forEach(event -> sources.add(event.attributes()));
    Map<String, Set<String>> rootCauses = new LinkedHashMap<>();
    for (List<Attribute> each : sources) {
      Optional<String> type = text(each, AttributeNames.EXCEPTION_TYPE);
      Optional<String> message = text(each, AttributeNames.EXCEPTION_MESSAGE);
      Optional<String> cause =
          text(each, AttributeNames.EXCEPTION_STACKTRACE).flatMap(RootCause::of);
      if (type.isPresent() || message.isPresent() || cause.isPresent()) {
        String exception = type.orElse("unknown type") + message.map(": "::concat).orElse("");
        Set<String> causes = rootCauses.computeIfAbsent(exception, any -> new LinkedHashSet<>());
        cause.ifPresent(causes::add);
      }
    }
    int length =
        share(
            EXCEPTIONS_LENGTH,
            rootCauses.values().stream().mapToInt(each -> 1 + each.size()).sum());
    rootCauses.forEach(
        (exception, causes) -> {
          answer.line("exception: %s", answer.value(exception, length));
          causes.forEach(cause -> answer.line("  root cause: %s", answer.value(cause, length)));
        });
  }

  private void writeLongValues() {
    List<Value> values = values().stream().filter(each -> !isShort(each.text())).toList();
    int length = share(LONG_VALUES_LENGTH, values.size());
    for (Value value : values) {
      answer.line("%s%s = %s", value.scope(), value.key(), answer.value(value.text(), length));
    }
  }

  private static int share(int characters, int values) {
    return Math.max(ToolResult.SHORT_VALUE, characters / Math.max(1, values));
  }

  private List<Value> values() {
    List<Value> values = new ArrayList<>();
    values.add(new Value("", "name", span.name()));
    values.add(new Value("", "statusMessage", span.status().message()));
    add("span.", span.attributes(), values);
    add("resource.", span.resource().attributes(), values);
    values.add(new Value("", "instrumentation:name", span.scope().name()));
    add("instrumentation.", span.scope().attributes(), values);
    for (int i = 0; i < span.events().size(); i++) {
      Event event = span.events().get(i);
      values.add(new Value("", "event." + (i + 1) + ":name", event.name()));
      add("event." + (i + 1) + ".", event.attributes(), values);
    }
    for (int i = 0; i < links.size(); i++) {
      add("link." + (i + 1) + ".", links.get(i).attributes(), values);
    }
    return values;
  }

  private static void add(String scope, List<Attribute> attributes, List<Value> to) {
    attributes.forEach(each -> to.add(new Value(scope, each.key(), ToolResult.masked(each))));
  }

  private static String shortValues(List<Attribute> attributes) {
    return attributes.stream()
        .filter(each -> isShort(ToolResult.masked(each)))
        .map(each -> " " + each.key() + "=" + ToolResult.masked(each))
        .collect(Collectors.joining());
  }

  private static boolean isShort(String text) {
    return SafeText.length(text) <= ToolResult.SHORT_VALUE;
  }

  private static Optional<String> text(List<Attribute> attributes, String key) {
    return attributes.stream()
        .filter(each -> each.key().equals(key))
        .map(each -> each.value().text())
        .findFirst();
  }
}
