package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.api.findings.FailedCycle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The last minute of web's requests has failed, with markup in the error. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ChangesPageTest {
  private static final String ERROR = "<b>pool</b> is closed";

  private static final String SPAN =
      """
          {"resourceSpans": [{"resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "web"}}]},
           "scopeSpans": [{"spans": [{"traceId": "%032x", "spanId": "%<016x", "name": "%s",
            "startTimeUnixNano": "%d000000000", "endTimeUnixNano": "%<d001000000",
            "status": {"code": %d, "message": "%s"}}]}]}]}
          """;

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Chromium chromium;
  private final Person person;

  ChangesPageTest(Chromium chromium) throws Exception {
    this.chromium = chromium;
    person = new Person(page::url, chromium);
    Client client = new Client(page.backend());
    long now = Instant.now().getEpochSecond();
    for (int ago = 300; ago > 0; ago--) {
      client.postJson(SPAN.formatted(ago, "GET /", now - ago, ago > 60 ? 0 : 2, ERROR));
      if (ago <= 20) {
        client.postJson(SPAN.formatted(1000 + ago, "GET /export", now - ago, 0, ""));
      }
    }
    FailedCycle.send(page.backend(), "oslo", Instant.now());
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
  void aLineHasAChartAndOpensItsExample() {
    person.opens("/changes?service=web");
    person.sees("GET / failed 60 of");
    person.sees(ERROR);
    assertThat(person.ask("all(document, 'summary svg')[0].ariaLabel"))
        .isEqualTo("% failed, up to 100");

    person.clicks("summary");
    person.clicks("details p a");

    person.seesAtAddress("/trace/");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theLinesOutsideOfTheSummaryUnfold() {
    person.opens("/changes?service=web");
    person.sees("1 related line");
    assertThat(person.ask("all(document, '.folded')[0].open")).isEqualTo(false);

    person.clicks(".folded > summary");

    person.sees("GET /export, 20 times");
  }

  @Test
  void anIncidentHasItsChangesBelowItsRootCause() {
    person.opens("/incident/1");
    person.sees("Copy as prompt");

    assertThat(person.ask("all(document, 'change-report')[0].previousElementSibling.textContent"))
        .asString()
        .contains("Root cause");
  }

  @Test
  void aStoredSuggestionIsShownAsTextWithItsModelAndItsLines(@TempDir Path data) throws Exception {
    Files.writeString(
        data.resolve("suggestions.json"),
        """
        {"version": 1, "requestTimes": [], "incidents": [{"incident": 1, "requests": 1, "gist": "",
         "askedAt": %d, "answer": {"model": "tiny", "rootCause": "%s.", "nextStep": "", "lines": ["exited web"]}}]}
        """
            .formatted(Long.MAX_VALUE, ERROR));
    try (PageUnderTest restarted = PageUnderTest.on(BackendConfig.onFreePorts().withData(data))) {
      FailedCycle.send(restarted.backend(), "oslo", Instant.now());
      Person reader = new Person(restarted::url, chromium);

      reader.opens("/incident/1");
      reader.sees(ERROR + ". By the language model tiny");
      reader.clicks("details.suggestion summary");
      reader.sees("exited web");
      reader.opens("/health/live");
    }
  }

  @Test
  void aMisspelledServiceIsAnError() {
    person.opens("/changes?service=wbe");

    person.sees("Choose from: oslo, web");
  }
}
