package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** n1 replicates 4,800 entries to eight followers, and then n1 and n2 commit different states. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class DiagramPageTest {
  private static final int ENTRIES = 4_800;
  private static final String ROWS = "all(document, '.row button')";
  private static final String SPAN =
      """
      {"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "kv"}},
        {"key": "mesh.node.id", "value": {"stringValue": "n%d"}}]},
       "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%016x", "parentSpanId": "%s", "name": "%s", "kind": %d,
        "startTimeUnixNano": "%d000000", "endTimeUnixNano": "%<d900000",
        "attributes": [{"key": "%s", "value": {"intValue": "%d"}}%s]}]}]}
      """;

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Client client = new Client(page.backend());
  private final Chromium chromium;
  private final Person person;

  DiagramPageTest(Chromium chromium) {
    this.chromium = chromium;
    person = new Person(page::url, chromium);
    long start = Instant.now().toEpochMilli() - 2 * ENTRIES - 1_000;
    List<String> spans = new ArrayList<>();
    for (int i = 1; i <= ENTRIES; i++) {
      String parent = "%016x".formatted(1);
      spans.add(
          SPAN.formatted(
              1, i, 1, "", "raft.log_replicate", 3, start + 2L * i, "raft.log.index", i, ""));
      spans.add(
          SPAN.formatted(
              2 + i % 8,
              i,
              2,
              parent,
              "raft.log_replicate",
              2,
              start + 2L * i,
              "raft.log.index",
              i,
              ""));
    }
    for (int node = 1; node <= 2; node++) {
      String hash =
          ", {\"key\": \"raft.state.hash\", \"value\": {\"stringValue\": \"<b>h%d</b>\"}}"
              .formatted(node);
      spans.add(
          SPAN.formatted(
              node,
              ENTRIES + node,
              1,
              "",
              "raft.commit",
              1,
              start + 2 * ENTRIES + 5 + node,
              "raft.commit.index",
              ENTRIES,
              hash));
    }
    for (int i = 0; i < spans.size(); i += 1_000) {
      client.postJson(
          "{\"resourceSpans\": ["
              + String.join(",", spans.subList(i, Math.min(spans.size(), i + 1_000)))
              + "]}");
    }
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

  @Test
  void anIncidentOfAnInvariantOpensItsConflictAndARowItsSpan() {
    person.opens("/incident/1");
    person.clicks("a[href*='/diagram']");

    person.sees("state hash <b>h2</b> ← CONFLICT");
    assertThat(person.count(".row.conflict")).isEqualTo(2);
    person.clicks(".row.conflict a");
    person.seesAtAddress("span=0000000000000001");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void thousandsOfRowsAreDrawnAsTheyScrollIntoViewAndAKindCanBeHidden() {
    person.opens("/protocols/raft");
    person.clicks("a[href*='/diagram']");
    person.sees("log replicate (4800)");
    assertThat(person.count(".lane")).isEqualTo(9);
    assertThat(person.count(".row")).isLessThan(200);

    person.does("all(document, '.scroll').at(-1).scrollTop = 24 * 3000");
    person.sees("log index 3005");
    person.clicks(".kinds input");

    person.waits(ROWS + ".length === 2");
  }

  @Test
  void aClickOnARowDimsWhatHasNotLedToIt() {
    person.opens("/diagram?filter={span.raft.log.index<=10}");
    person.waits(ROWS + ".length === 10");

    person.clicks("#row-8"); // n3 gets its second entry

    person.waits("all(document, '.row.unrelated').length === 8");
    assertThat(
            person.ask(
                "all(document, '.row:not(.unrelated) bdi').map(it => it.textContent).join()"))
        .isEqualTo("n1 → n3,n1 → n3");
  }

  @Test
  void theHtmlFileDrawsItselfWithoutANetwork(@TempDir Path folder) throws Exception {
    person.opens("/incident/1");
    person.sees("Message diagram");
    Path file =
        Files.writeString(
            folder.resolve("diagram.html"),
            client.get("/api/meshspan/diagram?incident=1&format=html").body());

    chromium.driver().get(file.toUri().toString());

    assertThat(
            chromium
                .driver()
                .executeScript(
                    "return"
                        + " document.querySelector('message-diagram').shadowRoot.querySelector('.row.conflict"
                        + " button').textContent"))
        .asString()
        .contains("state hash <b>h1</b>");
  }
}
