package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.heatmap.TopTraces;
import io.meshspan.query.runtime.RuntimeScan;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TextField;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds new events of spans: those of protocols, handled exceptions, and logged problems. */
final class EventChanges {
  /** The traces that are read of the range, and again of the baseline. */
  private static final int MAX_TRACES = 60;

  /** An event is a change if it has this many times its usual rate. */
  private static final int FACTOR = 4;

  private static final Pattern WARNING = Pattern.compile("(?i)WARN.*");
  private static final Pattern ERROR = Pattern.compile("(?i)ERROR.*|FATAL.*|SEVERE");

  private record Seen(
      Node node,
      long at,
      String name,
      Rank rank,
      String text,
      String logText,
      TraceId trace,
      String stack) {}

  /** A sample of the traces with events. */
  private static final class Side {
    final TopTraces traces = new TopTraces(MAX_TRACES);
    long spans;
    long spansRead;
    final Map<String, List<Seen>> events = new LinkedHashMap<>();

    double estimate(String key) {
      return events.getOrDefault(key, List.of()).size()
          * Math.max(1, (double) spans / (double) Math.max(1, spansRead));
    }
  }

  private final ChangeScan scan;
  private final Window window;
  private final boolean isOfWarnings;
  private final Side before = new Side();
  private final Side now = new Side();

  private EventChanges(ChangeScan scan, boolean isOfWarnings) {
    this.scan = scan;
    this.isOfWarnings = isOfWarnings;
    window = scan.window;
  }

  /**
   * Warnings have their own sample, since a flood of them would crowd out the rest. It also has the
   * events that are evidence of a fault, which routine events would crowd out.
   */
  static void report(ChangeScan scan) {
    List<SpanPredicate> others = new ArrayList<>(List.of(logged(ERROR)));
    List<SpanPredicate> rare = new ArrayList<>(List.of(logged(WARNING)));
    for (String name : scan.declarations.events()) {
      (isEvidence(scan, name) ? rare : others)
          .add(new SpanPredicate.OnText(TextField.EVENT_NAME, name));
    }
    others.add(
        new SpanPredicate.OnText(TextField.EVENT_NAME, LogSpans.EXCEPTION_EVENT)
            .and(new SpanPredicate.OnStatus(Set.of(Status.Code.UNSET, Status.Code.OK))));
    new EventChanges(scan, false).report(new SpanPredicate.Any(others));
    new EventChanges(scan, true).report(new SpanPredicate.Any(rare));
  }

  private static boolean isEvidence(ChangeScan scan, String event) {
    return scan.declarations.rankOf(event, any -> null) == Rank.CAUSE;
  }

  private static SpanPredicate logged(Pattern severity) {
    return new SpanPredicate.OnAttribute(
        Set.of(SpanPredicate.Place.EVENT),
        LogSpans.SEVERITY,
        it -> severity.matcher(it.text()).matches());
  }

  private void report(SpanPredicate withEvents) {
    SpanPredicate wanted = scan.named(name -> true).and(withEvents);
    scan.queries.observe(
        SpanProjection.of(window.whole(), wanted),
        scan.inTime(
            span ->
                sideOf(span.startEpochNanos())
                    .ifPresent(
                        side -> {
                          side.spans++;
                          side.traces.offer(
                              TopTraces.samplePriority(span.traceId()), span.traceId());
                        })));
    if (now.spans == 0) {
      return;
    }
    Set<TraceId> ids = new LinkedHashSet<>(now.traces.highestFirst());
    ids.addAll(before.traces.highestFirst());
    SpanPredicate inScope = scan.queries.withinMesh(wanted);
    scan.read(ids, trace -> trace.spans().stream().filter(inScope::test).forEach(this::add));
    now.events.forEach(this::report);
  }

  private Optional<Side> sideOf(long at) {
    return window.isBaseline(at)
        ? Optional.of(before)
        : Optional.of(now).filter(any -> window.range().contains(at));
  }

  private void add(Span span) {
    Optional<Side> side = sideOf(span.startEpochNanos());
    Node node = scan.knownNodeOf(span);
    if (side.isEmpty() || node == null) {
      return;
    }
    side.get().spansRead++;
    for (Event event : span.events()) {
      SpanFields fields = SpanFields.of(event.attributes());
      String text = textOf(event, fields, span);
      if (!text.isEmpty()) {
        boolean isTyped = scan.declarations.events().contains(event.name());
        String logText = logTextOf(event, fields);
        side.get()
            .events
            .computeIfAbsent(
                isTyped ? text.replaceAll(" [\\d.,]+(?= |$)", "") : Words.masked(text + logText),
                any -> new ArrayList<>())
            .add(
                new Seen(
                    node,
                    event.epochNanos(),
                    event.name(),
                    isTyped
                        ? scan.declarations.rankOf(event.name(), fields)
                        : isOfWarnings ? Rank.SIGN : Rank.HARM,
                    text + (isTyped ? "" : " in " + CodeNames.line(span.name(), 80)),
                    logText,
                    span.traceId(),
                    RuntimeScan.stack(fields, AttributeNames.EXCEPTION_STACKTRACE)));
      }
    }
  }

  /** Returns "" for an event that is not reported. */
  private String textOf(Event event, SpanFields fields, Span span) {
    String severity = fields.text(LogSpans.SEVERITY);
    if ((WARNING.matcher(severity).matches() || isEvidence(scan, event.name())) != isOfWarnings) {
      return "";
    } else if (scan.declarations.events().contains(event.name())) {
      return scan.newSpans.contains(span.name())
          ? ""
          : (Words.of(event.name())
                  + ": "
                  + scan.declarations.describe(event.name(), List.of(fields)))
              .replaceFirst(": $", "");
    } else if (isOfWarnings || ERROR.matcher(severity).matches()) {
      scan.observed(ChangeScan.Source.MESSAGES, 0);
      String type = CodeNames.ofClass(fields.text(AttributeNames.EXCEPTION_TYPE));
      return (CodeNames.line(severity, 8) + " " + type).strip();
    }
    boolean isHandled =
        event.name().equals(LogSpans.EXCEPTION_EVENT) && !SpanOutcome.hasError(span);
    return isHandled && severity.isEmpty() ? Words.exception(fields) : "";
  }

  private static String logTextOf(Event event, SpanFields fields) {
    if (fields.text(LogSpans.SEVERITY).isEmpty()) {
      return "";
    }
    String message = "\"" + CodeNames.line(fields.text(LogSpans.MESSAGE), 200) + "\"";
    boolean hasException = event.name().equals(LogSpans.EXCEPTION_EVENT);
    return hasException ? message + " (" + Words.exception(fields) + ")" : message;
  }

  private void report(String key, List<Seen> all) {
    double count = now.estimate(key);
    // An event that is rare in a sample may be missing from the other one by chance.
    boolean isSure = before.spansRead >= before.spans || all.size() >= FACTOR;
    if (!isSure || count <= FACTOR * before.estimate(key) * Math.max(0.25, window.ratio())) {
      return;
    }
    all.sort(Comparator.comparingLong(Seen::at));
    String text =
        all.get(0).text()
            + (count > 1
                ? ", " + (now.spansRead < now.spans ? "about " : "") + Words.times(count)
                : "");
    boolean isTyped = scan.declarations.events().contains(all.get(0).name());
    Set<Node> nodes = new HashSet<>();
    for (Seen each : all) {
      if (nodes.add(each.node())) {
        scan.add(isTyped ? ChangeType.STATE : ChangeType.LOGGED, key, each.node(), each.at(), text)
                .example(each.trace(), each.stack())
                .until(window.until(all.get(all.size() - 1).at(), Window.MIN_DATA))
                .rank(each.rank())
                .source(each.name())
                .weight(Math.log10(count))
                .logText =
            all.get(0).logText();
      }
    }
  }
}
