package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.api.findings.FailedCycle;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The overview, the views of protocols, and the analysis of traces. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ProtocolPagesTest {
  private final PageUnderTest page = PageUnderTest.ofNothing();

  private final Person person;

  /** The view of exactly the recorded time. */
  private final String raft;

  private final String meshWhileCut;

  ProtocolPagesTest(Chromium chromium) {

    this.person = new Person(page::url, chromium);
    RecordedFaults recording = RecordedFaults.sendTo(page.backend());
    raft =
        "/protocols/raft?from=%d000000&to=%d000000"
            .formatted(recording.at(0).toEpochMilli(), recording.at(240).toEpochMilli());
    meshWhileCut =
        "/protocols/mesh?from=%d000000&to=%d000000"
            .formatted(recording.at(0).toEpochMilli(), recording.at(180).toEpochMilli());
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
  void theOverviewSaysWhoLeadsAndLeadsFromAFindingToItsPicture() throws Exception {
    person.watches("/");
    person.sees("lima Raft leader, term 5");
    person.sees("PUT /orders");

    FailedCycle.send(page.backend(), "bonn", Instant.now());
    person.clicks(".incident-rows a");
    person.sees("bonn's autonomic loop failed in cycle 7.");
    person.clicks("a.full");

    person.seesAtAddress("/protocols/mape_k?range=");
    person.waits("all(document, '.incident-rows').length === 1");
    person.seesMark("bonn", "failed");
    person.hasNoComplaintFromTheBrowser();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "raft | 4 oslo × timed out | lima | leader. term 5",
        "raft | 5 lima won – riga | bern | unreachable",
        "raft | Log write latency | riga | 300",
        "mesh | 7 of 8 60 ms | oslo--riga | down",
        "mape_k | Cycle failed: the monitor timed out healthy after 5 s | riga | healthy",
        "crdt | lima (20 ms), oslo (30 ms), riga (40 ms) | bern | 40",
        "ledger | bern lima 8 to 11 | Transactions | Block 11",
        "contract | pay() × reverted NoFunds(7) 31 000 | pay() | reverted",
        "dao | raise_fee 30 0 0 30 cast, 50 needed × no quorum | p-42 | riga: for",
        "spiffe | oslo × 1 expired | oslo | refused: expired",
        "fl | riga × outlier | Model | 0.31",
        "ml | Accuracy | oslo | 0.87",
        "ebpf | Events lost | lima | : 12."
      })
  void aViewShowsWhatHappenedInItsOwnTerms(String family, String text, String lane, String mark) {
    person.switchesTo("/protocols/" + family);

    person.sees(text);
    person.seesMark(lane, mark);
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theMapMarksALinkThatIsDownWithoutAFinding() {
    person.switchesTo(meshWhileCut);

    person.waits(
        "all(document, '.map text.failure').map(each => each.textContent).join() === 'down'");
  }

  @Test
  void aReplicaThatMergesOnlyItsOwnSidesUpdatesIsBehind() {
    long start = System.currentTimeMillis() - 3 * 3_600_000;
    List<List<String>> updates =
        List.of(List.of("a", "b", "c", "d"), List.of("a", "b"), List.of("c", "d"));
    for (int i = 0; i < updates.size(); i++) {
      TraceScript update = new TraceScript("%032x".formatted(0xe0 + i), start + 1_000L * i);
      List<String> nodes = updates.get(i);
      update.span(-1, nodes.get(0), "crdt.broadcast", "PRODUCER", 0, 10).with("crdt.key", "users");
      page.sends(update);
      for (int merge = 1; merge < nodes.size(); merge++) {
        TraceScript linking =
            new TraceScript("%032x".formatted(0xe00 + 8 * i + merge), start + 1_000L * i);
        linking
            .span(-1, nodes.get(merge), "crdt.merge", "CONSUMER", 12_000, 10)
            .with("crdt.key", "users")
            .linkedTo(update.id(), 0);
        page.sends(linking);
      }
    }

    person.opens("/protocols/crdt?from=%d000000&to=%d000000".formatted(start - 1, start + 60_000));

    person.sees("Replicas behind a, b, c and 1 more since");
    person.sees("Updates that reached all 1 of 3 median 12 ms");
    person.sees("1 update a users");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theLedgerNamesTheNodeOnAnotherChainAndTheOneThatIsBehind() {
    long start = System.currentTimeMillis() - 4 * 3_600_000;
    TraceScript blocks = new TraceScript("%032x".formatted(0xe8), start);
    for (String node : List.of("a", "b", "c", "d")) {
      for (int height = 1; height <= (node.equals("d") ? 2 : 9); height++) {
        blocks
            .span(-1, node, "ledger.block_create", "INTERNAL", 4_000_000L * height, 10)
            .with("ledger.block.height", height)
            .with("ledger.block.hash", node.equals("c") && height > 5 ? "ff" : "0" + height);
      }
    }
    page.sends(blocks);

    person.opens("/protocols/ledger?from=%d000000&to=%d000000".formatted(start, start + 60_000));

    person.sees("Height 9 On another chain c Behind d by up to 7 blocks");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void aMarkOpensItsTraceByKeyboardAndByPointer() {
    person.opens(raft);
    person.seesMark("bern", "leader");
    person.does("all(document, '[role=application]')[0].focus()");
    person.presses(Keys.ARROW_RIGHT, Keys.ARROW_DOWN);
    person.waits("all(document, '.tip')[0]?.textContent.startsWith('lima, ') === true");
    person.presses(Keys.ENTER);
    person.sees("Critical path");

    person.goesBack();
    person.seesMark("bern", "leader");
    person.pointsAt("mark-chart", 200, 22);
    person.seesAtAddress("/trace/");
  }

  @Test
  void draggingSelectsATimeThatOtherViewsKeep() {
    person.opens(raft);
    person.seesMark("bern", "leader");

    person.drags("mark-chart", 150, 10, 250, 10);

    person.seesNoMore("timed out");
    person.seesMark("bern", "leader");
    person.seesNoMore("DAO");
    person.clicks("nav button");
    person.clicks("nav a[href='/protocols/dao']");
    person.sees("No dao spans in this time range");
    person.sees("dao.vote_cast");
  }

  @Test
  void theQueryLineCompletesNamesAndValuesAndSearches() {
    person.opens("/");
    person.sees("Newest requests");
    person.presses("/", "{ election.out");
    person.waits("all(document, '[role=option]').length === 1");
    person.pointsAt("[role=option]", 20, 10);
    person.presses("tim");
    person.waits(
        "all(document, '[role=option]').map(each => each.innerText).join() === '\"timed_out\"'");
    person.presses(Keys.ARROW_DOWN, Keys.ENTER, Keys.ENTER);

    person.seesAtAddress("/traces?q=");
    person.sees("1 trace");
    person.types("[name=query-line]", "{ name = }");
    person.sees("invalid TraceQL query");
  }

  @Test
  void theQueryLineFiltersAProtocolView() {
    person.opens(raft);
    person.seesMark("bern", "leader");

    person.types("[name=query-line]", "{ span.raft.term = 5 }");
    person.seesNoMore("timed out");
    person.waits(Person.hasMark("lima", "leader") + " && !" + Person.hasMark("bern", "leader"));

    person.types("[name=query-line]", "{ span.raft.term = 99 }");
    person.sees("No spans match the filter");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void aSearchIsGroupedByAnAttribute() {
    person.opens(raft.replace("/protocols/raft", "/traces") + "&operation=PUT+/orders&limit=500");
    person.types("input[list=keys]", "span.raft.term");

    person.sees(
        "raft.term = 3 238 · median 10 ms, longest 10 ms Show raft.term = 5 230 · 50 with errors,"
            + " median 10 ms, longest 404 ms");
    assertThat(person.count("a.root")).isZero();
    person.clicks(".group button");
    person.waits("all(document, 'a.root').length === 238");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void theFormWritesAQueryThatFindsTheSameTraces() {
    person.opens("/traces?service=lima&minDuration=400ms&operation=PUT+/orders");
    person.sees("20 traces");
    person.does("all(document, '[name=query-line]')[0].focus()");
    person.presses(Keys.ENTER);

    person.seesAtAddress("/traces?q=");
    person.hasAskedFor("q=");
    person.sees("20 traces");
  }

  @Test
  void aWriteShowsItsQuorumItsMessagesAndHowItDiffersFromAnother() {
    person.opens("/trace/" + RecordedFaults.write(135));
    person.sees("Critical path, 404 ms: 99 % raft.log_replicate on oslo");
    person.sees("1 replication beyond the quorum");
    person.presses("x");
    person.waits("all(document, 'g.message').length >= 2");
    person.sees("→ oslo log replicate");

    person.opens("/compare?first=" + RecordedFaults.write(30));
    person.sees("The baseline is typical of PUT /orders");
    person.opens("/compare?second=" + RecordedFaults.write(135));
    person.types("input[name=first]", RecordedFaults.write(30));
    person.seesNoMore("The baseline is typical");
    person.sees("400 ms in total, 2 spans, slowest 400 ms on oslo +392 ms, −1 span");
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void replicationsThatLinkToARequestAreOnItsCriticalPath() {
    long start = System.currentTimeMillis() - 7_200_000;
    TraceScript request = new TraceScript("%032x".formatted(0xd0), start);
    request.span(-1, "bern", "submit", "INTERNAL", 0, 100_000);
    page.sends(request);
    for (int i = 1; i <= 2; i++) {
      TraceScript batch = new TraceScript("%032x".formatted(0xd0 + i), start);
      for (int filler = 0;
          filler < i;
          filler++) { // rows are ids, which must differ between the traces
        batch.span(-1, "bern", "other", "INTERNAL", 0, 1);
      }
      batch
          .span(-1, "bern", "raft.log_replicate", "CLIENT", 0, i == 1 ? 80_000 : 95_000)
          .with("raft.follower.id", "follower-" + i)
          .linkedTo(request.id(), 0);
      page.sends(batch);
    }

    person.opens("/trace/" + request.id());

    person.sees("Spans 1 Replications 2");
    person.sees(
        "80 % waiting for follower follower-1 20 % submit on bern 1 replication beyond the quorum");
  }

  @Test
  void spansAreCollapsedByDepthAndOneCanBeExpandedAgain() {
    person.opens("/trace/" + RecordedFaults.write(30) + "?fold=depth:2");
    person.waits("all(document, '[role=row]').length === 5");
    person.presses("j", "j", Keys.ARROW_RIGHT);
    person.waits("all(document, '[role=row]').length === 6");
  }

  @Test
  void aWrongClockIsShownAndCorrectedOnRequest() {
    TraceScript trace =
        new TraceScript("%032x".formatted(0xc1), System.currentTimeMillis() - 7_200_000);
    trace.span(-1, "bern", "call", "CLIENT", 200_000, 10_000);
    trace.span(0, "oslo", "serve", "SERVER", 0, 5_000);
    page.sends(trace);

    person.opens("/trace/" + trace.id());
    person.sees("oslo is at least 200 ms behind");
    person.sees("Duration 210 ms");
    person.clicks(".notice button");
    person.sees("Duration 10 ms");
  }
}
