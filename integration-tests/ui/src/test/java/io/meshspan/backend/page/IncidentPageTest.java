package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator sees of an incident, and does about it. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("browser")
class IncidentPageTest {
  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;

  IncidentPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    page = StoredFindings.open(data);
    person = new Person(page::url, chromium);
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        StoredFindings.SLOW_DISK + " | Log write latency | riga | 300",
        StoredFindings.MISSING + " | Spans/s | bern | : 0",
        StoredFindings.NO_LEADER + " | Roles and terms | oslo | election timed out",
        StoredFindings.SLOW_REPLICA + " | Mean duration of raft.log_replicate | oslo | 400",
        StoredFindings.CUT + " | Links | oslo--riga | down",
        StoredFindings.FAILING + " | Error rate of contract.call | riga | 100 %"
      })
  void aLinkOpensOneIncidentWithItsChartWhateverTheTimeRange(
      int id, String chart, String series, String mark) {
    person.opens("/incident/" + id + "?range=1s");

    person.sees(chart);
    person.seesMark(series, mark);
    String shade =
        person.ask("all(document, '.title p')[0].textContent").toString().contains("Critical")
            ? "error"
            : "notice-line";
    person.waits(
        "all(document, 'mark-chart')[0].scene.areas.some(area => area.colour === '%s')"
            .formatted(shade));
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theLinkOfAnAlertOpensItsIncidentWhoseEvidenceOpensASpan() {
    person.opens("/incident/" + StoredFindings.SLOW_DISK + "?range=1s");
    person.sees("Slow Raft log writes: riga");
    person.sees("raft.log_replicate on riga, 300 ms");

    person.clicks("a.span");

    person.seesAtAddress("/trace/" + RecordedFaults.write(70) + "?span=" + TraceScript.spanId(7));
    person.waits("all(document, 'span-detail').length === 1");
  }

  @Test
  void theListHasOneShortRowForEachIncidentAndOpenOnesFirst() {
    person.opens("/incidents");
    person.waits("all(document, '.incident-rows li').length === 6");
    assertThat(person.ask("all(document, '.incident-rows li').every(li => li.offsetHeight < 40)"))
        .isEqualTo(true);

    person.clicks(".incident-rows a");

    person.seesAtAddress("/incident/" + StoredFindings.MISSING);
    person.sees("Also at that time");
    assertThat(person.text()).contains("Link down").doesNotContain("Slow Raft log writes");
  }

  @Test
  void anIncidentNamesItsClusterAsTheOverviewDoes() {
    try (PageUnderTest live = PageUnderTest.on(BackendConfig.onFreePorts())) {
      Client client = new Client(live.backend());
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                client.postJson(
                    """
            {"resourceSpans": [{"resource": {"attributes": [
               {"key": "service.name", "value": {"stringValue": "cache"}},
               {"key": "mesh.node.id", "value": {"stringValue": "oslo"}}]},
              "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%<016x", "name": "mape_k.cycle",
               "startTimeUnixNano": "%<d000000", "endTimeUnixNano": "%<d000001",
               "attributes": [{"key": "mape_k.cycle.outcome", "value": {"stringValue": "failed"}}]}]}]}]}
            """
                        .formatted(System.currentTimeMillis()));
                return !client.json("/api/meshspan/verdict").at("/clusters/0/incidents").isEmpty();
              });
      Person operator = new Person(live::url, chromium);

      operator.opens("/");
      operator.sees("cache Autonomic loop failing");
      operator.opens("/incident/1");
      operator.sees("cache · Incident 1");
      operator.opens("/health/live"); // a live view would keep asking
    }
  }

  @Test
  void aLinkToAnIncidentThatIsGoneSaysWhy() {
    person.opens("/incident/99");
    person.sees("There is no incident 99");
    person.clicks("page-state a");
    person.sees("Slow Raft log writes: riga");
  }

  @Test
  void aSilenceMarksItsFindingUntilItIsRemoved() {
    person.opens("/incident/" + StoredFindings.MISSING);
    person.waits("document.title === '(1) Node not reporting: bern · Meshspan'");
    person.clicks("button.silence");
    person.types("input[name=comment]", "moving to rack 4");

    person.sees("The silence is in effect until");
    person.sees("of bern in default, until");
    person.presses("o");
    person.sees("Silenced Node not reporting: bern");
    person.waits("document.title === 'Overview · Meshspan'");

    person.presses("d");
    person.sees("moving to rack 4");
    person.clicks(".silences button");
    person.sees("Incidents 1 ");
    person.seesNoMore("moving to rack 4");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void aMistypedSilenceGetsAWarningAndThePageSaysWhatStillAlerts() {
    person.opens("/incident/" + StoredFindings.MISSING);
    person.clicks("button.silence");
    person.types("input[name=subject]", "bren");

    person.sees("No node, service or finding matches");
    person.sees("Still alerting: Silent: bern");
    person.presses("d");
    person.clicks(".silences button");
    person.sees("The silence is removed.");
  }

  @Test
  void refusalsAreShownInWords() {
    person.opens("/incidents?live=off");
    person.sees("Slow Raft log writes: riga");
    person.clicks("button.new-silence");
    person.types("input[name=comment]", "everything");
    person.sees("Not silenced.");
    assertThat(person.ask("all(document, 'dialog .notice')[0].textContent").toString())
        .contains("kind", "subject", "cluster");

    person.types("input[name=subject]", "oslo");
    person.sees("All findings of oslo");
    Client client = new Client(page.backend());
    String silence =
        "/api/meshspan/silences/" + client.json("/api/meshspan/silences").findValue("id").asText();
    client.send(HttpRequest.newBuilder(URI.create(page.url(silence))).DELETE().build());
    person.clicks(".silences button");
    person.sees("The silence was not removed. there is no silence");
  }

  @Test
  @Order(Integer.MAX_VALUE) // it ends the only open incident
  void forgettingAMissingMemberEndsItsIncident() {
    person.opens("/incident/" + StoredFindings.MISSING);
    person.sees(" Since ");

    person.clicks("button.forget");
    person.sees("although nothing has recovered: Silent: bern");
    person.clicks("dialog button[type=button]");
    person.seesNoMore("Forget bern?");
    person.sees(" Since ");

    person.clicks("button.forget");
    person.clicks("dialog button[type=submit]");

    person.sees("bern is forgotten.");
    person.seesNoMore(" Since ");
  }

  @Test
  void healthListsEveryRuleAndTaskAndWhatIsNotWatched() {
    person.opens("/health");
    person.sees("Rule Now Failures Last error");
    person.sees("Task Now Failures Last error");
    person.sees("diagnosis-leader Healthy 0");

    var coverage = new Client(page.backend()).json("/api/meshspan/findings");
    assertThat(coverage.path("rules"))
        .isNotEmpty()
        .allSatisfy(rule -> person.sees(rule.path("name").asText() + " Healthy 0"));
    person.sees("Not watched");
  }
}
