package io.meshspan.backend.recorded;

import io.meshspan.backend.api.meshspan.ChangesApi;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.Changes;
import io.meshspan.backend.diagram.DiagramQuery;
import io.meshspan.backend.diagram.Diagrams;
import io.meshspan.backend.family.RecordedHistory;
import io.meshspan.diagnosis.ClockOffsets;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.diagram.Diagram;
import io.meshspan.diagram.DiagramFormat;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.ConventionRegistry;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.store.LogMergingStore;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;

/**
 * Builds a change report or a diagram from the spans of files, which it holds in memory. It also
 * diagnoses them, for their incidents. Add all spans, and then ask for one report. Not thread-safe.
 */
public final class RecordedReports implements AutoCloseable {
  private final SpanStore store =
      new MemoryStore(new StoreLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE));
  private final QueryService queries;
  private final DiagnosisSettings settings;
  private final Replay replay;
  private final RecordedHistory history = new RecordedHistory();
  private long first = Long.MAX_VALUE;
  private long last;

  public RecordedReports(ConventionRegistry registry, DiagnosisSettings settings) {
    this.settings = settings;
    queries =
        QueryService.of(new LogMergingStore(store), registry).withScanTime(Duration.ofHours(1));
    replay = new Replay(settings);
  }

  public void add(Span span) {
    var unused = store.append(List.of(span));
    queries.nodes().observe(List.of(span));
    replay.add(span);
    history.add(span);
    first = Math.min(first, span.startEpochNanos());
    last = Math.max(last, span.startEpochNanos());
  }

  /** An incident, or else the time between two bounds, by default those of the spans. */
  public record Scope(
      Optional<Long> incident,
      Optional<Long> since,
      Optional<Long> until,
      Optional<String> cluster) {}

  private interface Report {
    String write(ChangeReports source, TimeRange range, Optional<MeshId> mesh) throws IOException;
  }

  /**
   * Writes a change report.
   *
   * @param format {@code json}, {@code prompt}, {@code summary} or {@code text}, as in the route
   * @throws NoSuchElementException if the scope or the service has no spans
   */
  public String changes(Scope scope, Optional<String> service, String format) throws IOException {
    return report(
        scope,
        (reports, range, mesh) -> {
          Changes changes =
              scope
                  .incident()
                  .map(id -> reports.ofIncident(id, service))
                  .orElseGet(() -> reports.ofRange(range, mesh, service));
          return format.equals("json")
              ? ChangesApi.toJson(changes)
              : changes.text(format, ZoneId.systemDefault());
        });
  }

  /**
   * Writes a message diagram.
   *
   * @throws NoSuchElementException if the scope has no spans, or the family or filter is invalid
   */
  public String diagram(
      Scope scope,
      Optional<String> family,
      Optional<String> group,
      Optional<String> filter,
      int rows,
      DiagramFormat format)
      throws IOException {
    boolean isOfCalls = family.equals(Optional.of("history")) && group.or(() -> filter).isEmpty();
    return report(
        scope,
        (reports, range, mesh) -> {
          Diagrams diagrams = new Diagrams(reports);
          return format.write(
              scope
                  .incident()
                  .map(id -> diagrams.ofIncident(id, rows))
                  .or(() -> isOfCalls ? violationIn(range, mesh, diagrams, rows) : Optional.empty())
                  .orElseGet(
                      () ->
                          diagrams.ofRange(
                              new DiagramQuery(
                                  new TimeRange(
                                      scope.since().orElse(0L),
                                      scope.until().orElse(Long.MAX_VALUE)),
                                  mesh,
                                  family,
                                  group,
                                  filter.map(TraceQl::parse)),
                              rows)),
              ZoneId.systemDefault());
        });
  }

  private Optional<Diagram> violationIn(
      TimeRange range, Optional<MeshId> mesh, Diagrams diagrams, int rows) {
    return history
        .check(ClockOffsets.of(List.of()))
        .filter(it -> mesh.orElse(it.mesh()).equals(it.mesh()))
        .filter(it -> it.spans().stream().anyMatch(span -> range.contains(span.startEpochNanos())))
        .filter(it -> it.spans().size() > 1)
        .findFirst()
        .map(it -> diagrams.ofCalls(it.verdict().toString(), it.mesh(), it.spans(), rows));
  }

  private String report(Scope scope, Report report) throws IOException {
    Optional<Long> since = scope.since();
    Optional<Long> until = scope.until();
    if (replay.size() == 0) {
      throw new NoSuchElementException(
          "There are no spans. Export them as JSON of OTLP, Jaeger or Zipkin.");
    } else if (since.orElse(first) > last || until.orElse(last) < first) {
      throw new NoSuchElementException(
          "The spans are from %s to %s. Choose a time in that range."
              .formatted(Instant.EPOCH.plusNanos(first), Instant.EPOCH.plusNanos(last)));
    }
    IncidentDescriber describer =
        new IncidentDescriber(settings.kinds(), settings.rules(), Set.of());
    ChangeReports reports = new ChangeReports(queries, replay.run(), describer, last);
    SummaryJson summary = new SummaryJson(reports.findings(), replay.coverage(), replay.vitals());
    try {
      return report.write(
          reports,
          new TimeRange(since.orElse(first), until.orElse(last)),
          scope.cluster().map(summary::meshOf).map(MeshId::new));
    } catch (NotFoundException e) {
      throw new NoSuchElementException(e.getMessage(), e);
    } catch (TraceQlException e) {
      throw new NoSuchElementException("invalid TraceQL query: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
