package io.meshspan.store.model;

import io.meshspan.model.names.AttributeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes log data as spans with a reserved name, so that every store can hold it. A
 * <em>record</em> has one event that belongs to another span. An <em>error count</em> is input for
 * the diagnosis. Neither has a parent, since stores would count that as a call.
 */
public final class LogSpans {
  public static final String NAME = "meshspan.log";

  /** The prefix of their attribute keys. */
  public static final String PREFIX = NAME + ".";

  /** The masked message of an error count. */
  public static final String TEXT = PREFIX + "text";

  public static final String EXCEPTION_TYPE = PREFIX + "exception_type";
  public static final String EXCEPTION_MESSAGE = PREFIX + "exception_message";
  public static final String LOGGER = PREFIX + "logger";
  public static final String COUNT = PREFIX + "count";

  public static final String LOG_EVENT = "log";
  public static final String EXCEPTION_EVENT = "exception";
  public static final String SEVERITY = "log.severity";
  public static final String MESSAGE = "log.message";

  /** Records get this fraction of an embedded store's limits, in addition to those of spans. */
  private static final int STORE_SHARE = 10;

  private static final String OWNER = PREFIX + "span_id";

  private LogSpans() {}

  public static boolean isLog(Span span) {
    return span.name().equals(NAME);
  }

  /** The limit for records that corresponds to a limit for spans. */
  public static long shareOf(long limit) {
    return Math.max(1, limit / STORE_SHARE);
  }

  /** Returns the same list if it has no log data. */
  public static List<Span> without(List<Span> spans) {
    for (Span span : spans) {
      if (isLog(span)) {
        return spans.stream().filter(each -> !isLog(each)).toList();
      }
    }
    return spans;
  }

  /** Encodes a record with its W3C trace flags. The owner is the span in which it was logged. */
  public static Span record(
      TraceId trace, SpanId id, Optional<SpanId> owner, Event event, Resource resource, int flags) {
    return Span.builder(trace, id, NAME)
        .times(event.epochNanos(), event.epochNanos())
        .attributes(owner.map(it -> Attribute.of(OWNER, it.bits())).stream().toList())
        .events(List.of(event))
        .flags(flags)
        .resource(resource)
        .build();
  }

  /** The span in which a record was logged, if it names one. */
  public static Optional<SpanId> owner(Span record) {
    for (Attribute each : record.attributes()) {
      if (each.key().equals(OWNER)
          && each.value() instanceof AttributeValue.LongValue id
          && id.value() != 0) {
        return Optional.of(new SpanId(id.value()));
      }
    }
    return Optional.empty();
  }

  /**
   * Turns a trace's records into events of their spans. A record without a span id goes to the
   * first span of its service. One whose span has not arrived is left out.
   *
   * @return empty if the trace has nothing but log data
   */
  public static Optional<Trace> merge(Trace trace) {
    List<Span> spans = without(trace.spans());
    if (spans.size() == trace.spans().size()) {
      return Optional.of(trace);
    }
    Map<SpanId, List<Event>> bySpan = new HashMap<>();
    Map<String, SpanId> firstOfService = new HashMap<>();
    spans.forEach(each -> firstOfService.putIfAbsent(each.service(), each.spanId()));
    for (Span each : trace.spans()) {
      if (isLog(each)) {
        owner(each)
            .or(() -> Optional.ofNullable(firstOfService.get(each.service())))
            .ifPresent(
                id -> bySpan.computeIfAbsent(id, any -> new ArrayList<>()).addAll(each.events()));
      }
    }
    List<Span> merged = new ArrayList<>(spans.size());
    for (Span span : spans) {
      List<Event> logged = bySpan.remove(span.spanId());
      merged.add(logged == null ? span : withLogged(span, logged));
    }
    return merged.isEmpty() ? Optional.empty() : Optional.of(new Trace(trace.id(), merged));
  }

  /** Frameworks both log and record an exception. Only the message of the repetition is kept. */
  private static Span withLogged(Span span, List<Event> logged) {
    List<Event> events = new ArrayList<>(span.events());
    for (Event each : logged) {
      if (span.events().stream().noneMatch(own -> isSameException(own, each))) {
        events.add(each);
      } else if (!text(each, MESSAGE).isEmpty()) {
        List<Attribute> rest =
            each.attributes().stream().filter(it -> !it.key().startsWith("exception.")).toList();
        events.add(new Event(LOG_EVENT, each.epochNanos(), rest, each.droppedAttributes()));
      }
    }
    events.sort(Comparator.comparingLong(Event::epochNanos));
    return span.withEvents(events);
  }

  /** Python qualifies the type in a span event, but not in a log record. */
  private static boolean isSameException(Event own, Event logged) {
    return own.name().equals(EXCEPTION_EVENT)
        && logged.name().equals(EXCEPTION_EVENT)
        && text(own, AttributeNames.EXCEPTION_TYPE)
            .endsWith(text(logged, AttributeNames.EXCEPTION_TYPE))
        && text(own, AttributeNames.EXCEPTION_MESSAGE)
            .equals(text(logged, AttributeNames.EXCEPTION_MESSAGE));
  }

  private static String text(Event event, String key) {
    return Attribute.text(event.attributes(), key).orElse("");
  }
}
