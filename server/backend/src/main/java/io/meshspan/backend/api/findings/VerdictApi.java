package io.meshspan.backend.api.findings;

import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.summary.Verdict;
import java.util.List;
import java.util.function.LongSupplier;

/** Serves the {@link Verdict}. It reads the diagnosis's last snapshot, and never the store. */
record VerdictApi(
    FindingSource diagnosis, Silences silences, SettingsSource settings, LongSupplier clock) {

  void mount(ServerBuilder server) {
    server.service("/api/meshspan/verdict", Endpoint.get(PlainText::of, this::verdict));
  }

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
    return FindingsApi.body(
        new Verdict(diagnosis.vitals(), diagnosis.coverage(), clock.getAsLong())
            .write(open, request.parameters().text("mesh")));
  }
}
