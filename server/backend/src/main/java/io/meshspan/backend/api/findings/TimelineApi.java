package io.meshspan.backend.api.findings;

import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.query.QueryService;
import java.time.Clock;

/** Serves the time line of an incident, as JSON or Markdown. */
public record TimelineApi(FindingSource diagnosis, QueryService queries, Clock clock) {
  public void mount(ServerBuilder server) {
    server.service("/api/meshspan/timeline", Endpoint.get(PlainText::of, this::timeline));
  }

  private ResponseBody timeline(ApiRequest request) {
    QueryParameters parameters = request.parameters();
    long id =
        parameters
            .integer("incident")
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        "param 'incident' is required; take its number from /api/meshspan/findings"));
    String format = parameters.choice("format", "json", "markdown");
    IncidentTimeline timeline =
        IncidentTimeline.of(
            id, diagnosis.findingsAndWithdrawn(), queries.askedBy(request), clock.instant());
    return format.equals("json")
        ? FindingsApi.body(timeline.toJson())
        : ResponseBody.text(timeline.toMarkdown());
  }
}
