package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The header: what it offers, and the box that finds things. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class NavigationTest {
  private static final String BOX = "input[name=find-box]";

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Chromium chromium;
  private final Person person;

  NavigationTest(Chromium chromium) {
    this.chromium = chromium;
    this.person = new Person(page::url, chromium);
    var unused = ClusterFaults.sendTo(page.backend());
    ConsumerFaults.inThePast(0).sendTo(page.backend());
    new Shop().sendTo(page.backend());
  }

  @BeforeEach
  void openAPage() {
    person.resetsBrowser();
    person.switchesTo("/incidents");
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  @Test
  void onlyWhatHasDataInTheTimeRangeIsOffered() {
    person.sees(
        "Overview Incidents Changes Brokers Topics Consumers Services Traces Protocols Ingest");

    person.types("input[name=time]", "2020-01-01");

    person.sees("Overview Incidents Changes Traces Ingest");
  }

  @Test
  void theViewsAreOfferedBeforeTheBackendHasCountedTheirData() {
    person.sees("Changes Brokers Topics Consumers Services Traces");

    chromium
        .driver()
        .executeCdpCommand(
            "Fetch.enable",
            Map.of("patterns", List.of(Map.of("urlPattern", "*/api/meshspan/names*"))));
    try {
      person.opens("/health");
      person.sees("Changes Brokers Topics Consumers Services Traces");
    } finally {
      chromium.driver().executeCdpCommand("Fetch.disable", Map.of());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "KAFKA-3, /node?name=kafka-3",
    "orders, /topic?name=orders",
    "archi, /group?name=archive",
    "stock, /service?name=stock",
    "raft, /protocols/raft",
    "0af7651916cd43dd8448eb211c80319c, /trace/0af7651916cd43dd8448eb211c80319c",
    "{ status = error }, /traces?q=%7B+status+%3D+error+%7D"
  })
  void theBoxOpensWhatIsTyped(String typed, String address) {
    person.types(BOX, typed);

    person.seesAtAddress(address);
  }

  @Test
  void matchesHaveTheirTypeAndAreChosenByKeyboard() throws Exception {
    person.presses("f", "kafka-");
    person.sees("kafka-2 Broker");
    assertThat(Accessibility.violations(person, chromium)).isEmpty();

    person.presses("2");
    person.seesNoMore("kafka-1 Broker");
    person.presses(Keys.ARROW_DOWN, Keys.ENTER);

    person.seesAtAddress("/node?name=kafka-2");
  }

  @Test
  void aRouteLeadsToItsTraces() {
    person.types(BOX, "/items");

    person.seesAtAddress("/traces?q=");
    person.sees("GET /items web");
    assertThat(person.text()).doesNotContain("POST /orders");
  }

  @Test
  void aTypoSaysThatNothingHasTheName() {
    person.types(BOX, "kafak-3");

    person.sees("Nothing is named \"kafak-3\" in this time range.");
  }

  @Test
  void theTitleSaysWhenOpenIncidentsAreUnknown() {
    person.watches("/incidents");
    person.sees("No nodes to watch");
    chromium.blocks("*/api/meshspan/*");
    try {
      person.waits("document.title === '(?) Incidents · Meshspan'");
    } finally {
      chromium.blocks();
    }
    person.waits("document.title === 'Incidents · Meshspan'");
  }
}
