package io.meshspan.diagnosis.incident;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.Severity;
import java.util.function.UnaryOperator;

/**
 * What the command, the web UI, alerts and MCP say of an incident. Unknown texts are "".
 *
 * @param isSymptomOnly whether the root cause is only a symptom; its sentence then says so
 * @param command a shell command of the affected system that helps with the next step
 * @param runbook the operator's URL
 * @param hasDiagram whether it involves an invariant or an election, which a message diagram shows
 */
public record IncidentFields(
    Incident incident,
    String title,
    Severity severity,
    String rootCause,
    boolean isSymptomOnly,
    String impact,
    String nextStep,
    String command,
    String runbook,
    boolean hasDiagram) {

  /** An entry of the API's list of incidents. */
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", incident.id());
    json.put("root", incident.root().id()).put("mesh", incident.root().report().mesh().name());
    json.put("confidence", incident.root().report().confidence().text());
    return write(json, name -> name);
  }

  /** Adds the fields to the JSON of the root. Those that a finding has too get a prefix. */
  public ObjectNode addTo(ObjectNode root) {
    return write(
        root, name -> "incident" + Character.toUpperCase(name.charAt(0)) + name.substring(1));
  }

  private ObjectNode write(ObjectNode json, UnaryOperator<String> key) {
    json.put(key.apply("title"), title).put("severity", severity.label());
    json.put("state", incident.state().label());
    json.put(key.apply("since"), FindingJson.time(incident.since())).putNull(key.apply("until"));
    incident.until().ifPresent(until -> json.put(key.apply("until"), FindingJson.time(until)));
    incident
        .unverifiedSince()
        .ifPresent(it -> json.put(key.apply("noDataSince"), FindingJson.time(it)));
    incident.acceptedBy().ifPresent(by -> json.put(key.apply("acceptedBy"), by));
    json.putArray("acceptable")
        .addAll(incident.acceptable().stream().map(it -> json.numberNode(it.id())).toList());
    json.put("rootCause", rootCause).put("symptomOnly", isSymptomOnly).put("impact", impact);
    json.put("nextStep", nextStep).put("command", command).put("runbook", runbook);
    if (hasDiagram) {
      json.put("hasDiagram", true);
    }
    json.putArray(key.apply("evidence"))
        .addAll(incident.evidence().stream().map(FindingJson::write).toList());
    return json;
  }
}
