package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Client;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;

/** One trace in a real Chromium, over a real backend: what a person sees and does. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class TracePageTest {
  private final PageUnderTest page;
  private final Person person;

  TracePageTest(PageUnderTest page, Person person) {
    this.page = page;
    this.person = person;
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @Test
  void aClickOnTheWaterfallOpensTheSpanUnderThePointer() {
    person.opens("/trace/" + MeshTraces.MESSAGE);
    person.sees("mesh.message_forward");
    person.pointsAt("canvas.bars", 500, 26 * 5 + 13);
    person.seesAtAddress("span=0000000000000006");
    person.sees("delta_or_set");
  }

  /** A request with queries of 10 ms, one after the other, which take half of its time. */
  private String request(String name, int number, int queries, String error) {
    TraceScript trace =
        new TraceScript(
            "%032x".formatted((name.hashCode() & 0xffffL) << 16 | number),
            System.currentTimeMillis() - 7_200_000 + 1_000L * number);
    trace.span(-1, "till", name, "SERVER", 0, queries * 20_000L - 1_000).failed(error);
    for (int i = 0; i < queries; i++) {
      trace.span(0, "till", "SELECT", "CLIENT", i * 10_000L, 10_000);
    }
    trace.lines().get(1).event("log", 1, Map.of("message", "Low stock"));
    page.sends(trace);
    return trace.id();
  }

  @Test
  void theCriticalPathAndCompareAddUpRepeatedSpans() {
    String slow = request("POST /pay", 1, 120, "");

    person.opens("/trace/" + slow);
    person.sees("Critical path, 2.4 s: 50 % SELECT × 120 on till");
    person.opens("/compare?first=" + request("POST /pay", 2, 2, "") + "&second=" + slow);
    person.sees("1.2 s in total, 120 spans, slowest 10 ms on till");
  }

  @Test
  void compareOffersATypicalHealthyTraceAlsoIfAllNewerOnesHaveFailed() {
    for (int queries : new int[] {1, 3, 9}) {
      request("POST /refund", queries, queries, "");
    }
    String failed = "";
    for (int number = 10; number < 25; number++) {
      failed = request("POST /refund", number, 1, "declined");
    }

    person.opens("/compare?first=" + failed);

    person.sees("typical of POST /refund: the median of 2 traces without errors");
    person.sees("POST /refund server 59 ms");
  }

  @Test
  void theSearchInATraceFindsTheTextOfALog() {
    person.opens("/trace/" + request("POST /stock", 1, 3, "") + "?find=low+STOCK");

    person.sees("1 of 4 spans");
  }

  @Test
  void anAttributeShowsTheBriefAndUnitThatTheRegistryGives() {
    person.opens("/trace/" + MeshTraces.MESSAGE + "?span=0000000000000001");
    person.sees("Size of the message on the link, including headers.");
    person.sees("1840 bytes");
    person.opens("/trace/" + MeshTraces.ELECTION + "?span=0000000000000001");
    person.sees("won: The candidate received the votes of a majority");
    person.sees("raft.vote");
    person.sees("Answer of a server to the candidate's vote request.");
  }

  @Test
  void anAttributeOfOpenTelemetrysConventionsIsDescribedAsTheyDescribeIt() {
    TraceScript trace =
        new TraceScript("00000000000000000000000000000a11", System.currentTimeMillis() - 3_600_000);
    trace
        .span(-1, "shop/7", "GET /orders", "SERVER", 0, 900)
        .with("thread.id", 41)
        .with("http.method", "GET");
    page.sends(trace);
    person.opens("/trace/" + trace.id());
    person.sees("Current \"managed\" thread ID (as opposed to OS thread ID).");
    person.sees("HTTP request method. Renamed to http.request.method.");
  }

  @Test
  void anAttributeOfAnEarlierVersionSaysWhatItIsCalledToday() {
    TraceScript trace =
        new TraceScript("00000000000000000000000000000a12", System.currentTimeMillis() - 3_600_000);
    trace.span(-1, "node-1", "ebpf.probe", "INTERNAL", 0, 900).with("thread.id", 4719);
    page.sends(trace);
    person.opens("/trace/" + trace.id());
    person.sees("Kernel task ID of the observed thread. Renamed to ebpf.thread.id.");
  }

  @Test
  void anEventWithoutANameIsTitledByItsMessage() {
    TraceScript trace =
        new TraceScript("00000000000000000000000000000a08", System.currentTimeMillis() - 3_600_000);
    trace
        .span(-1, "node-1", "work", "INTERNAL", 0, 900)
        .event("", 100, Map.of("message", "the vote is lost"))
        .event("", 200, Map.of());
    page.sends(trace);
    person.opens("/trace/" + trace.id());
    person.sees("the vote is lost +100 µs");
    person.sees("Unnamed event +200 µs");
  }

  @Test
  void aLinkIsFollowedToWhatItNamesAndBackFromThere() {
    person.opens("/trace/" + MeshTraces.ELECTION + "?span=0000000000000001");
    person.sees("Linked from raft.commit node-2 in trace");
    person.clicks(".link a");
    person.seesAtAddress("/trace/" + MeshTraces.WRITE + "?span=0000000000000001");
    person.sees("Links to mesh.message_forward node-1 in trace");
    person.clicks(".link a");
    person.seesAtAddress("/trace/" + MeshTraces.MESSAGE + "?span=0000000000000001");
    person.sees("messaging.message.envelope.size");
    person.goesBack();
    person.seesAtAddress("/trace/" + MeshTraces.WRITE);
    person.sees("raft.commit");
  }

  @Test
  void errorsAreNamedAtTheTopAndReachedByOneKey() {
    person.opens("/trace/" + MeshTraces.HEALING);
    person.sees("Error mape_k.execute on node-3: re-join refused: node-2 answers no handshake");
    person.presses("e");
    person.seesAtAddress("span=0000000000000005");
    person.presses("e");
    person.seesAtAddress("span=0000000000000007");
    person.sees("timed out after 60 ms");
  }

  @Test
  void hopsFromNodeToNodeAreCountedAndReachedByOneKey() {
    person.opens("/trace/" + MeshTraces.MESSAGE);
    person.sees("Hops 2");
    person.presses("h");
    person.seesAtAddress("span=0000000000000003");
    person.sees("hop from node-1");
    person.presses("h");
    person.seesAtAddress("span=0000000000000005");
    person.sees("hop from node-3");
    person.presses("H");
    person.seesAtAddress("span=0000000000000003");
  }

  @Test
  void theOnlySpanOfATraceIsOpenFromTheStartAndStaysClosedOnceClosed() {
    person.opens("/trace/" + MeshTraces.ELECTION);
    person.seesAtAddress("span=0000000000000001");
    person.sees("raft.votes.received");
    person.presses(Keys.ESCAPE);
    person.seesNoMore("raft.votes.received");
    assertThat(person.address()).doesNotContain("span=");
  }

  @Test
  void aTraceOfOneNodeSpeaksOfNoHops() {
    person.opens("/trace/" + MeshTraces.ELECTION);
    person.sees("raft.leader_election");
    assertThat(person.text()).doesNotContain("Hops");
  }

  @Test
  void theNextErrorIsSeenThoughWhatHidesItWasClosed() {
    TraceScript trace =
        new TraceScript("00000000000000000000000000000a09", System.currentTimeMillis() - 3_600_000);
    trace.span(-1, "node-1", "work", "INTERNAL", 0, 9_000);
    trace.span(0, "node-1", "closed", "INTERNAL", 1, 8_000);
    for (int i = 0; i < 500; i++) {
      trace.span(1, "node-1", "step", "INTERNAL", 2 + i, 5);
    }
    trace.span(1, "node-1", "last step", "INTERNAL", 600, 5).failed("lost");
    page.sends(trace);
    person.opens("/trace/" + trace.id() + "?closed=" + TraceScript.spanId(1));
    person.sees("last step");
    person.presses("e");
    person.waits("all(document, '[role=row][aria-selected=true]').length === 1");
  }

  @Test
  void spansWhoseParentNeverCameAreSaidSo() {
    person.opens("/trace/" + MeshTraces.WAITING);
    person.sees(
        "Parent span 00000000deadbeef has not been received. 3 children on node-4 are shown at the top level.");
  }

  @Test
  void aTraceOfFiftyThousandSpansLaysOutOnlyTheRowsInView() {
    page.sends(MeshTraces.huge(System.currentTimeMillis()));
    person.opens("/trace/" + MeshTraces.HUGE);
    person.sees("50 000");
    person.waits("all(document, 'trace-waterfall')[0]?.painted > 10");
    assertThat(person.count("[role=row]")).isBetween(10L, 60L);
    assertThat(((Number) person.ask("all(document, 'trace-waterfall')[0].painted")).longValue())
        .isLessThan(60);
    person.ask("all(document, '.scroll')[0].scrollTop = 1e9");
    person.waits("all(document, '[aria-rowindex=\"50000\"]').length === 1");
    assertThat(person.count("[role=row]")).isLessThan(60);
  }

  @Test
  void findingInsideATraceCountsAndSteps() {
    person.opens("/trace/" + MeshTraces.HEALING + "?find=message_forward");
    person.sees("2 of 9 spans");
    person.presses("n");
    person.seesAtAddress("span=0000000000000007");
  }

  @Test
  void aCallThatNobodyAnswersSaysWhomItWentTo() {
    TraceScript trace =
        new TraceScript("00000000000000000000000000000a10", System.currentTimeMillis() - 3_600_000);
    trace.span(-1, "shop/7", "GET /orders", "SERVER", 0, 9_000).with("http.route", "/orders");
    trace
        .span(0, "shop/7", "SELECT items", "CLIENT", 1, 100)
        .with("db.system.name", "postgresql")
        .with("db.namespace", "orders");
    trace
        .span(0, "shop/7", "GET", "CLIENT", 200, 100)
        .with("http.request.method", "GET")
        .with("server.address", "stock")
        .with("server.port", 8080);
    trace.span(2, "stock/1", "GET /stock", "SERVER", 250, 40).with("http.route", "/stock");
    trace.span(0, "shop/7", "GET", "CLIENT", 400, 100).with("db.system", "redis");
    page.sends(trace);
    person.opens("/trace/" + trace.id() + "?view=table");
    person.sees("SELECT items shop → PostgreSQL orders");
    person.sees("GET shop calls");
    person.sees("GET shop → Redis");
  }

  @Test
  void aSpanWithoutADurationShowsItsNestedAndEmptyAttributesInPlaceOfAWaterfall(Chromium chromium) {
    try (PageUnderTest own = PageUnderTest.ofNothing()) {
      String spans =
          """
          {"resourceSpans": [{"scopeSpans": [{"spans": [{"traceId": "000000000000000000000000000000e1",
            "spanId": "0000000000000001", "name": "login", "startTimeUnixNano": "%1$d", "endTimeUnixNano": "%1$d",
            "attributes": [
              {"key": "user", "value": {"kvlistValue": {"values": [
                {"key": "role", "value": {"stringValue": "admin"}},
                {"key": "groups", "value": {"arrayValue": {"values": [{"intValue": "7"}, {"stringValue": "ops"}]}}}]}}},
              {"key": "none", "value": {}},
              {"key": "blank", "value": {"stringValue": ""}},
              {"key": "list", "value": {"arrayValue": {}}}]}]}]}]}"""
              .formatted(System.currentTimeMillis() * 1_000_000);
      assertThat(new Client(own.backend()).postJson(spans).statusCode()).isEqualTo(200);
      Person reader = new Person(own::url, chromium);

      reader.opens("/trace/000000000000000000000000000000e1");

      reader.sees("user role admin groups [7, ops] none no value blank empty list []");
      assertThat(reader.count("trace-waterfall")).isZero();
    }
  }
}
