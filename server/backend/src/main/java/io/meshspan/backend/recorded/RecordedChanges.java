package io.meshspan.backend.recorded;

import io.meshspan.backend.api.meshspan.ChangesApi;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.Changes;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.ConventionRegistry;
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
 * Builds a change report from the spans of files, which it holds in memory. It also diagnoses them,
 * for their incidents. Add all spans, and then ask for one report. Not thread-safe.
 */
public final class RecordedChanges implements AutoCloseable {
  private final SpanStore store =
      new MemoryStore(new StoreLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE));
  private final QueryService queries;
  private final DiagnosisSettings settings;
  private final Replay replay;
  private long first = Long.MAX_VALUE;
  private long last;

  public RecordedChanges(ConventionRegistry registry, DiagnosisSettings settings) {
    this.settings = settings;
    queries =
        QueryService.of(new LogMergingStore(store), registry).withScanTime(Duration.ofHours(1));
    replay = new Replay(settings);
  }

  public void add(Span span) {
    var unused = store.append(List.of(span));
    queries.nodes().observe(List.of(span));
    replay.add(span);
    first = Math.min(first, span.startEpochNanos());
    last = Math.max(last, span.startEpochNanos());
  }

  /**
   * Reports on an incident, or else on the time between two bounds, by default those of the spans.
   *
   * @param format {@code json}, {@code prompt}, {@code summary} or {@code text}, as in the route
   * @throws NoSuchElementException if the incident, the time, the cluster or the service has no
   *     spans
   */
  public String report(
      Optional<Long> incident,
      Optional<Long> since,
      Optional<Long> until,
      Optional<String> cluster,
      Optional<String> service,
      String format)
      throws IOException {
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
      Changes changes =
          incident.isPresent()
              ? reports.ofIncident(incident.get(), service)
              : reports.ofRange(
                  new TimeRange(since.orElse(first), until.orElse(last)),
                  cluster.map(summary::meshOf).map(MeshId::new),
                  service);
      return switch (format) {
        case "json" -> ChangesApi.toJson(changes);
        case "prompt" -> changes.prompt();
        case "summary" -> changes.report().summaryText(ZoneId.systemDefault());
        default -> changes.report().text(ZoneId.systemDefault());
      };
    } catch (NotFoundException e) {
      throw new NoSuchElementException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
