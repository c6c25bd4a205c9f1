package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
import org.openqa.selenium.Keys;

/** Incidents of services and dependencies: on the map, on their pages, and in the diagnosis. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("browser")
class ServiceIncidentsPageTest {
  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;

  ServiceIncidentsPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    page = ShopFindings.open(data);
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

  @Test
  void aTraceLeadsToItsIncidentAndThatToTheFlameGraphOfItsTime() {
    person.opens("/trace/" + Shop.trace(100));
    person.sees("During this trace");
    person.clicks(".incident-rows a[href^='/incident/4']");
    person.sees("Go to web Flame graph of web");

    person.clicks("a.flame[href*='incident=4']");
    person.sees("26 requests,");
    person.sees("Their spans have no samples.");
    person.clicks(".flame .choices a:last-child");
    person.seesNoMore("26 requests,");
  }

  @Test
  @Order(1) // a restored finding ends after a while
  void theMapMarksCauseAndConsequenceAndASilencedDependencyIsQuiet() {
    person.opens("/services");
    person.sees("PostgreSQL stock Database slow-dependency (cause)");
    assertThat(person.count(".box.database.cause")).isOne();
    assertThat(person.count(".box.affected [data-key=':stock']")).isOne();
    assertThat(person.count(".badge")).isEqualTo(2);

    person.clicks(".affected .badge");
    person.seesAtAddress("/incident/" + ShopFindings.SLOW_DATABASE);
    person.clicks("button.silence");
    person.types("input[name=comment]", "vacuum");
    person.sees("of PostgreSQL stock in default, until");

    person.opens("/services");
    person.sees("slow-dependency (silenced)");
    assertThat(person.count(".box.cause")).isZero();
  }

  @Test
  void anIncidentHasItsImpactFirstQuotesAsCodeAndLeadsToItsSubject() {
    person.opens("/incident/" + ShopFindings.SLOW_DATABASE);
    person.sees("UPDATE <b>stock</b> takes 400 ms, a ` too. Impact All GET /items take 430 ms.");
    person.sees("In common All have tenant=acme.");
    person.seesMark("p95", "400");
    assertThat(person.ask("all(document, '.fields code').map(c => c.textContent).join()"))
        .isEqualTo("UPDATE <b>stock</b>,GET /items,tenant=acme,slow-dependency");
    assertThat(person.count("b")).isZero();

    assertThat(person.count(".links a[href^='/service?name=PostgreSQL']")).isOne();

    person.clicks("a.service");

    person.seesAtAddress("/service?name=PostgreSQL+stock");
    person.sees("Callers Name Calls Rate Errors Median p95 stock 120");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void anIncidentLeadsToTheTracesOfItsOperationAndToAHealthyOneFromBeforeIt() {
    person.opens("/incident/" + ShopFindings.SLOW_SERVICE);
    person.sees("Traces Slowest traces Compare with a healthy trace");
    assertThat(person.ask("all(document, '.cause strong').map(each => each.textContent).join()"))
        .isEqualTo("web");

    person.clicks("a.slowest");
    person.seesAtAddress("service=web&operation=GET+%2Fitems&sort=duration");
    person.goesBack();
    person.clicks("a.compare");

    person.seesAtAddress("second=" + Shop.trace(100));
    person.sees("The baseline is typical");
    assertThat(Shop.isSlow((String) person.ask("all(document, 'th a')[0].href"))).isFalse();
  }

  @Test
  void aFailureLeadsToTheFailedCallsOfItsReplica() {
    person.opens("/incident/" + ShopFindings.FAILING_DATABASE);

    person.clicks("a.failed");

    person.seesAtAddress("service=stock+b&operation=UPDATE+stock&failed=on");
    person.sees("with errors");
  }

  @Test
  void theOverviewOfAPastTimeHasTheServicesWithTheirIncidentsTrendsAndMap() throws IOException {
    long now = System.currentTimeMillis() * 1_000_000;
    person.opens("/?from=" + (now - 900_000_000_000L) + "&to=" + now);

    person.sees("Services in this time range Requests/s Errors p95 Cause");
    assertThat(person.count(".box.database")).isOne();
    assertThat(person.count(".card .trend path[d*=L]"))
        .isEqualTo(3 * person.count(".card tbody tr"));
    assertThat(person.count("svg.map")).as("services have no ring").isZero();
    assertThat(person.text()).doesNotContain("Other spans");
    assertThat(Accessibility.violations(person, chromium)).isEmpty();
  }

  @Test
  void pointingAtOneChartShowsTheValuesOfAllAtThatTime() {
    person.opens("/service?name=web");
    person.seesMark("p95", "430");

    person.does("all(document, '[role=application]')[0].focus()");
    person.presses(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT);

    person.waits("all(document, '.values').length >= 3");
    assertThat(person.text()).containsPattern("\\d:\\d\\d median \\S+ ms p95 \\S+ ms");
  }

  @Test
  void aServiceComparesItsIncidentWithABaselineAndABarOpensATraceOfThatTime() {
    person.opens("/service?name=stock");
    person.waits("all(document, '.incident-rows a[href=\"/incident/1\"]').length === 1");
    person.sees(
        "In PostgreSQL stock Baseline: 4 ms Incident 1: 400 ms +396 ms Self time Baseline: 2 ms");

    person.clicks("a.bar:has(.now)");

    person.seesAtAddress("/trace/");
    assertThat(person.address()).matches(Shop::isSlow);
  }

  @Test
  void aBaselineAvoidsEarlierIncidentsAndTheComparisonEndsWithTheIncident() {
    person.switchesTo("/services");
    String compared =
        """
        [[], [[100, 900]], [[800, 990]], [[700, null]], [[500, 790], [800, 990]], [[1010, 1020]]].map(others => {
          const at = second => second === null ? null : new Date(second * 1000).toISOString();
          const all = [[1000, 1060], ...others].map(([since, until]) => ({cause: {incidentSince: at(since), incidentUntil: at(until)}}));
          return Object.values(m.comparedTimes(all[0], all, 2e6)).map(millis => millis / 1000).join(' ');
        })""";

    assertThat(person.model("baseline", compared))
        .isEqualTo(
            List.of(
                "640 1000 1000 1060",
                "900 1000 1000 1060",
                "440 800 1000 1060",
                "340 700 1000 1060",
                "140 500 1000 1060",
                "640 1000 1000 1060"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ShopFindings.FAILING_DATABASE + " | Error rate of UPDATE stock | errors | 100",
        ShopFindings.SLOW_SERVICE + " | Duration of GET /items | median | 430",
        ShopFindings.SLOW_CALLS + " | Duration of the calls at both ends | PUT from web | 404",
        ShopFindings.UNANSWERED + " | Error rate at the callers | PUT on web | %",
        ShopFindings.QUEUE_DELAY + " | Messages/s | consumed by mailer | span",
        ShopFindings.INCOMPLETE + " | Calls that web makes for a request | web | : 3"
      })
  void eachKindHasItsChart(int id, String chart, String series, String mark) {
    person.opens("/incident/" + id);

    person.sees(chart);
    person.seesMark(series, mark);
    person.hasNoComplaintFromTheBrowser();
  }
}
