package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.meshspan.backend.api.findings.FailedCycle;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The size and the accessibility of every view. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class EveryViewTest {
  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Chromium chromium;
  private final Person person;

  EveryViewTest(Chromium chromium) {
    this.chromium = chromium;
    this.person = new Person(page::url, chromium);
    sendSpansOfAllViews(page);
  }

  static void sendSpansOfAllViews(PageUnderTest page) {
    var unused = RecordedFaults.sendTo(page.backend());
    var unusedClusters = ClusterFaults.sendTo(page.backend());
    ConsumerFaults.inThePast(3).sendTo(page.backend());
    var unusedRing = ScriptedRing.sendTo(page.backend(), 3);
    new Shop().sendTo(page.backend());
    RuntimeFaults.sendTo(page.backend(), 400);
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

  /** Each path, and the texts to wait for, separated by semicolons. */
  static Stream<Arguments> views() {
    String trace = "/trace/" + RecordedFaults.write(135);
    return Stream.concat(
        Stream.of(
            arguments("/", "Newest requests; Service map"),
            arguments("/traces?limit=5", "Limited to the newest 5"),
            arguments("/traces?limit=20&by=name", "median"),
            arguments("/incidents", "Autonomic loop failing"),
            arguments("/incident/1", "Copy as Markdown"),
            arguments("/changes", "Copy as prompt"),
            arguments("/diagram?family=raft", "Click a row"),
            arguments("/brokers", "Replication latency"),
            arguments("/topics", "Replication factor"),
            arguments("/topic?name=orders&details=on", "Traced producers"),
            arguments("/consumers", "Peak lag"),
            arguments("/group?name=billing", "Members and rebalances"),
            arguments("/protocols/replication?mesh=main", "A mark shows the ring"),
            arguments("/services", "From To Calls"),
            arguments("/service?name=stock", "Versions"),
            arguments("/node?name=index-1", "Trace that logged it"),
            arguments("/health", "Oldest span"),
            arguments(trace + "?span=0000000000000002", "raft.commit.index"),
            arguments(trace + "?view=nodes", "Critical path; Click a row"),
            arguments(
                "/compare?first="
                    + RecordedFaults.write(30)
                    + "&second="
                    + RecordedFaults.write(135),
                "This trace:")),
        Stream.of(
                "raft",
                "mesh",
                "mape_k",
                "crdt",
                "ledger",
                "contract",
                "dao",
                "spiffe",
                "fl",
                "ml",
                "ebpf")
            .map(family -> arguments("/protocols/" + family, "A mark opens its trace")));
  }

  static void seesLoadedView(Person person, String texts) {
    Stream.of(texts.split("; ")).forEach(person::sees);
    person.seesNothingLoading();
  }

  @BeforeAll
  void openAnIncident() throws Exception {
    chromium.driver().manage().timeouts().scriptTimeout(Duration.ofMinutes(2));
    FailedCycle.send(page.backend(), "oslo", Instant.now());
  }

  @ParameterizedTest
  @MethodSource("views")
  void aViewIsSmallAndAccessibleInLightAndAt390PixelsInDark(String path, String texts)
      throws IOException {
    chromium.clearCache();
    person.opens(path + (path.contains("?") ? "&" : "?") + "live=off");
    seesLoadedView(person, texts);
    assertThat(violations()).isEmpty();
    ViewSize.assertWithinLimit(person);

    chromium.prefers(Chromium.Scheme.DARK);
    chromium.resize(390, 844);
    person.waits("document.scrollingElement.scrollWidth === 390");
    assertThat(violations()).isEmpty();
  }

  @Test
  void noViewIsLeftOut() {
    person.switchesTo("/health");
    List<?> paths =
        (List<?>)
            person.model(
                "protocols",
                """
                import('/page/views.js').then(({VIEWS}) => [
                  ...VIEWS.map(view => view.path.replace(':id', '')),
                  ...Object.keys(m.protocols({families: []})).map(family => m.familyPath(family))])
                """);

    assertThat(paths)
        .isNotEmpty()
        .allMatch(
            path -> views().anyMatch(view -> view.get()[0].toString().startsWith(path.toString())));
  }

  @Test
  void theFormForASilencePassesWithItsRefusal() throws IOException {
    person.opens("/incidents?live=off");
    person.clicks("button.new-silence");
    person.clicks("dialog [type=submit]");
    person.sees("Not silenced.");

    assertThat(violations()).isEmpty();
  }

  @Test
  void theCheckSeesPoorContrastInsideOfComponents() throws IOException {
    person.opens("/health");
    person.sees("Oldest span");
    person.does("all(document, 'h1')[0].style.color = '#ddd'");

    assertThat(violations()).singleElement().asString().startsWith("color-contrast");
  }

  @Test
  void theCheckSeesTextThatFadesInWithItsFinalContrast() throws IOException {
    person.opens("/health");
    person.sees("Oldest span");
    person.does("all(document, 'h1')[0].animate({opacity: [0.2, 1]}, 200).pause()");

    assertThat(violations()).isEmpty();
  }

  private List<?> violations() throws IOException {
    return Accessibility.violations(person, chromium);
  }
}
