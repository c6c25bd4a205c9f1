package io.meshspan.backend.api.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.Suggestions;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.state.StoredJson;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.diagnosis.summary.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves the findings of the diagnosis as a list and as a stream, its verdict, and an operator's
 * controls.
 */
public final class FindingsApi implements AutoCloseable {
  private final FindingSource diagnosis;
  private final Silences silences;
  private final SettingsSource settings;
  private final Suggestions suggestions;
  private final ControlApi controls;
  private final Scheduler scheduler;
  private final FindingStream stream;

  public FindingsApi(
      FindingSource diagnosis,
      Silences silences,
      SettingsSource settings,
      Suggestions suggestions,
      Scheduler scheduler) {
    this.suggestions = suggestions;
    this.diagnosis = diagnosis;
    this.silences = silences;
    this.settings = settings;
    Supplier<FindingKinds> kinds =
        () -> settings.kinds().with(settings.current().rules().ownKinds());
    this.controls = new ControlApi(diagnosis, silences, kinds, scheduler.clock());
    this.scheduler = scheduler;
    this.stream =
        FindingStream.start(
            diagnosis::findings,
            name -> summaryOf(diagnosis).meshOf(name),
            silences,
            settings,
            FindingStream.HEARTBEAT,
            scheduler.monitor("findings-stream"));
    diagnosis.addListener(stream::onChange);
  }

  public void mount(ServerBuilder server) {
    server
        .service("/api/meshspan/findings", Endpoint.get(PlainText::of, this::list))
        .service("/api/meshspan/findings/stream", stream)
        .service("/api/meshspan/verdict", Endpoint.get(PlainText::of, this::verdict));
    controls.mount(server);
  }

  private ResponseBody list(ApiRequest request) {
    long start = request.parameters().integer("start").orElse(0);
    long end = request.parameters().integer("end").orElse(Long.MAX_VALUE);
    if (start > end) {
      throw new InvalidParameterException("start is after end; both are epoch nanoseconds");
    }
    List<Finding> all = diagnosis.findings();
    // If one finding of an incident is in the range, all of its findings are returned.
    Set<Long> incidents =
        all.stream()
            .filter(
                each ->
                    each.report().since() <= end && each.until().orElse(Long.MAX_VALUE) >= start)
            .map(Finding::incident)
            .collect(Collectors.toSet());
    OptionalLong id = request.parameters().integer("incident");
    List<Finding> shown =
        id.isEmpty()
            ? all.stream().filter(each -> incidents.contains(each.incident())).toList()
            : ChangeReports.lookUp(id.getAsLong(), diagnosis.findingsAndWithdrawn())
                .map(Incident::findings)
                .orElse(List.of());
    ObjectNode json =
        new SummaryJson(all, diagnosis.coverage(), diagnosis.vitals())
            .write(
                shown,
                silences.silencedBy(all),
                settings.current().rules(),
                request.parameters().text("mesh"));
    Map<Long, JsonNode> byRoot = new HashMap<>();
    for (Incident each : Incident.of(all)) {
      suggestions.about(each).ifPresent(it -> byRoot.put(each.root().id(), StoredJson.write(it)));
    }
    addSuggestions(json.get("incidents"), "root", byRoot);
    addSuggestions(json.get("findings"), "id", byRoot);
    return body(json);
  }

  private static void addSuggestions(JsonNode list, String key, Map<Long, JsonNode> byRoot) {
    for (JsonNode each : list) {
      Optional.ofNullable(byRoot.get(each.path(key).asLong()))
          .ifPresent(it -> ((ObjectNode) each).set("suggestion", it));
    }
  }

  /** Reads the diagnosis's last snapshot, and never the store. */
  private ResponseBody verdict(ApiRequest request) {
    List<Finding> findings = diagnosis.findings();
    IncidentDescriber describer =
        new IncidentDescriber(
            settings.kinds(), settings.current().rules(), silences.silencedBy(findings).keySet());
    List<IncidentFields> open =
        Incident.of(findings).stream()
            .filter(each -> each.until().isEmpty())
            .map(describer::describe)
            .toList();
    return body(
        new Verdict(
                diagnosis.vitals(), diagnosis.coverage(), scheduler.now(), describer::alertTitle)
            .write(open, request.parameters().text("mesh").map(summaryOf(diagnosis)::meshOf)));
  }

  static SummaryJson summaryOf(FindingSource diagnosis) {
    return new SummaryJson(diagnosis.findings(), diagnosis.coverage(), diagnosis.vitals());
  }

  static ResponseBody body(JsonNode json) {
    return new ResponseBody(
        MediaType.JSON, out -> out.write(json.toString().getBytes(StandardCharsets.UTF_8)));
  }

  /** Ends all streams, which would delay the server's shutdown. */
  @Override
  public void close() {
    stream.close();
  }
}
