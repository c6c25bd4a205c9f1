package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.os.ExecutableFinder;

/** What the page says when there is little or nothing to show. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class PageStatesTest {
  private final Person person;
  private final Chromium chromium;

  PageStatesTest(Person person, Chromium chromium) {
    this.person = person;
    this.chromium = chromium;
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @Test
  void anEmptyBackendSaysHowToSendTheFirstSpanToThisVeryPort() throws Exception {
    for (String command : List.of("sh", "curl")) {
      assumeTrue(
          new ExecutableFinder().find(command) != null,
          "The page's command is run as a person runs it: it needs " + command + " on the PATH.");
    }
    try (PageUnderTest empty = PageUnderTest.ofNothing()) {
      Person first = new Person(empty::url, chromium);
      first.watches("/traces");
      first.sees("Kafka, without an agent");
      int port = empty.backend().otlpHttpPort();
      assertThat(first.text())
          .contains(
              "Waiting for the first span",
              "watch kafka --bootstrap-server broker:9092 --endpoint http://localhost:" + port,
              "curl -i http://localhost:" + port + "/v1/traces",
              "OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:" + port)
          .doesNotContain("meshspan demo", "meshspan up");
      run((String) first.ask("all(document, 'pre.command')[0].textContent"));
      first.sees("hello my-first-service");
      first.hasNoComplaintFromTheBrowser();
    }
  }

  /** What a person would do: paste the command into a shell. */
  private static void run(String command) throws Exception {
    Process shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
    String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(said).isZero();
    assertThat(said).contains("200");
  }

  @Test
  void aBackendThatWentAwayIsSaidAndTheTracesOfBeforeStayUntilItIsBack() {
    BackendConfig config = BackendConfig.onFreePorts();
    try (PageUnderTest before = PageUnderTest.on(config).withAMesh()) {
      Person watcher = new Person(before::url, chromium);
      watcher.watches("/traces");
      watcher.sees("96 traces");
      BackendConfig samePorts = samePorts(before.backend(), config);
      before.goesAway();
      watcher.sees("The backend does not respond");
      watcher.sees("The data below may be out of date.");
      assertThat(watcher.count("a.root")).isEqualTo(96);
      try (PageUnderTest after = PageUnderTest.on(samePorts)) {
        watcher.sees("No spans received yet");
        assertThat(watcher.text()).doesNotContain("The backend does not respond");
        after.sends(
            MeshTraces.election(MeshTraces.ELECTION, System.currentTimeMillis() - 3_600_000));
        watcher.sees("Spans have been received, but none in this time range.");
      }
    }
  }

  private static BackendConfig samePorts(Backend backend, BackendConfig config) {
    return new BackendConfig(
        backend.ports(),
        config.data(),
        Optional.empty(),
        config.storeLimits(),
        config.receiveLimits(),
        config.sampling(),
        config.access(),
        config.diagnosis(),
        config.alerting(),
        config.traceLink(),
        config.logsLinks(),
        config.families(),
        config.model());
  }

  @Test
  void whatTheBackendRefusesIsSaidInItsWords() {
    person.opens("/trace/nonsense");
    person.sees("The backend rejected the request");
    person.sees("\"nonsense\" is not a trace id");
  }

  @Test
  void aSlowAnswerShowsThatItLoadsAndKeepsWhatWasFoundBefore() {
    person.opens("/traces?live=off");
    person.sees("96 traces");
    chromium.delays(3_000);
    try {
      person.types("input[name=service]", "node-4");
      person.waits("all(document, '[role=progressbar]').length > 0");
      assertThat(person.count("a.root")).isEqualTo(96);
    } finally {
      chromium.delays(0);
    }
    person.waits("all(document, 'a.root').length < 96");
    person.waits("all(document, '[role=progressbar]').length === 0");
  }

  @Test
  void anErrorIsRetriedByItsButton() {
    person.opens("/services");
    person.sees("From To Calls");
    // A hidden page does not retry by itself.
    person.does("Object.defineProperty(document, 'hidden', {value: true})");
    chromium.blocks("*/api/meshspan/*");
    try {
      person.clicks("div.top button");
      person.sees("The backend does not respond.");
      assertThat(person.text()).contains("From To Calls");
    } finally {
      chromium.blocks();
    }
    person.clicks("[role=alert] button");
    person.seesNoMore("The backend does not respond.");
  }

  @Test
  void aTraceThatIsNotThereSaysWhyThatMayBe() {
    person.opens("/trace/00000000000000000000000000000fff");
    person.sees("Trace not found");
    person.sees("dropped to make room");
  }

  @Test
  void aTraceThatComesWhileSomebodyLooksAppearsUntilTheListIsTouched() {
    try (PageUnderTest live = PageUnderTest.ofNothing()) {
      Person watcher = new Person(live::url, chromium);
      live.sends(MeshTraces.message(MeshTraces.MESSAGE, System.currentTimeMillis() - 9_000));
      watcher.opens("/traces");
      watcher.sees("1 trace ");
      live.sends(MeshTraces.election(MeshTraces.ELECTION, System.currentTimeMillis() - 9_000));
      watcher.sees("2 traces");
      watcher.presses("j");
      watcher.sees("Paused");
      live.sends(MeshTraces.healing(MeshTraces.HEALING, System.currentTimeMillis() - 9_000));
      watcher.clicks("button.live");
      watcher.sees("3 traces");
      assertThat(watcher.text()).doesNotContain("Paused");
    }
  }
}
