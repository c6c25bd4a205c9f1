package io.meshspan.backend.alerting;

import static io.meshspan.backend.alerting.Findings.causedBy;
import static io.meshspan.backend.alerting.Findings.ended;
import static io.meshspan.backend.alerting.Findings.killed;
import static io.meshspan.backend.alerting.Findings.silent;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JsonParameter;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.store.model.TraceId;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a webhook is told as findings change. */
final class WebhookOutboxTest {
  private static final AlertText TEXT =
      new AlertText(FindingKinds.ofBuild(), "https://page", Explanations.NONE);

  private final WebhookOutbox outbox = new WebhookOutbox(TEXT, Clock.systemUTC(), List.of());
  private final Finding oslo = silent(1, "oslo");
  private AlertTracker tracker = new AlertTracker(Confidence.LIKELY, List.of(), List.of());
  private Set<Long> silenced = Set.of();

  private void evaluate(Finding... findings) {
    outbox.add(tracker.update(List.of(findings), silenced, Findings.describer(silenced)));
  }

  private List<JsonNode> posts() {
    List<JsonNode> posts = new ArrayList<>();
    for (var next = outbox.next(); next.isPresent(); next = outbox.next()) {
      posts.add(JsonParameter.object(next.get().body(), InvalidParameterException::new));
      next.get().complete().run();
    }
    return posts;
  }

  /** For example {@code firing [Update] oslo}. */
  private List<String> told() {
    return posts().stream()
        .map(
            post ->
                post.path("status").asText()
                    + " "
                    + post.path("text").asText().replaceAll("(?s)].*", "] ")
                    + String.join(",", post.path("alerts").findValuesAsText("subjects")))
        .toList();
  }

  private List<String> firstLines() {
    return posts().stream().map(it -> it.path("text").asText().lines().toList().get(0)).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "HEALTHY, resolved, [Resolved] oslo has stall.",
    "UNWATCHED, closed without data, [Closed without data] oslo has stall.",
    "ACCEPTED, accepted, [Accepted] oslo has stall. Accepted by ada.",
    "DISPROVED, withdrawn, [Withdrawn] oslo has stall."
  })
  void theLastPostSaysHowAnIncidentEnded(FindingState.Event event, String ended, String text) {
    Finding stall = Findings.of(1, "stall", "oslo");
    evaluate(stall);
    evaluate(Findings.after(stall, event, "ada"));

    List<JsonNode> posts = posts();
    assertThat(posts.get(0).path("commonAnnotations").has("ended")).isFalse();
    assertThat(posts.get(1).at("/commonAnnotations/ended").asText()).isEqualTo(ended);
    assertThat(posts.get(1).path("text").asText().replace(" Only the symptom is known.", ""))
        .startsWith(text);
  }

  @ParameterizedTest
  @CsvSource({"affected-service, resolved", "stall, closed without data"})
  void aConsequenceThatWasClosedWithoutDataIsNotResolvedWithItsCause(String kind, String ofRoot) {
    Finding effect = Findings.causedBy(Findings.of(2, kind, "lima"), oslo);
    evaluate(oslo, effect);
    evaluate(Findings.ended(oslo), Findings.after(effect, FindingState.Event.UNWATCHED, ""));

    assertThat(posts().get(1).path("alerts").findValuesAsText("ended"))
        .containsExactly(ofRoot, "closed without data");
  }

  @Test
  void aPostNamesTheServicesThatAlertAndNotTheSilencedRoot() {
    Finding reports = Findings.noData(1, "reports");
    Finding payments = Findings.causedBy(Findings.noData(2, "payments"), reports);
    Finding search = Findings.causedBy(Findings.noData(3, "search"), reports);
    Finding forgotten = Findings.after(payments, FindingState.Event.UNWATCHED, "");
    silenced = Set.of(1L);

    evaluate(reports, payments);
    evaluate(reports, payments, search);
    evaluate(reports, payments, search);
    assertThat(firstLines())
        .containsExactly(
            "[Firing] No data from payments.",
            "[Update] payments and search stopped together: No data from payments.");

    evaluate(reports, forgotten, search);
    evaluate(reports, forgotten, Findings.after(search, FindingState.Event.UNWATCHED, ""));
    assertThat(firstLines())
        .containsExactly(
            "[Update] No data from search.", "[Closed without data] No data from search.");
  }

  @Test
  void consequencesBeyondTheLimitOfAPostAreCounted() {
    List<Finding> all = new ArrayList<>(List.of(oslo));
    for (int id = 2; id <= 25; id++) {
      all.add(Findings.causedBy(silent(id, "node-" + id), oslo));
    }
    evaluate(all.toArray(Finding[]::new));

    JsonNode post = posts().get(0);
    assertThat(post.path("alerts")).hasSize(20);
    assertThat(post.path("truncatedAlerts").asInt()).isEqualTo(5);
  }

  @Test
  void aChangeBeforeTheFaultDoesNotReadLikeARecovery() {
    Change start = new Change(0, "oslo", "oslo started.", new TraceId(1, 1));
    evaluate(
        new Finding(
            1,
            oslo.report(),
            oslo.foundAt(),
            FindingState.of(oslo.until(), OptionalLong.empty(), "", false),
            1,
            oslo.cause(),
            List.of(start)));

    assertThat(posts().get(0).path("text").asText()).contains(" Before: oslo started.");
  }

  @Test
  void anAlertKeepsItsIdentityWhileItsKindAndConfidenceChange() {
    evaluate(oslo);
    evaluate(oslo);
    evaluate(killed(oslo));
    evaluate(ended(killed(oslo)));
    evaluate(ended(killed(oslo)));

    List<JsonNode> posts = posts();
    assertThat(posts)
        .map(post -> post.path("status").asText())
        .containsExactly("firing", "firing", "resolved");
    for (String identity : List.of("/groupKey", "/alerts/0/labels", "/alerts/0/fingerprint")) {
      assertThat(posts).map(post -> post.at(identity)).containsOnly(posts.get(0).at(identity));
    }
    assertThat(posts.get(2).at("/alerts/0/labels").toString())
        .contains(
            "\"incident\":\"1\",\"kind\":\"silent\",\"subjects\":\"oslo\",\"confidence\":\"likely\"");
    assertThat(posts.get(2).at("/alerts/0/annotations/kind").asText()).isEqualTo("kill");
    assertThat(posts.get(2).path("text").asText())
        .isEqualTo(
            "[Resolved] Dead.\nWARNING %s: oslo (certain)\nhttps://page/incident/1",
            FindingKinds.ofBuild().get("kill").title());
  }

  @Test
  void otherFaultsWithTheSameNumberHaveOtherFingerprints() {
    assertThat(List.of(oslo, silent(1, "lima"), silent(1, "oslo", 1_700_000_000_000_000_000L)))
        .map(each -> Alert.of(each, Severity.WARNING).fingerprint())
        .doesNotHaveDuplicates()
        .allMatch(each -> each.matches("[0-9a-f]{16}"));
  }

  @Test
  void whatIsOverAtOnceStillFiresButHistoryDoesNot() {
    tracker = new AlertTracker(Confidence.LIKELY, List.of(), List.of(ended(oslo)));

    evaluate(ended(oslo), ended(silent(2, "lima")));
    evaluate(ended(oslo), ended(silent(2, "lima")));

    assertThat(told()).containsExactly("firing [Firing] lima", "resolved [Resolved] lima");
  }

  @Test
  void aWithdrawnFindingIsResolvedOnlyIfItHasFired() {
    evaluate(oslo, Findings.withdrawn(silent(2, "lima")));
    evaluate();

    assertThat(told()).containsExactly("firing [Firing] oslo", "resolved [Withdrawn] oslo");
  }

  @Test
  void aSilenceResolvesAnAlertAndItsEndFiresItAgain() {
    evaluate(oslo);
    silenced = Set.of(1L, 2L);
    evaluate(oslo, ended(silent(2, "lima")));
    silenced = Set.of();
    evaluate(oslo, ended(silent(2, "lima")));

    assertThat(told())
        .containsExactly(
            "firing [Firing] oslo", "resolved [Silenced] oslo", "firing [Firing] oslo");
  }

  @Test
  void aShortConsequenceFiresIfOnlyItsCauseIsSilenced() {
    silenced = Set.of(1L);
    evaluate(oslo);
    evaluate(oslo, ended(causedBy(silent(2, "lima"), oslo)));

    assertThat(told()).containsExactly("firing [Firing] lima", "resolved [Resolved] lima");
  }

  @Test
  void aFaultThatSpreadsKeepsItsAlertAndIsAnnounced() {
    evaluate(Findings.of(1, "scarce-resource", "store-1"));
    evaluate(Findings.of(1, "scarce-resource", "store"));

    assertThat(told()).containsExactly("firing [Firing] store-1", "firing [Update] store-1");
  }

  @Test
  void aConsequenceThatFiredFirstKeepsItsAlertAndKeepsTheIncidentOpen() {
    Finding lima = silent(2, "lima");
    evaluate(oslo);
    evaluate(causedBy(oslo, lima), lima);
    evaluate(causedBy(oslo, lima), ended(lima), causedBy(silent(3, "bern"), lima));

    assertThat(told()).containsExactly("firing [Firing] oslo", "firing [Update] oslo,lima");
    evaluate(ended(causedBy(oslo, lima)), ended(lima));
    assertThat(told()).containsExactly("resolved [Resolved] oslo,lima");
  }

  @Test
  void anAlertIsResolvedIfItsFindingJoinsAnIncidentThatHasFiredToo() {
    Finding lima = silent(2, "lima");
    evaluate(oslo, lima);
    evaluate(causedBy(oslo, lima), lima);

    assertThat(told())
        .containsExactly(
            "firing [Firing] oslo", "firing [Firing] lima", "resolved [Part of incident 2] oslo");
  }

  @Test
  void aBetterRootCauseUpdatesTheAlertAlsoIfItHasEnded() {
    Finding pause = ended(Findings.of(2, "pause", "lima"));
    evaluate(oslo);
    evaluate(causedBy(oslo, pause), pause);

    List<JsonNode> posts = posts();
    assertThat(posts).hasSize(2);
    for (String identity :
        List.of("/groupKey", "/groupLabels", "/alerts/0/labels", "/alerts/0/fingerprint")) {
      assertThat(posts.get(1).at(identity)).isEqualTo(posts.get(0).at(identity));
    }
    assertThat(posts.get(1).at("/alerts/0/annotations/summary").asText())
        .endsWith("lima has pause.");
    assertThat(posts.get(1).path("text").asText())
        .startsWith("[Update] ")
        .contains("lima has pause.\n")
        .endsWith("/incident/2");
  }

  @Test
  void aNewCulpritIsPostedButNotItsChangingFigures() {
    evaluate(oslo);
    evaluate(
        Findings.withCulprit(oslo, "Client app-1 takes 900 ms, and holds 9 % of 1,000 threads."));
    assertThat(posts().get(1).path("text").asText()).startsWith("[Update] Client app-1 takes");

    evaluate(Findings.withCulprit(oslo, "Client app-1 takes 1.2 s, and holds 94 % of 1 thread."));
    evaluate(oslo);
    evaluate(Findings.withCulprit(oslo, "Client app-1 takes 2 min, and holds 95 % of 8 threads."));
    assertThat(posts()).isEmpty();

    evaluate(Findings.withCulprit(oslo, "Client app-2 takes 2 min, and holds 95 % of 8 threads."));
    assertThat(told()).containsExactly("firing [Update] oslo");
  }

  @Test
  void anEscalationIsAnUpdateWithTheSameLabels() {
    evaluate(oslo);
    evaluate(oslo, causedBy(Findings.of(2, "no-leader", "lima"), oslo));

    JsonNode update = posts().get(1);
    assertThat(update.path("text").asText())
        .startsWith("[Update] oslo is mute.\nCRITICAL ")
        .contains("\nImpact: lima has no-leader.\nNext: ");
    assertThat(update.at("/alerts/0/labels/severity").asText()).isEqualTo("warning");
    assertThat(update.at("/commonAnnotations/severity").asText()).isEqualTo("critical");
    assertThat(update.at("/commonAnnotations/root_cause").asText()).isEqualTo("oslo is mute.");
    assertThat(update.at("/alerts/1/annotations/summary").asText())
        .isEqualTo("lima has no-leader.");
  }

  @Test
  void aSilencedConsequenceDoesNotEscalate() {
    silenced = Set.of(2L);
    evaluate(oslo, causedBy(Findings.of(2, "no-leader", "lima"), oslo));

    assertThat(posts().get(0).at("/alerts/0/labels/severity").asText()).isEqualTo("warning");
  }

  @Test
  void aThresholdHoldsAnIncidentBackUntilItsConfidenceRises() {
    tracker = new AlertTracker(Confidence.VERY_LIKELY, List.of(), List.of());
    Finding lima = silent(2, "lima");
    evaluate(oslo, lima, ended(silent(3, "bern")));
    assertThat(told()).isEmpty();

    evaluate(killed(oslo), ended(killed(lima)));
    assertThat(told())
        .containsExactly(
            "firing [Firing] oslo", "firing [Firing] lima", "resolved [Resolved] lima");
  }

  @Test
  void anAlertHasItsNotesAndAHintFiresNone() {
    evaluate(
        Findings.slowDatabase(1, Confidence.POSSIBLE), Findings.slowDatabase(2, Confidence.LIKELY));

    List<JsonNode> posts = posts();
    assertThat(posts).hasSize(1);
    assertThat(posts.get(0).path("text").asText())
        .startsWith("[Firing] It is slow.\n")
        .contains("\nImpact: All orders wait.\n");
    assertThat(posts.get(0).at("/alerts/0/annotations/details").asText())
        .isEqualTo("All orders wait.");
  }

  @Test
  void aNameCannotMentionAWholeChannel() {
    evaluate(silent(1, "<!channel>\n"));

    assertThat(posts().get(0).path("text").asText()).contains("`&lt;!channel&gt;`  is mute.");
  }

  @Test
  void lateEvidenceIsPostedOnce() {
    evaluate(oslo);
    evaluate(Findings.withEvidence(oslo, "It logged 2 times."));
    assertThat(posts().get(1).path("text").asText())
        .startsWith("[Update]")
        .contains("Evidence: It logged 2 times.");

    evaluate(Findings.withEvidence(oslo, "It logged 3 times."));
    evaluate(oslo);
    evaluate(Findings.withEvidence(oslo, "It logged 4 times."));
    assertThat(posts()).isEmpty();
  }

  @Test
  void theTextOfAnOtlpLogRecordIsLeftOut() {
    evaluate(Findings.withEvidence(oslo, "It logged a new error." + Note.LOG_TEXT + "diabetes"));

    assertThat(posts().get(0).toString())
        .contains("It logged a new error.")
        .doesNotContain("diabetes");
  }

  @Test
  void loggedTextIsNoMentionLinkOrMarkup() {
    evaluate(Findings.withEvidence(oslo, "<!here> @all *now*\nhttp://a.example"));

    JsonNode post = posts().get(0);
    assertThat(post.path("text").asText())
        .contains("`&lt;!here&gt;` ＠all `*now*` `http[:]//a.example`");
    assertThat(post.at("/alerts/0/annotations/details").asText())
        .isEqualTo("Evidence: ‹!here› ＠all *now* http[:]//a.example");
  }

  @Test
  @Tag("slow")
  void aLongOutageDropsWholeIncidentsAndNeverLeavesAnAlertAlone() {
    long seed = Long.getLong("test.seed", 20_261_226L);
    Random random = new Random(seed);
    List<Finding> open = new ArrayList<>();
    for (long id = 1; id <= WebhookOutbox.MAX_POSTS; id++) {
      open.add(silent(id, "node-" + id));
      int other = random.nextInt(open.size());
      Finding changed = open.get(other);
      open.set(other, open.size() > 5 ? ended(changed) : killed(changed));
      silenced = random.nextInt(5) == 0 ? Set.of(open.get(0).id()) : Set.of();
      evaluate(open.toArray(Finding[]::new));
      open.removeIf(each -> !each.isOpen());
    }
    silenced = Set.of();
    evaluate(open.toArray(Finding[]::new));

    assertThat(outbox.pending()).isLessThanOrEqualTo(WebhookOutbox.MAX_POSTS);
    assertThat(outbox.dropped()).isPositive();
    Map<String, String> firing = new HashMap<>();
    for (JsonNode post : posts()) {
      String key = post.at("/alerts/0/fingerprint").asText();
      if (post.path("status").asText().equals("firing")) {
        firing.put(key, post.at("/alerts/0/labels/incident").asText());
      } else {
        assertThat(firing.remove(key)).as("-Dtest.seed=%d", seed).isNotNull();
      }
    }
    assertThat(firing.values())
        .containsExactlyInAnyOrderElementsOf(open.stream().map(each -> "" + each.id()).toList());
  }

  @Test
  void commonLabelsAndAnnotationsAreThoseThatAllAlertsShare() {
    evaluate(oslo, causedBy(silent(2, "lima"), oslo), silent(3, "bern"));

    List<JsonNode> posts = posts();
    assertThat(posts.get(0).path("commonLabels").toString())
        .isEqualTo(
            """
            {"alertname":"MeshspanFinding","incident":"1","kind":"silent",\
            "confidence":"likely","mesh":"default","severity":"warning"}""");
    assertThat(posts.get(0).path("commonAnnotations").fieldNames())
        .toIterable()
        .containsExactly(
            "description",
            "title",
            "kind",
            "confidence",
            "incident",
            "severity",
            "incident_title",
            "root_cause",
            "next_step",
            "changes_url");
    JsonNode single = posts.get(1);
    assertThat(single.path("commonLabels")).isEqualTo(single.at("/alerts/0/labels"));
    assertThat(single.path("commonAnnotations")).isEqualTo(single.at("/alerts/0/annotations"));
    assertThat(single.path("groupLabels").fieldNames())
        .toIterable()
        .containsExactly("alertname", "incident");
  }
}
