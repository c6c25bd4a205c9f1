package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.Changes;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.query.QueryService;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Serves change reports as JSON, as text, or as a prompt; see docs/reference/api.md. */
public record ChangesApi(
    QueryService queries, FindingSource diagnosis, SettingsSource settings, Clock clock) {
  private static final Duration DEFAULT_RANGE = Duration.ofMinutes(15);

  public void mount(ServerBuilder server) {
    server.service("/api/meshspan/changes", Endpoint.get(PlainText::of, this::changes));
  }

  private ResponseBody changes(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    String format = parameters.choice("format", "json", "text", "summary", "prompt");
    ZoneId zone = zoneOf(parameters.text("timeZone").orElse("UTC"));
    Instant now = clock.instant();
    ChangeReports reports =
        ChangeReports.of(
            queries.askedBy(request),
            diagnosis,
            settings,
            ChronoUnit.NANOS.between(Instant.EPOCH, now));
    Changes changes = read(parameters, reports, now);
    OptionalLong incident = parameters.integer("incident");
    String note = incident.isPresent() ? reports.noteOn(incident.getAsLong()) : "";
    return format.equals("json")
        ? MeshspanResponse.of(request, json -> ViewJson.write(changes, json))
        : ResponseBody.text((format.equals("prompt") ? "" : note) + changes.text(format, zone));
  }

  private Changes read(QueryParameters parameters, ChangeReports reports, Instant now) {
    Optional<String> service = parameters.text("service");
    OptionalLong incident = parameters.integer("incident");
    if (incident.isEmpty()) {
      SummaryJson summary =
          new SummaryJson(reports.findings(), diagnosis.coverage(), diagnosis.vitals());
      return reports.ofRange(
          parameters.range(TimeUnit.NANOSECONDS, now, DEFAULT_RANGE),
          parameters.text("mesh").map(summary::meshOf).map(MeshId::new),
          service);
    } else if (Stream.of("start", "end", "mesh").anyMatch(it -> parameters.text(it).isPresent())) {
      throw new InvalidParameterException(
          "an incident has its own time and cluster: leave out 'start', 'end' and 'mesh'");
    }
    return reports.ofIncident(incident.getAsLong(), service);
  }

  static ZoneId zoneOf(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new InvalidParameterException(
          "param 'timeZone' must be like Europe/Oslo or +02:00, not \"" + name + "\"");
    }
  }

  /** The route's JSON, for a report that was built without a backend. */
  public static String toJson(Changes changes) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
      ViewJson.write(changes, json);
    }
    return text.toString();
  }
}
