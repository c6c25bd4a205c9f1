package io.meshspan.backend.api.meshspan;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.diagram.DiagramQuery;
import io.meshspan.backend.diagram.Diagrams;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.diagram.Diagram;
import io.meshspan.diagram.DiagramFormat;
import io.meshspan.query.QueryService;
import io.meshspan.store.node.MeshId;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Serves message diagrams; see docs/reference/api.md. */
public record DiagramApi(
    QueryService queries, FindingSource diagnosis, SettingsSource settings, Clock clock) {
  private static final Duration DEFAULT_RANGE = Duration.ofMinutes(1);

  public void mount(ServerBuilder server) {
    server.service("/api/meshspan/diagram", Endpoint.get(PlainText::of, this::diagram));
  }

  private ResponseBody diagram(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    DiagramFormat format =
        DiagramFormat.valueOf(
            parameters
                .choice("format", "json", "text", "mermaid", "html")
                .toUpperCase(Locale.ROOT));
    Instant now = clock.instant();
    ChangeReports reports =
        ChangeReports.of(
            queries.askedBy(request),
            diagnosis,
            settings,
            ChronoUnit.NANOS.between(Instant.EPOCH, now));
    OptionalLong incident = parameters.integer("incident");
    int rows =
        parameters.number(
            "limit", incident.isPresent() ? Diagram.SHORT : Diagram.LONG, 1, Diagram.LONG);
    if (incident.isPresent()
        && Stream.of("start", "end", "mesh", "family", "group", "q")
            .anyMatch(it -> parameters.text(it).isPresent())) {
      throw new InvalidParameterException(
          "an incident selects its own rows: leave out the time, 'mesh', 'family', 'group' and"
              + " 'q'");
    }
    SummaryJson summary =
        new SummaryJson(reports.findings(), diagnosis.coverage(), diagnosis.vitals());
    Diagram diagram =
        incident.isPresent()
            ? new Diagrams(reports).ofIncident(incident.getAsLong(), rows)
            : new Diagrams(reports)
                .ofRange(
                    new DiagramQuery(
                        parameters.range(TimeUnit.NANOSECONDS, now, DEFAULT_RANGE),
                        parameters.text("mesh").map(summary::meshOf).map(MeshId::new),
                        parameters.text("family"),
                        parameters.text("group"),
                        parameters.text("q").map(QueryParameters::traceQl)),
                    rows);
    String text =
        format.write(diagram, ChangesApi.zoneOf(parameters.text("timeZone").orElse("UTC")));
    // HTML is sent as text, so that no browser runs it with the backend's origin.
    return format == DiagramFormat.JSON
        ? new ResponseBody(MediaType.JSON_UTF_8, out -> out.write(text.getBytes(UTF_8)))
        : ResponseBody.text(text);
  }
}
