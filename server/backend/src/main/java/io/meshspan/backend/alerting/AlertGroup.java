package io.meshspan.backend.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import java.util.List;

/**
 * The alerts that have fired for one incident.
 *
 * @param alerts never empty; the first gives the group its identity
 * @param headline the finding that describes the incident now
 */
record AlertGroup(long incident, List<Alert> alerts, Finding headline) {
  AlertGroup {
    if (alerts.isEmpty()) {
      throw new IllegalArgumentException("a group has at least one alert");
    }
    alerts = List.copyOf(alerts);
  }

  Alert first() {
    return alerts.get(0);
  }

  String key() {
    return "meshspan:" + incident + ":" + first().fingerprint();
  }

  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("incident", incident);
    json.putArray("alerts").addAll(alerts.stream().map(Alert::toJson).toList());
    return json.set("headline", FindingJson.write(headline));
  }

  static AlertGroup read(JsonNode json) {
    return new AlertGroup(
        json.required("incident").asLong(),
        json.required("alerts").valueStream().map(Alert::read).toList(),
        FindingJson.read(json.required("headline")));
  }
}
