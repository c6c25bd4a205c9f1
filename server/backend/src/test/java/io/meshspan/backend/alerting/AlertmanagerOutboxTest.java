package io.meshspan.backend.alerting;

import static io.meshspan.backend.alerting.Findings.ended;
import static io.meshspan.backend.alerting.Findings.silent;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JsonParameter;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.state.StoredJson;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When Alertmanager is told that an alert ends. */
final class AlertmanagerOutboxTest {
  private final Finding oslo = silent(1, "oslo");
  private AlertTracker tracker = new AlertTracker(Confidence.LIKELY, List.of(), List.of());
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final InstantSource time = () -> now;
  private final AlertmanagerOutbox outbox =
      new AlertmanagerOutbox(
          new AlertText(FindingKinds.ofBuild(), "https://page", Explanations.NONE),
          time.withZone(ZoneOffset.UTC),
          Confidence.LIKELY);

  /** The {@code endsAt} of each alert that is sent in this many seconds. */
  private List<String> endsSentIn(int seconds, Finding... findings) {
    List<String> ends = new ArrayList<>();
    for (int i = 0; i < seconds; i++, now = now.plusSeconds(1)) {
      outbox.add(tracker.update(List.of(findings), Set.of(), Findings.describer(Set.of())));
      Optional<Outbox.Request> request = outbox.next();
      if (request.isPresent()) {
        String body = "{\"alerts\":" + request.get().body() + "}";
        ends.addAll(
            JsonParameter.object(body, InvalidParameterException::new).findValuesAsText("endsAt"));
        request.get().complete().run();
      }
    }
    return ends;
  }

  @Test
  void aResolvedAlertIsResentForFiveMinutesWithTheEndOfItsFault() {
    assertThat(endsSentIn(1, oslo)).containsExactly("2026-01-01T00:04:00Z");

    assertThat(endsSentIn(600, ended(oslo))).hasSize(11).containsOnly("2020-09-13T12:26:45Z");
    assertThat(outbox.pending()).isZero();
  }

  /** The alerts of the next request, such as {@code warning resolved}. */
  private List<String> send(Finding... findings) {
    outbox.add(tracker.update(List.of(findings), Set.of(), Findings.describer(Set.of())));
    Outbox.Request request = outbox.next().orElseThrow();
    request.complete().run();
    return json("{\"alerts\":" + request.body() + "}")
        .path("alerts")
        .valueStream()
        .map(
            each ->
                each.at("/labels/severity").asText("unlabeled")
                    + (Instant.parse(each.path("endsAt").asText()).isAfter(now)
                        ? " firing"
                        : " resolved"))
        .toList();
  }

  private static JsonNode json(String text) {
    return JsonParameter.object(text, InvalidParameterException::new);
  }

  /** Restores a firing alert from a state file of a version without severities. */
  private void restoreReleased(Finding finding) {
    String state =
        """
        {"incident": 1, "headline": %1$s, "alerts": [{"fingerprint": "00000000000000aa", "finding": %1$s,
          "labels": {"alertname": "MeshspanFinding", "incident": "1", "kind": "%2$s",
                     "subjects": "oslo", "confidence": "likely", "mesh": "default"}}]}"""
            .formatted(FindingJson.write(finding), finding.report().kind());
    tracker =
        new AlertTracker(
            Confidence.LIKELY,
            List.of(StoredJson.parser(AlertGroup.class).apply(json(state))),
            List.of(finding));
  }

  @Test
  void anEscalationResolvesTheWarningInTheRequestThatFiresTheCriticalAlert() {
    Finding noLeader = Findings.causedBy(Findings.of(2, "no-leader", "lima"), oslo);

    assertThat(send(oslo)).containsExactly("warning firing");
    assertThat(send(oslo, noLeader)).containsExactly("warning resolved", "critical firing");
    assertThat(send(ended(oslo), ended(noLeader)))
        .containsExactly("warning resolved", "critical resolved");
  }

  @Test
  void anAlertOfAReleasedVersionResolvesWithTheLabelsThatItFiredWith() {
    Finding critical = Findings.of(1, "no-leader", "oslo");
    restoreReleased(critical);

    assertThat(send(critical)).containsExactly("unlabeled firing");
    assertThat(send(ended(critical))).containsExactly("unlabeled resolved");
  }

  @Test
  void anAlertOfAReleasedVersionCanEscalate() {
    restoreReleased(oslo);

    assertThat(send(oslo)).containsExactly("unlabeled firing");
    assertThat(send(oslo, Findings.causedBy(Findings.of(2, "no-leader", "lima"), oslo)))
        .containsExactly("unlabeled resolved", "critical firing");
  }

  @Test
  void resendingDoesNotProlongAnIncidentThatWasOverAtOnce() {
    assertThat(endsSentIn(600, ended(oslo))).hasSize(11).containsOnly("2026-01-01T00:01:00Z");
  }

  @Test
  void anEarlierEndDoesNotResolveANewAlertWithTheSameLabels() {
    assertThat(endsSentIn(1, oslo)).hasSize(1);
    assertThat(endsSentIn(1, ended(oslo))).hasSize(1);

    assertThat(endsSentIn(31, ended(oslo), silent(2, "oslo")))
        .containsExactly("2026-01-01T00:04:02Z", "2026-01-01T00:04:32Z");
  }
}
