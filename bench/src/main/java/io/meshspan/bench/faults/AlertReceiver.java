package io.meshspan.bench.faults;

import static io.meshspan.bench.faults.ReportedFinding.ALERTED_AT;
import static java.util.Comparator.comparing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.fixture.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A webhook that records when each finding's alert fired. Thread-safe. */
final class AlertReceiver implements AutoCloseable {
  /** A finding may change from one of these kinds to another after its alert. */
  private static final Set<String> ABSENCE = Set.of("silent", "pause", "kill");

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  /** By fingerprint, in the order of firing; each in the form of a finding. */
  private final Map<String, ObjectNode> alerts = new LinkedHashMap<>();

  AlertReceiver() throws IOException {
    server.createContext(
        "/",
        exchange -> {
          new ObjectMapper().readTree(exchange.getRequestBody()).path("alerts").forEach(this::add);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
  }

  /** This webhook, with the backend's default confidence. */
  AlertingConfig config() {
    AlertTarget url = AlertTarget.of("http://" + Ports.HOST + ":" + server.getAddress().getPort());
    Confidence level = AlertingConfig.none().webhookConfidence();
    return new AlertingConfig(Optional.of(url), level, List.of(), Set.of(), Optional.empty());
  }

  private synchronized void add(JsonNode alert) {
    String now = Instant.now().toString();
    ObjectNode json = alert.get("labels").deepCopy();
    json.putArray("subjects").add(alert.at("/labels/subjects"));
    json.put("sentence", alert.at("/annotations/summary").asText());
    json.put("since", alert.path("startsAt").asText()).put("foundAt", now).put(ALERTED_AT, now);
    alerts.putIfAbsent(alert.path("fingerprint").asText(), json);
  }

  /** Adds the time of its alert to each finding, and adds the withdrawn findings that had fired. */
  synchronized void annotate(ArrayNode findings) {
    List<ReportedFinding> listed = ReportedFinding.listOf(findings);
    findings.forEach(each -> ((ObjectNode) each).putNull(ALERTED_AT));
    for (ObjectNode alert : alerts.values()) {
      Optional<ReportedFinding> finding =
          listed.stream()
              .filter(each -> isAbout(new ReportedFinding(alert), each))
              .max(comparing(ReportedFinding::foundAt));
      if (finding.isEmpty()) {
        findings.add(alert.deepCopy().put("withdrawn", true));
      } else if (finding.get().alertedAt().isEmpty()) {
        ((ObjectNode) finding.get().json()).set(ALERTED_AT, alert.get(ALERTED_AT));
      }
    }
  }

  /**
   * A post has no id of a finding, so kind, subjects and time identify it. A fault that spreads to
   * more nodes keeps its alert and its incident, but not its subject.
   */
  private static boolean isAbout(ReportedFinding alert, ReportedFinding finding) {
    return (alert.kind().equals(finding.kind())
            || ABSENCE.containsAll(List.of(alert.kind(), finding.kind())))
        && (alert.subjects().contains(String.join(",", finding.subjects()))
            || alert.incident().equals(finding.incident()))
        && !finding.foundAt().isAfter(alert.foundAt())
        && !finding.until().isBefore(Instant.parse(alert.json().get("since").asText()));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
