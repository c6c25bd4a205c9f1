package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.BackendConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** How the pages show incidents that have ended: slow disks, crashes and a partition. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class PastIncidentsPageTest {
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(600);
  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;

  PastIncidentsPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  private String finding(int id, String kind, String title, String node, int from, int millis) {
    Instant since = start.plusSeconds(from);
    return """
      {"id": %1$d, "incident": %1$d, "kind": "%2$s", "title": "%3$s", "confidence": "certain",
       "subjects": ["%4$s"], "about": [{"type": "node", "names": ["%4$s"], "member": true}],
       "criteria": [{"node": "bern", "name": "contact", "value": ""}],
       "since": "%5$s", "foundAt": "%5$s", "until": "%6$s", "sentence": "%4$s sends no spans."}
      """
        .formatted(id, kind, title, node, since, since.plusMillis(millis));
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    List<String> findings =
        List.of(
            finding(1, "slow-disk", "Slow disk", "oslo", 10, 3_000),
            finding(2, "kill", "Node crashed", "oslo", 50, 11_700),
            finding(3, "partition", "Network partition", "riga", 100, 60_000),
            finding(4, "slow-disk", "Slow disk", "bern", 200, 30_000),
            finding(5, "kill", "Node crashed", "bern", 210, 20_000));
    Files.writeString(
        data.resolve("findings.json"),
        "{\"version\": 1, \"savedAt\": \"%s\", \"findings\": %s}"
            .formatted(Instant.now(), findings));
    page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data));
    person = new Person(page::url, chromium);
    person.resetsBrowser();

    TraceScript request = new TraceScript("%032x".formatted(1), start.toEpochMilli());
    request.span(-1, "shop", "GET /", "SERVER", 5_000_000, 900);
    request.span(0, "shop", "GET", "CLIENT", 5_000_100, 700);
    request.span(1, "oslo", "GET /stock", "SERVER", 5_000_200, 500);
    page.sends(request);
    TraceScript messages = new TraceScript("%032x".formatted(2), start.toEpochMilli());
    for (String peer : List.of("bern", "client")) {
      messages
          .span(-1, peer, "mesh.message_forward", "PRODUCER", 110_000_000, 10)
          .with("mesh.next_hop.id", "riga");
    }
    messages
        .span(-1, "bern", "mesh.message_forward", "PRODUCER", 205_000_000, 10)
        .with("mesh.next_hop.id", "riga");
    page.sends(messages);
  }

  @AfterAll
  void stop() {
    person.opens("/health/live");
    page.close();
  }

  private String between(int from, int to) {
    return "from=%d000000000&to=%d000000000"
        .formatted(start.getEpochSecond() + from, start.getEpochSecond() + to);
  }

  @Test
  void theOverviewMarksANodeWithItsCrashAndNotWithAnEarlierWarning() {
    person.opens("/?" + between(0, 60));

    person.waits("all(document, 'a.badge').length > 0");
    assertThat(person.ask("all(document, 'a.badge').map(each => each.pathname)"))
        .isEqualTo(List.of("/incident/2"));
  }

  @Test
  void theMapOfNodesNamesACrashBeforeAnOlderFault() {
    person.opens("/?" + between(200, 215));

    person.sees("bern Node crashed, …");
  }

  @Test
  void aCrashCountsBeforeTheNodeHasStartedAgain() {
    person.opens("/node?name=oslo&" + between(0, 60));

    person.sees("Node crashed");
    person.sees("Crashes 1");
  }

  @Test
  void aResolvedIncidentHasOneDurationAndDatesItsRootCause() {
    person.opens("/incident/2");

    person.sees("for 11 s");
    person.sees("Resolved after 11 s");
    person.sees("As reported while the incident was open.");
  }

  @Test
  void aClientsLinkIsNotDrawnAsPartOfAPartition() {
    person.opens("/protocols/mesh?" + between(90, 120));

    person.waits("all(document, '.map line').length === 2");
    person.waits("all(document, '.map line.failure').length === 1");
  }
}
