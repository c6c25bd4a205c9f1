package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The key figures of protocol views, in ranges that lack the spans which they rest on. */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class ViewStatePageTest {
  private static final List<String> NODES = List.of("a", "b", "c", "d");
  private static final long SECOND = 1_000_000;

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final long start = System.currentTimeMillis() - 3_600_000;
  private final Person person;
  private int traces;

  ViewStatePageTest(Chromium chromium) {
    this.person = new Person(page::url, chromium);
    person.resetsBrowser();
  }

  @AfterEach
  void hasNoComplaint() {
    person.hasNoComplaintFromTheBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  private TraceScript trace() {
    return new TraceScript("%032x".formatted(++traces), start);
  }

  private static TraceScript.Line span(TraceScript trace, int second, String node, String name) {
    return trace.span(-1, node, name, "INTERNAL", second * SECOND, 1_000);
  }

  private void open(String family, int from, int to, String filter) {
    person.opens(
        "/protocols/%s?from=%d000000&to=%d000000&filter=%s"
            .formatted(
                family,
                start + 1_000L * from,
                start + 1_000L * to,
                URLEncoder.encode(filter, StandardCharsets.UTF_8)));
  }

  @Test
  void linksStayDownInsideAPartitionAndUnderAFilter() {
    TraceScript trace = trace();
    for (String node : List.of("a", "b", "c")) {
      span(trace, 10, node, "mesh.link_change")
          .with("mesh.peer.id", "d")
          .with("mesh.link.state", "down");
      span(trace, 40, node, "mesh.message_forward").failed("no route");
    }
    span(trace, 41, "a", "mesh.message_forward").with("mesh.next_hop.id", "b");
    page.sends(trace);

    open("mesh", 30, 55, "");
    person.sees("Links down a--d, b--d, c--d");
    person.sees("Failed hops 3 of 4");
    person.seesMark("a--d", "down");
    open("mesh", 30, 55, "{ name = \"mesh.message_forward\" }");
    person.sees("Links down a--d, b--d, c--d");
  }

  @Test
  void certificatesFromBeforeTheRangeExpireNext() {
    TraceScript trace = trace();
    for (String node : NODES) {
      span(trace, 10 * NODES.indexOf(node), node, "spiffe.svid_renewal")
          .with("spiffe.id", "spiffe://x/" + node)
          .with("spiffe.svid.ttl", 600);
    }
    page.sends(trace);

    open("spiffe", 25, 120, "");

    person.sees("Expires next a in 8 min");
    person.seesMark("b", "valid");
  }

  @Test
  void proposalsHaveTheirEarlierVotesAndTheirOwnDao() {
    TraceScript trace = trace();
    List<String> votes = List.of("grants for", "grants for", "treasury for", "grants against");
    for (int i = 0; i < votes.size(); i++) {
      span(trace, 20 * i, NODES.get(i), "dao.vote_cast")
          .with("dao.id", votes.get(i).substring(0, votes.get(i).indexOf(' ')))
          .with("dao.proposal.id", "7")
          .with("dao.vote.choice", votes.get(i).substring(votes.get(i).indexOf(' ') + 1))
          .with("dao.vote.weight", 100);
    }
    page.sends(trace);

    open("dao", 50, 70, "");

    person.sees("Open grants 7, treasury 7");
    person.sees("grants 7 200 100 0 200 cast open");
  }

  @Test
  void forgedProofsCountOnceAndNameTheirMaker() {
    for (String node : List.of("a", "b", "c")) {
      TraceScript trace = trace();
      span(trace, 5, node, "ledger.merkle_proof")
          .with("ledger.merkle.valid", false)
          .failed("wrong root");
      span(trace, 5, "d", "ledger.merkle_proof").with("ledger.merkle.valid", false);
      page.sends(trace);
    }

    open("ledger", -1, 60, "");

    person.sees("Invalid proofs 3 made by d");
    person.seesMark("d", "made an invalid proof");
  }

  @Test
  void lateAggregationsDoNotReplaceTheLastRound() {
    TraceScript trace = trace();
    for (String node : NODES) {
      span(trace, 20, node, "fl.local_training")
          .with("fl.round", 12)
          .with("fl.global_model.hash", node.equals("c") ? "old" : "new");
    }
    span(trace, 25, "a", "fl.aggregation").with("fl.round", 12).with("fl.loss", 0.2);
    span(trace, 30, "a", "fl.aggregation").with("fl.round", 11).with("fl.loss", 0.3);
    page.sends(trace);

    open("fl", 0, 60, "");

    person.sees("Last round 12 Loss 0.2 from 0.3 in round 11 Clients with problems c");
    person.sees("other model");
  }

  @Test
  void unhealthyNodesComeFirstAndFurtherRowsOpen() {
    TraceScript trace = trace();
    span(trace, 1, "a", "mape_k.cycle").with("mape_k.cycle.outcome", "degraded");
    trace
        .span(0, "a", "mape_k.analyze", "INTERNAL", SECOND, 100)
        .with("mape_k.anomalies.count", 1)
        .event("mape_k.anomaly", 10, Map.of("mape_k.anomaly.kind", "slow_link"));
    for (int second = 10; second < 26; second++) {
      span(trace, second, "b", "mape_k.cycle")
          .with("mape_k.cycle.outcome", second % 2 == 0 ? "healed" : "healthy");
    }
    page.sends(trace);

    open("mape_k", 0, 60, "");

    person.sees("Not healthy a Recoveries 8");
    person.sees("a slow_link none");
    assertThat(person.count("tbody tr")).isEqualTo(6);
    person.clicks("folded-table button");
    person.waits("all(document, 'tbody tr').length === 9");
  }

  @Test
  void oneReplicaThatIsCutOffIsBehindAlsoInALaterRange() {
    List<String> updates = List.of("abcd", "dabc", "abc", "d");
    for (int i = 0; i < updates.size(); i++) {
      TraceScript trace = trace();
      for (int row = 0; row < updates.get(i).length(); row++) {
        String node = updates.get(i).substring(row, row + 1);
        span(trace, i, node, row == 0 ? "crdt.broadcast" : "crdt.merge").with("crdt.key", "users");
      }
      page.sends(trace);
    }

    open("crdt", 30, 60, "");

    person.sees("Replicas behind d since");
    person.sees("Updates stuck on d");
  }

  @Test
  void anUpdateThatWasOnItsWayWhenAllSpansStoppedLeavesNobodyBehind() {
    for (List<String> reached : List.of(NODES, NODES.subList(0, 3))) {
      TraceScript trace = trace();
      for (String node : reached) {
        span(trace, 5 - reached.size(), node, node.equals("a") ? "crdt.broadcast" : "crdt.merge")
            .with("crdt.key", "carts");
        span(trace, 1, node, "crdt.status").with("crdt.key", "carts");
      }
      page.sends(trace);
    }

    open("crdt", 0, 60, "");

    person.sees("Replicas behind none");
  }

  @Test
  void aSilentReplicaIsBehindAfterManyUpdatesAndUnderAFilter() {
    for (int i = 0; i < 250; i++) {
      TraceScript trace = trace();
      for (String node : i == 0 ? NODES : NODES.subList(0, 3)) {
        span(trace, 1_500 + i, node, node.equals("a") ? "crdt.broadcast" : "crdt.merge")
            .with("crdt.key", "carts");
      }
      page.sends(trace);
    }

    open("crdt", 1_730, 1_760, "{ resource.service.name = \"a\" }");

    person.sees("Replicas behind d since");
    person.sees("Updates that reached all 0 of 20 ");
  }

  @Test
  void divergedKeysAreThoseOfTheIncident() {
    TraceScript trace =
        new TraceScript("%032x".formatted(++traces), System.currentTimeMillis() - 2_000);
    for (int second = 0; second < 2; second++) {
      for (String node : NODES) {
        span(trace, second, node, "crdt.status")
            .with("crdt.key", "prices")
            .with("crdt.version", "v" + second)
            .with("crdt.state.hash", node.equals("d") ? "ff" : "00");
      }
    }
    page.sends(trace);

    person.watches("/protocols/crdt");

    person.sees("Keys with different states prices");
    person.sees("a, b and c report 00; d reports ff");
  }

  @Test
  void theMinorityOfAViolatedInvariantIsNamed() {
    TraceScript trace =
        new TraceScript("%032x".formatted(++traces), System.currentTimeMillis() - 2_000);
    for (String node : List.of("a", "b", "c", "d", "e")) {
      span(trace, 0, node, "contract.call")
          .with("contract.function", "pay()")
          .with("contract.transaction.id", "0x1")
          .with("contract.result.hash", "bd".contains(node) ? "ff" : "00");
      span(trace, 0, node, "dao.proposal_execute")
          .with("dao.proposal.id", "9")
          .with("dao.proposal.outcome", node.equals("c") ? "defeated" : "executed");
    }
    page.sends(trace);

    person.watches("/protocols/contract");
    person.sees("Different results for one transaction b, d not in the majority");
    person.watches("/protocols/dao");
    person.sees("Conflicting executions of a proposal c not in the majority");
  }

  @Test
  void modelsAreInTheOrderOfTheirVersionsAndHoldTheirLastAccuracy() {
    TraceScript trace = trace();
    span(trace, 1, "a", "ml.evaluation")
        .with("ml.model.name", "m")
        .with("ml.evaluation.accuracy", 0.87);
    List<String> versions = List.of("12", "8", "11", "10");
    versions.forEach(
        each ->
            span(trace, 20 + 10 * versions.indexOf(each), "a", "ml.inference")
                .with("ml.model.name", "m")
                .with("ml.model.version", each));
    page.sends(trace);

    open("ml", 15, 60, "");

    person.seesMark("a", "0.87");
    assertThat(person.text()).containsPattern("m 8 .* m 10 .* m 11 .* m 12 ");
  }

  @Test
  void aRangeThatIsCutToItsNewestSpansSaysSoAtTheTop() {
    TraceScript trace = trace();
    for (int i = 1; i <= 52_000; i++) {
      span(trace, 2_400 + i / 100, "a", "mape_k.cycle");
      if (i % 1_000 == 0) {
        page.sends(trace);
        trace = trace();
      }
    }

    open("mape_k", 2_400, 3_000, "");
    person.sees("Too many spans. Some panels cover only the end");
    open("mape_k", 2_900, 3_000, "");
    person.sees("Not healthy none");
    assertThat(person.text()).doesNotContain("Too many spans.");
  }

  @Test
  void missingFiguresNameTheirSpanAndPartialAnswersSaySoAtTheTop() {
    TraceScript trace = trace();
    for (int i = 0; i < 20_001; i++) {
      span(trace, 5, "a", "ebpf.execute")
          .with("ebpf.program.name", "p" + i)
          .with("ebpf.program.runs", 1);
      if (i % 1_000 == 0) {
        page.sends(trace);
        trace = trace();
      }
    }

    open("ebpf", 0, 60, "");

    person.sees("Events lost – no ebpf.buffer_read spans");
    person.sees("Incomplete data. A query reached its limit");
  }
}
