package io.meshspan.backend.alerting;

import static io.meshspan.backend.alerting.Findings.ended;
import static io.meshspan.backend.alerting.Findings.killed;
import static io.meshspan.backend.alerting.Findings.silent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.incident.silence.Silence;
import io.meshspan.diagnosis.incident.silence.Silences;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts in a real Alertmanager. */
@Tag("process")
final class AlertmanagerTest {
  private final Finding oslo = silent(1, "oslo");
  private volatile List<Finding> findings = List.of();
  private volatile Duration skipped = Duration.ZERO;
  private final Clock clock =
      new Clock() {
        @Override
        public Instant instant() {
          return Instant.now().plus(skipped);
        }

        @Override
        public ZoneId getZone() {
          return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
          throw new UnsupportedOperationException();
        }
      };
  private final Silences silences = Silences.open(clock, Optional.empty());
  private String address;
  private Process alertmanager;

  @TempDir Path folder;

  @BeforeEach
  void choosePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
  }

  private void startAlertmanager() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("config.yaml"),
            """
            route:
              receiver: chat
              group_by: [mesh, subjects]
              routes:
                - {matchers: ['severity="critical"'], receiver: pager}
            receivers: [{name: chat}, {name: pager}]
            """);
    try {
      alertmanager =
          new ProcessBuilder(
                  "prometheus-alertmanager",
                  "--config.file=" + config,
                  "--storage.path=" + folder,
                  "--web.listen-address=" + address,
                  "--cluster.listen-address=")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      abort("Alerts are tested with Alertmanager: apt-get install prometheus-alertmanager");
    }
    await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> alerts().isArray());
  }

  @AfterEach
  void stopAlertmanager() throws InterruptedException {
    if (alertmanager != null) {
      alertmanager.destroyForcibly().waitFor();
    }
  }

  private Alerting start(Confidence... levels) {
    Alerting alerting =
        new Alerting(() -> findings, silences, FindingKinds.ofBuild(), new Scheduler(clock));
    alerting.start(
        new AlertingConfig(
            Optional.empty(),
            Confidence.LIKELY,
            List.of(AlertTarget.of("http://" + address + "/")),
            Set.of(levels),
            Optional.of(URI.create("https://meshspan.example/"))),
        URI.create("http://localhost"),
        Optional.of(Alerting.stateFile(folder.resolve("alerts.json"))));
    return alerting;
  }

  /** The alerts that fire. */
  private JsonNode alerts() throws IOException {
    try (InputStream body =
        URI.create("http://" + address + "/api/v2/alerts").toURL().openStream()) {
      return new ObjectMapper().readTree(body);
    }
  }

  private JsonNode awaitAlerts(int count) {
    return await().atMost(Duration.ofSeconds(30)).until(this::alerts, all -> all.size() == count);
  }

  private static Instant end(JsonNode alert) {
    return Instant.parse(alert.path("endsAt").asText());
  }

  @Test
  void oneAlertLastsThroughChangesRepeatsSilencesAndARestart() throws IOException {
    startAlertmanager();
    JsonNode first;
    try (Alerting alerting = start(Confidence.LIKELY)) {
      findings = List.of(oslo);
      first = awaitAlerts(1).get(0);
      assertThat(first.path("labels").toString())
          .isEqualTo(
              """
              {"alertname":"MeshspanFinding","kind":"silent","mesh":"default",\
              "min_confidence":"likely","severity":"warning","subjects":"oslo"}""");
      assertThat(first.path("generatorURL").asText())
          .isEqualTo("https://meshspan.example/incident/1");
      assertThat(end(first)).isBefore(Instant.now().plus(AlertmanagerOutbox.EXPIRY));

      Silence silence =
          silences.add(new FindingMatcher("", "oslo", ""), Instant.now().plusSeconds(600), "", "");
      awaitAlerts(0);
      assertThat(silences.remove(silence.id())).isPresent();
      awaitAlerts(1);
      assertThat(alerting.deliveries().get(0).failed()).isZero();
    }
    findings = List.of(killed(oslo));
    try (Alerting alerting = start(Confidence.LIKELY)) {
      await().until(() -> alerts().at("/0/annotations/kind").asText().equals("kill"));
      assertThat(alerts().findValues("fingerprint")).containsExactly(first.path("fingerprint"));

      Instant before = end(alerts().get(0));
      skipped = AlertmanagerOutbox.RESEND_INTERVAL;
      await().until(() -> !end(alerts().get(0)).isBefore(before.plus(skipped)));
      skipped = Duration.ZERO;
      findings = List.of(ended(killed(oslo)));
      awaitAlerts(0);
      assertThat(alerting.deliveries().get(0).failed()).isZero();
    }
  }

  private JsonNode awaitOnlyAlertFor(String receiver) {
    return await()
        .atMost(Duration.ofSeconds(30))
        .until(
            this::alerts,
            all -> all.size() == 1 && all.at("/0/receivers/0/name").asText().equals(receiver))
        .get(0);
  }

  @Test
  void anEscalationReachesTheCriticalRouteAndStaysThereAcrossARestart() throws IOException {
    startAlertmanager();
    Finding noLeader = Findings.causedBy(Findings.of(2, "no-leader", "lima"), oslo);
    JsonNode critical;
    try (Alerting alerting = start(Confidence.LIKELY)) {
      findings = List.of(oslo);
      awaitOnlyAlertFor("chat");

      findings = List.of(oslo, noLeader);
      critical = awaitOnlyAlertFor("pager");
      assertThat(critical.at("/labels/subjects").asText()).isEqualTo("oslo");
      assertThat(critical.at("/annotations/impact").asText()).isEqualTo("lima has no-leader.");
      assertThat(alerting.deliveries().get(0).failed()).isZero();
    }

    findings = List.of(Findings.withCulprit(oslo, "A backup fills its disk."));
    try (Alerting alerting = start(Confidence.LIKELY)) {
      await()
          .until(
              () ->
                  alerts()
                      .at("/0/annotations/summary")
                      .asText()
                      .equals("A backup fills its disk."));
      assertThat(awaitOnlyAlertFor("pager").path("labels")).isEqualTo(critical.path("labels"));

      findings = List.of(ended(oslo));
      awaitAlerts(0);
      assertThat(alerting.deliveries().get(0).failed()).isZero();
    }
  }

  @Test
  void eachLevelOfConfidenceHasItsAlertAlsoIfTheClockOfTheNodeIsAhead() throws IOException {
    startAlertmanager();
    Finding ahead = silent(1, "oslo", TimeUnit.MILLISECONDS.toNanos(clock.millis() + 3_600_000));
    try (Alerting alerting = start(Confidence.LIKELY, Confidence.VERY_LIKELY)) {
      findings = List.of(ahead);
      assertThat(awaitAlerts(1).findValuesAsText("min_confidence")).containsExactly("likely");

      findings = List.of(killed(ahead));
      assertThat(awaitAlerts(2).findValuesAsText("min_confidence"))
          .containsExactlyInAnyOrder("likely", "very likely");

      findings = List.of(ended(killed(ahead)));
      awaitAlerts(0);
      assertThat(alerting.deliveries().get(0).failed()).isZero();
    }
  }

  @Test
  void anIncidentThatWasOverDuringAnOutageFiresBriefly() throws IOException {
    try (Alerting alerting = start(Confidence.LIKELY)) {
      findings = List.of(ended(oslo));
      await().until(() -> alerting.deliveries().get(0).failed() > 0);
      startAlertmanager();

      assertThat(end(awaitAlerts(1).get(0)))
          .isBefore(Instant.now().plus(AlertmanagerOutbox.MIN_FIRING_TIME));
      await().until(() -> alerting.deliveries().get(0).pending() == 0);
    }
  }

  @Test
  void alertsAreResolvedAlsoIfTheClockOfTheBackendIsAhead() throws IOException {
    startAlertmanager();
    skipped = Duration.ofSeconds(2);
    Finding lima = silent(2, "lima");
    try (Alerting alerting = start(Confidence.LIKELY)) {
      findings = List.of(oslo, lima);
      awaitAlerts(2);
      findings = List.of(ended(oslo), lima);
      awaitAlerts(1);
      await().until(() -> alerting.deliveries().get(0).pending() == 0);
      long before = alerting.deliveries().get(0).delivered();

      // A silenced finding has no end, so its alert ends at a time that is still to come.
      silences.add(new FindingMatcher("", "lima", ""), Instant.now().plusSeconds(3_600), "", "");
      await().until(() -> alerting.deliveries().get(0).delivered() > before);
      Instant latestEnd = clock.instant();
      await().until(() -> Instant.now().isAfter(latestEnd));
      skipped = AlertmanagerOutbox.RESEND_INTERVAL.multipliedBy(2);
      awaitAlerts(0);
      assertThat(alerting.deliveries().get(0).failed()).isZero();
    }
  }
}
