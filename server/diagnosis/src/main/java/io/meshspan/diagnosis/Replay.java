package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.detect.declared.RuleInputs;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Diagnoses recorded spans, as if each had arrived just after its end. Not thread-safe. */
public final class Replay {
  /** After this time without spans no finding changes, so the replay skips to the next span. */
  private static final long IDLE = 7 * MINUTE;

  private final Diagnosis diagnosis;
  private final List<Span> spans = new ArrayList<>();
  private final Map<Resource, Resource> resources = new HashMap<>();
  private long now;

  private record Arrival(Span span, long at) {}

  public Replay(DiagnosisSettings settings) {
    this(settings.kinds(), settings);
  }

  Replay(FindingKinds kinds, DiagnosisSettings settings) {
    diagnosis = Diagnosis.ofRecording(kinds, settings);
  }

  /** Adds a span, in any order. */
  public void add(Span span) {
    spans.add(diagnosis.reduce(span, resources.computeIfAbsent(span.resource(), same -> same)));
  }

  public int size() {
    return spans.size();
  }

  /** What the spans lack to test a kind's rule, as a sentence. */
  public Optional<String> missingFor(FindingKind kind) {
    return RuleInputs.missingIn(spans, kind).map(it -> "the files have no " + it);
  }

  /** What was read, but not compared by the rules of these kinds. Call it after {@link #run}. */
  public Stream<String> limitsOf(Collection<FindingKind> kinds) {
    return coverage().blindSpots().stream()
        .filter(spot -> kinds.stream().anyMatch(kind -> RuleInputs.isHiddenBy(spot, kind)))
        .map(BlindSpot::sentence);
  }

  /** Runs the diagnosis. Call it once. Findings that last to the end of the recording stay open. */
  public List<Finding> run() {
    return runAfter(List.of(), Optional.empty());
  }

  /** Returns the coverage. Call it after {@link #run}. */
  public Coverage coverage() {
    return diagnosis.coverage(now);
  }

  /** Returns the clusters and services at the end. Call it after {@link #run}. */
  public VitalsSnapshot vitals() {
    return diagnosis.vitals(now);
  }

  JsonNode baselines() {
    return diagnosis.baselines();
  }

  /** Runs like a backend that starts with stored findings and baselines. */
  List<Finding> runAfter(List<Finding> stored, Optional<JsonNode> baselines) {
    List<Arrival> arrivals = arrivals();
    long step = Diagnosis.INTERVAL.toNanos();
    now = arrivals.isEmpty() ? 0 : arrivals.get(0).at();
    baselines.ifPresent(json -> diagnosis.restoreBaselines(json, now));
    diagnosis.restore(stored, now, now);
    List<Span> batch = new ArrayList<>();
    Span previous = null;
    for (Arrival each : arrivals) {
      for (long idleAt = now + IDLE; now < each.at(); now = now < idleAt ? now + step : each.at()) {
        evaluate(batch);
      }
      Span span = each.span();
      boolean isDuplicate = // files may overlap
          previous != null
              && previous.spanId().equals(span.spanId())
              && previous.traceId().equals(span.traceId())
              && previous.identity().equals(span.identity());
      if (!isDuplicate) {
        batch.add(span);
      }
      previous = span;
    }
    evaluate(batch);
    diagnosis.endRecording(now);
    return diagnosis.findings();
  }

  private List<Arrival> arrivals() {
    ClockOffsets clocks = ClockOffsets.of(spans);
    return spans.stream()
        .map(
            span ->
                new Arrival(span, Times.bounded(span.endEpochNanos()) - clocks.of(span.resource())))
        .sorted(
            Comparator.comparingLong(Arrival::at)
                .thenComparingLong(each -> each.span().spanId().bits())
                .thenComparingLong(each -> SpanKeys.of(each.span())))
        .toList();
  }

  private void evaluate(List<Span> batch) {
    diagnosis.observe(batch, now);
    batch.clear();
    var unused = diagnosis.evaluate(now);
  }
}
