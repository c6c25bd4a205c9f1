package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages of consumer groups and topics, with 500 groups. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ConsumersPageTest {
  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final ConsumerFaults recording = ConsumerFaults.inThePast(496);
  private final String range = "?from=" + recording.timeOf(0) + "&to=" + recording.timeOf(121);
  private final String view = "/consumers" + range;
  private final Person person;

  ConsumersPageTest(Chromium chromium) {
    this.person = new Person(page::url, chromium);
    recording.sendTo(page.backend(), 0, 120);
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @AfterEach
  void checkTheConsole() {
    person.hasNoComplaintFromTheBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live");
    page.close();
  }

  @Test
  void theFirstRowLeadsToTheStuckPartitionAndItsMember() {
    person.opens(view);
    person.sees("20 of 500.");

    person.clicks("tbody a");
    person.seesAtAddress("/group?name=billing");
    person.sees("orders-4 1 min 600 1 min billing-0 on 10.2.0.0 broker-2");
    person.seesMark("orders-4", "600 records unread");

    person.clicks("a[title=orders-1]");
    person.sees("Unread records of orders-1");
    assertThat(person.text()).doesNotContain("orders-4");
  }

  @Test
  void aTopicShowsItsPartitionsIsrOffsetsAndReaders() {
    person.opens("/topics" + range);
    person.sees("orders Under-replicated 6 3 ! 1 60 500 1 min");

    person.clicks("tbody a");

    person.seesAtAddress("/topic?name=orders");
    person.sees(
        "orders-4 Under-replicated broker-2 broker-2, ! broker-3, broker-1 broker-2, broker-1 500 101 200 10");
    person.sees("orders-2 ISR not reported broker-3 not reported not reported");
    person.sees("billing Stable 1 min 700 2");
    person.clicks("[aria-label=Readers] tbody a");
    person.seesAtAddress("/group?name=billing");
    person.clicks(".stats a[title=orders]");
    person.seesAtAddress("/topic?name=orders");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/topics?", "/topic?name=orders&", "/consumers?", "/group?name=search&"})
  void oldReportsDoNotLookHealthy(String path) {
    person.opens(path + "from=" + recording.timeOf(0) + "&to=" + recording.timeOf(200));

    person.sees("No report since");
    person.waits("all(document, '.top .pill')[0].innerText === 'No data'");
    assertThat(person.text()).doesNotContain("In sync", "Stable");
  }

  @Test
  void theFamilysAddressLeadsToTheGroupsAndKeepsItsFilter() {
    person.opens("/protocols/consumer_group" + range + "&filter=search");

    person.seesAtAddress("/consumers" + range + "&filter=search");
    person.sees("Lag of search");
  }

  @Test
  void theWholeListEndsWithInactiveGroups() {
    person.opens(view);
    person.clicks("a[href*='rows=all']");

    person.sees("archive Inactive about 2 h");
    assertThat(person.count("[aria-label^=Groups] tbody tr")).isEqualTo(500);
  }

  @Test
  void theTimeLineSaysWhyAMemberLeft() {
    person.opens("/group" + range + "&name=search");

    person.seesMark("search-1", "assigned");
    person.seesMark("search-1", "poll timeout. search-1 on 10.2.0.1");
  }

  @Test
  void membersWithOneClientIdAreToldApartByTheirHost() {
    person.opens("/group" + range + "&name=search");

    assertThat(
            person.model(
                "consumers",
                "(all => all.map(m.laneNames('g', all)).join())([{name: 'app', host: 'a'}, {name: 'app', host: 'b'}, {name: 'consumer-of-all-the-orders-7', host: 'a'}])"))
        .isEqualTo("a app,b app,…ll-the-orders-7");
  }

  @Test
  void markupInANameStaysTextAndItsLinkWorks() {
    person.opens(view);
    person.types("input[name=filter]", "<img");
    person.seesNoMore("billing");
    person.sees("Lag of <img");
    person.clicks("tbody a");

    person.sees("Consumer groups / <img src=x onerror=alert(1)>");
    person.sees("Coordinator broker-3");
    assertThat(person.count("img")).isZero();
  }

  @Test
  void theGroupStaysSelectedWhenAnInvalidTimeIsRemoved() {
    person.opens("/group?name=billing&range=never");
    person.clicks("button.clear");

    person.sees("Lag of billing");
    person.seesAtAddress("/group?name=billing");
  }

  @Test
  void anUnknownGroupLeadsBackToTheList() {
    person.opens("/group" + range + "&name=nobody");
    person.sees("The group \"nobody\" was not reported in this time range.");

    person.clicks("page-state a");
    person.sees("20 of 500.");
  }

  @Test
  void aFindingHasItsGroupsLagAsItsChartAndLinksToTheGroup() {
    String finding =
        "{id: 1, kind: 'stuck-consumer', mesh: 'events', subjects: ['billing'], evidence: [], traces: [],"
            + " about: [{type: 'consumer-group', names: ['billing']}], until: null, since: '"
            + Instant.EPOCH.plusNanos(recording.timeOf(60))
            + "'}";
    person.isAt(view);

    assertThat(
            person.model(
                "protocols",
                "import('/page/incidents/incident-chart.js').then(({loadCharts}) => loadCharts("
                    + finding
                    + ", new AbortController().signal)).then(({main}) => main.title)"))
        .isEqualTo("Lag of billing");
    assertThat(
            person.model(
                "protocols",
                "m.pictureOf("
                    + finding
                    + ", {families: [], findings: new Map([['stuck-consumer', {family: 'consumer_group'}]])})"))
        .asString()
        .startsWith("/group?name=billing&");
  }
}
