package io.meshspan.backend.family;

import io.meshspan.diagnosis.ClockOffsets;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.linearizability.Verdict;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares recorded spans with the registry and its invariants, and checks client histories. A file
 * has no arrival times, so clocks are compared through the calls between processes. Not
 * thread-safe.
 */
public final class RecordingLint {
  private final LintLog log;
  private final long now;
  private final RecordedInvariants invariants;
  private final RecordedHistory history = new RecordedHistory();
  private final List<String> notes = new ArrayList<>();
  private final Map<Resource, List<Span>> bySender = new LinkedHashMap<>();

  public RecordingLint(Families families, boolean allowsUndeclared, Instant now) {
    this.log = new LintLog(families, allowsUndeclared);
    this.invariants = new RecordedInvariants(families);
    this.now = ChronoUnit.NANOS.between(Instant.EPOCH, now);
  }

  /** Checks a span, and keeps only its IDs and times. */
  public void add(Span span) {
    log.check(span, now);
    invariants.add(span);
    history.add(span);
    List<Span> sent = bySender.computeIfAbsent(span.resource(), any -> new ArrayList<>());
    sent.add(
        Span.builder(span.traceId(), span.spanId(), "")
            .parent(span.parent())
            .kind(span.kind())
            .times(span.startEpochNanos(), span.endEpochNanos())
            .resource((sent.isEmpty() ? span : sent.get(0)).resource())
            .build());
  }

  /** What was not checked, and which histories have passed. Call it after {@link #finish}. */
  public Stream<String> notes() {
    return Stream.concat(
        invariants.notChecked().map(it -> "Not checked: " + it), notes.stream().distinct());
  }

  /** Call it once, after the last span. */
  public LintReport finish() {
    ClockOffsets offsets =
        ClockOffsets.of(bySender.values().stream().flatMap(List::stream).toList());
    bySender.forEach(
        (sender, spans) -> {
          Span newest = Collections.max(spans, Comparator.comparingLong(Span::startEpochNanos));
          clockProblem(newest.startEpochNanos(), offsets.of(sender))
              .ifPresent(message -> log.addClock(newest, spans.size(), message, now));
        });
    LintReport report = log.report();
    return new LintReport(
        report.spansChecked(),
        report.otherSpans(),
        Stream.of(
                report.problems().stream(),
                invariants.problems(now),
                history.check(offsets).flatMap(this::problemOf))
            .flatMap(it -> it)
            .toList(),
        report.isPartial());
  }

  private Stream<LintReport.Problem> problemOf(RecordedHistory.Result result) {
    String name = result.mesh().qualify("Client history");
    if (result.verdict().answer() == Verdict.Answer.LINEARIZABLE) {
      notes.add(name + " is linearizable.");
      return Stream.empty();
    }
    Optional<Span> last = result.spans().stream().reduce((earlier, later) -> later);
    if (result.spans().size() > 1) {
      notes.add("To see the calls and their messages, run: meshspan diagram --family history FILE");
    }
    return Stream.of(
        new LintReport.Problem(
            name,
            "",
            "",
            "history",
            result.verdict().toString(),
            result.spans().size(),
            last.map(it -> it.traceId().toString()).orElse(""),
            last.map(it -> it.spanId().toString()).orElse(""),
            now));
  }

  private Optional<String> clockProblem(long newest, long offset) {
    if (LintLog.hasWrongUnit(newest)) {
      return Optional.empty(); // reported for each span
    }
    if (offset != 0) {
      return Optional.of(
          "its clock is "
              + Times.text(Math.abs(offset))
              + (offset > 0 ? " ahead of" : " behind")
              + " its peers'");
    }
    return newest - now > LiveLint.MAX_AHEAD
        ? Optional.of("spans are dated " + Times.text(newest - now) + " in the future")
        : Optional.empty();
  }
}
