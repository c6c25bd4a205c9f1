package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** A checkout with 20 queries, one of which fails, between 10 calls of a cache. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
final class TraceSummaryPageTest {
  private static final String ID = "%032x".formatted(0x5e1);
  private static final String PATH = "/trace/" + ID;
  private static final int BACK = 1;
  private static final int CONTRACT = 32;
  private static final int AUDIT = 34;

  private final Chromium chromium;
  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final Person person;

  TraceSummaryPageTest(Chromium chromium) {
    this.chromium = chromium;
    person = new Person(page::url, chromium);
  }

  @BeforeAll
  void send() {
    TraceScript trace = new TraceScript(ID, System.currentTimeMillis() - 3_600_000);
    trace
        .span(-1, "front", "POST /checkout", "SERVER", 0, 1_000_000)
        .event("exception", 900_000, Map.of("exception.type", "Declined", "log.message", "Unpaid"));
    trace.span(0, "back", "POST /api", "SERVER", 0, 800_000).with("tenant", "acme corp");
    for (int i = 0; i < 20; i++) {
      trace
          .span(BACK, "back", "SELECT", "CLIENT", i * 20_000L, 10_000)
          .failed(i == 7 ? "lock" : "");
      if (i % 2 == 0) {
        trace.span(BACK, "back", "GET", "CLIENT", i * 20_000L + 5_000, 10_000);
      }
    }
    trace
        .span(BACK, "back", "contract.call", "INTERNAL", 500_000, 100_000)
        .with("contract.function", "pay(uint256)")
        .event("log", 550_000, Map.of("log.severity", "WARN", "log.message", "Low balance"));
    trace.span(CONTRACT, "back", "sign", "INTERNAL", 500_000, 40_000);
    trace.span(0, "front", "audit", "INTERNAL", 900_000, 50_000);
    page.sends(trace);
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live");
    page.close();
  }

  private void seesRows(String... names) {
    person.waits(
        "all(document, '[role=row] .name').map(each => each.textContent.trim()).join() === '%s'"
            .formatted(String.join(",", names)));
  }

  private void seesRows(int count) {
    person.waits("all(document, '[aria-rowcount=\"" + count + "\"]').length === 1");
  }

  @Test
  void repeatsFoldAlsoIfTheyAlternateAndAFailedOneKeepsItsRow() {
    person.opens(PATH + "?view=table");

    seesRows(
        "POST /checkout",
        "POST /api",
        "SELECT × 19",
        "GET × 10",
        "SELECT",
        "contract.call pay(uint256)",
        "sign",
        "audit");
    person.sees("SELECT × 19 back calls at the start 190 ms");
  }

  @Test
  void aFailedSpanWithoutAnExceptionTakesTheOneThatItsCallerLogged() {
    person.opens(PATH);

    person.sees("Declined Error SELECT on back: lock");
  }

  @Test
  void aReplicationIsLabeledByItsFollowerExceptOnThatFollower() {
    TraceScript trace =
        new TraceScript("%032x".formatted(0x5e4), System.currentTimeMillis() - 7_200_000);
    trace.span(-1, "oslo", "raft.log_replicate", "CLIENT", 0, 900).with("raft.follower.id", "riga");
    trace
        .span(0, "riga", "raft.log_replicate", "SERVER", 100, 500)
        .with("raft.follower.id", "riga");
    page.sends(trace);

    person.opens("/trace/" + trace.id());

    seesRows("raft.log_replicate riga", "raft.log_replicate");
  }

  @Test
  void aClickUnfoldsOneRepeatAndTheMenuFoldsItAgain() {
    person.opens(PATH);
    seesRows(8);

    person.pointsAt("canvas.bars", 700, 26 * 3 + 13);
    seesRows(17);
    person.chooses("select", "none");
    seesRows(35);
    person.chooses("select", "");
    seesRows(8);
  }

  @Test
  void aLinkToAFoldedSpanUnfoldsIt() {
    person.opens(PATH + "?span=" + TraceScript.spanId(31));

    person.waits("all(document, '[role=row][aria-selected=true]').length === 1");
    person.seesAtAddress("unfolded=" + TraceScript.spanId(2));
  }

  @Test
  void hidingTheRestLeavesTheMatchesAndTheirAncestorsUntilAnotherSpanIsSelected() {
    person.opens(PATH + "?find=pay(");

    person.clicks("button.only");
    seesRows("POST /checkout", "POST /api", "contract.call pay(uint256)");

    person.presses("e");
    person.waits("all(document, '[role=row][aria-selected=true]').length === 1");
    assertThat(person.address()).doesNotContain("only=");
  }

  @Test
  void showingTheRestAgainKeepsTheSelectedSpanInView() {
    person.opens(PATH + "?find=GET&only=on&span=" + TraceScript.spanId(6));
    seesRows(12);

    person.clicks("button.only");

    seesRows(17);
  }

  @Test
  void thirtyThousandSiblingsAreOneRowThatASearchOfTheirChildrenFinds() {
    TraceScript trace =
        new TraceScript("%032x".formatted(0x5e2), System.currentTimeMillis() - 7_200_000);
    trace.span(-1, "batch", "export", "INTERNAL", 0, 60_000_000);
    for (int i = 0; i < 30_000; i++) {
      trace.span(0, "batch", "row", "INTERNAL", i * 2_000L, 1_000);
    }
    trace.span(20_000, "batch", "needle", "INTERNAL", 40_000_000, 10);
    page.sends(trace);

    person.opens("/trace/" + trace.id() + "?find=needle");

    person.sees("row × 30 000 batch");
    assertThat(person.ask("all(document, 'trace-waterfall')[0].matching.has(1)")).isEqualTo(true);
  }

  @Test
  void anExceptionThatTheCallerHandledEarlierIsNotTheRootError() {
    TraceScript trace =
        new TraceScript("%032x".formatted(0x5e3), System.currentTimeMillis() - 7_200_000);
    trace
        .span(-1, "web", "GET /", "SERVER", 0, 900)
        .event("exception", 1, Map.of("exception.type", "CacheMiss"));
    trace.span(0, "web", "UPDATE", "CLIENT", 500, 100).failed("lock");
    page.sends(trace);

    person.opens("/trace/" + trace.id());

    person.sees("Error UPDATE on web: lock");
    assertThat(person.text()).doesNotContain("CacheMiss");
  }

  @Test
  void aSpanBecomesTheRootUntilEscapeIsPressed() {
    person.opens(PATH + "?span=" + TraceScript.spanId(CONTRACT));

    person.clicks("button.root");
    seesRows("contract.call pay(uint256)", "sign");

    person.presses(Keys.ESCAPE);
    person.seesNoMore("Make root");
    person.presses(Keys.ESCAPE);
    seesRows(8);
  }

  @Test
  void aSpanOutsideOfTheRootShowsTheWholeTrace() {
    person.opens(
        PATH + "?root=" + TraceScript.spanId(CONTRACT) + "&span=" + TraceScript.spanId(AUDIT));

    seesRows(8);
    assertThat(person.address()).doesNotContain("root=");
  }

  @Test
  void selfTimeCountsOverlappingChildrenOnce() {
    person.opens(PATH);

    person.clicks(".toggle [value=operations]");

    person.sees("Errors POST /api back serves 1 450 ms");
    assertThat(person.text())
        .containsPattern("SELECT back calls 20 200 ms \\S+ ms 200 ms 10 ms 1 ");
  }

  @Test
  void theLogsOfAllSpansAreListedByTimeAndOpenTheirSpan() {
    person.opens(PATH);
    person.sees("Logs 2");

    person.clicks(".toggle [value=logs]");
    person.sees(
        "WARN Low balance contract.call pay(uint256) back +900 ms exception Unpaid Declined");

    person.clicks("td a");
    person.seesAtAddress("span=" + TraceScript.spanId(CONTRACT));
  }

  @Test
  void aValueLeadsToItsTracesAndAResultOpensAtItsMatch() {
    person.opens(PATH + "?span=" + TraceScript.spanId(BACK));

    person.clicks("a[aria-label='Find traces with this value: tenant']");
    person.sees("1 trace");
    person.clicks("a.root");

    person.seesAtAddress(PATH + "?span=" + TraceScript.spanId(BACK));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bars", "operations", "logs"})
  void eachViewIsAccessibleAndFitsAPhone(String view) throws IOException {
    for (int width : List.of(1440, 390)) {
      chromium.resize(width, 900);
      person.opens(PATH + "?view=" + view + "&span=" + TraceScript.spanId(BACK));
      person.sees("acme corp");

      assertThat(Accessibility.violations(person, chromium)).isEmpty();
      assertThat(person.ask("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
    }
  }
}
