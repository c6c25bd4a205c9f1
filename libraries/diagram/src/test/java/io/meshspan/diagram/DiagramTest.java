package io.meshspan.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagram.DiagramSpan.Kind;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DiagramTest {
  private final Run run = new Run();

  @Test
  void aMessageStandsAtItsReceiptAndKnowsWhenItWasSent() {
    run.deliver(null, "a", "b", 1, 9, "Ping");
    run.act(null, "a", 5, "kv.compact", "kv.keys.count=3");

    assertThat(run.rows())
        .containsExactly("a compact: keys count 3", "a → b Ping (sent 8.0 ms earlier)");
    assertThat(run.diagram().rows().get(1).sentAfter()).isEqualTo(-1);
  }

  @Test
  void aMessageWithoutAReceiptIsLostOnlyIfNoSpanIsMissing() {
    run.deliver(null, "a", "b", 1, 1, "Ping");
    run.send(null, "a", "b", 0, "Pong");
    run.send(null, "a", "b", 2, "Late");
    assertThat(run.rows()).contains("a → b LOST Pong", "a → b Late; no receipt recorded");

    run.isComplete = false;
    assertThat(run.rows()).contains("a → b Pong; no receipt recorded");
  }

  @Test
  void spansAndEventsThatNameTheirPeerAreMessagesWithoutReceipts() {
    run.act(null, "zk-2", 0, "raft.status", "mesh.member.id=2; raft.role=follower");
    var vote =
        new DiagramSpan.Event(
            "raft.vote", 2_000_000, Run.attributes("raft.vote.peer=2; raft.vote.granted=true"));
    run.add(
        null, Kind.OTHER, "zk-1", 1, 3, "raft.leader_election", "raft.election.outcome=won", vote);
    run.add(
        null,
        Kind.CLIENT,
        "zk-1",
        4,
        5,
        "raft.log_replicate",
        "raft.follower.id=2; raft.log.index=2");

    assertThat(run.rows())
        .endsWith(
            "zk-1 leader election: won (for 2.0 ms)",
            "zk-2 → zk-1 vote: granted true",
            "zk-1 → zk-2 log replicate: log index 2");
  }

  @Test
  void onlyChangesOfStateAreRowsAndALaneBeginsWithItsState() {
    for (int i = 0; i < 9; i++) {
      run.act(
          null,
          "a",
          i,
          "raft.status",
          "raft.role=follower; thread.name=pool-"
              + i
              + "; raft.commit.index="
              + i
              + "; raft.term="
              + (i < 6 ? 1 : 2));
    }
    run.start = 3_000_000;

    assertThat(run.rows()).containsExactly("a is now: follower, term 2");
    assertThat(run.diagram().lanes()).containsExactly(new Diagram.Lane("a", "follower, term 1"));
  }

  @Test
  void aKilledNodeFallsSilentAndRestarts() {
    for (int second : List.of(0, 1, 2, 3, 4, 20)) {
      run.processes.put("a", second < 20 ? "old" : "new");
      run.act(null, "a", 1000L * second, "raft.status", "raft.role=leader");
    }

    assertThat(run.rows())
        .containsExactly(
            "a is now: leader",
            "a no status for 16.0 s",
            "a restart (no graceful shutdown)",
            "a is now: leader");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void aChainOfMessagesKeepsItsOrderWhenClocksDifferBySeconds(int seed) {
    Random random = new Random(seed);
    List<String> expected = new ArrayList<>();
    List.of("n0", "n1", "n2", "n3")
        .forEach(it -> run.skews.put(it, random.nextLong(-9_000, 9_000)));
    DiagramSpan last = null;
    for (int i = 0, from = 0; i < 60; i++) {
      int to = (from + 1 + random.nextInt(3)) % 4;
      // Some chains are one trace. Others are ordered only by what a node did first.
      last =
          run.deliver(
              seed % 2 == 0 ? last : null,
              "n" + from,
              "n" + to,
              100_000 + 10 * i,
              100_001 + 10 * i + random.nextInt(8),
              "m" + i);
      expected.add("m" + i);
      from = to;
    }
    Collections.shuffle(run.spans, random);

    Diagram diagram = run.diagram();
    assertThat(diagram.rows()).extracting(Diagram.Row::text).isEqualTo(expected);
    assertThat(diagram.rows())
        .allMatch(it -> it.delayNanos() >= 0 && it.delayNanos() < 100_000_000);
    assertThat(diagram.notes()).anyMatch(it -> it.startsWith("The clock of n"));
  }

  @Test
  void aServerWhoseClockIsAheadIsFoundByItsAnswers() {
    run.skews.put("b", 5_000L);
    for (int i = 0; i < 3; i++) {
      var call = run.add(null, Kind.CLIENT, "a", 100L * i, 100L * i + 4, "kv.put", "kv.index=" + i);
      run.add(call, Kind.OTHER, "b", 100L * i + 1, 100L * i + 3, "kv.put", "");
      run.act(null, "a", 100L * i + 5, "kv.commit", "kv.index=" + i);
    }

    assertThat(run.diagram().rows())
        .extracting(Diagram.Row::kind)
        .containsExactly("put", "commit", "put", "commit", "put", "commit");
  }

  @Test
  void parentsThatFormACycleOrALongChainAreDrawn() {
    DiagramSpan last = run.act(null, "a", 0, "kv.step", "");
    for (int i = 1; i < 20_000; i++) {
      last = run.act(last, "a", i, "kv.step", "");
    }
    DiagramSpan first = run.spans.get(0);
    run.spans.set(
        0,
        new DiagramSpan(
            first.id(),
            Optional.of(last.id()),
            first.name(),
            first.kind(),
            "a",
            "",
            0,
            0,
            first.attributes(),
            first.error(),
            List.of()));

    assertThat(run.rows()).containsExactly("a step, 20000 times in 20.0 s");
  }

  @Test
  void aRangeThatIsTooLargeKeepsItsRareRowsAndSaysWhatItFolded() {
    for (int i = 0; i < 500; i++) {
      run.act(null, "a", i, "raft.commit", "raft.commit.index=" + i);
    }
    run.act(null, "b", 400, "raft.leader_election", "raft.term=2");

    assertThat(run.rows())
        .containsExactly(
            "a commit: commit index 0, 500 times in 499 ms", "b leader election: term 2");
    assertThat(run.text()).contains("differ only in their numbers");
  }

  @Test
  void aRangeThatStillDoesNotFitIsCutWithANotice() {
    for (int i = 0; i < 100; i++) {
      run.act(null, "a", i, "raft.status", "raft.term=" + i);
    }

    assertThat(run.rows()).hasSize(Diagram.SHORT);
    assertThat(run.text()).contains("Cut: 20 later rows.");
  }

  @Test
  void aViolationSelectsItsMessagesAndTheRestartAmongMuchOtherTraffic() {
    for (int i = 0; i < 300; i++) {
      run.deliver(null, "a", "b", i, i, "Gossip" + i);
      run.act(null, "c", i, "crdt.merge", "crdt.changes.count=" + i);
    }
    var first =
        run.act(
            run.deliver(null, "a", "c", 100, 100, "Ask"),
            "c",
            100,
            "raft.grant",
            "raft.term=7; raft.candidate.id=a");
    run.act(null, "c", -1, "mesh.node_start", "");
    run.act(null, "c", 150, "mesh.node_start", "");
    run.act(null, "d", 160, "raft.grant", "raft.term=7; raft.candidate.id=b");
    run.act(null, "d", 170, "raft.grant", "raft.term=8; raft.candidate.id=b");
    var second =
        run.act(
            run.deliver(null, "b", "c", 200, 200, "Ask"),
            "c",
            200,
            "raft.grant",
            "raft.term=7; raft.candidate.id=b");
    run.violation =
        Optional.of(
            new Violation(
                Set.of(first.id(), second.id()),
                "raft.candidate.id",
                List.of("raft.term"),
                List.of()));

    assertThat(run.rows())
        .containsExactly(
            "c start",
            "a → c Ask",
            "c grant: candidate a, term 7 ← CONFLICT",
            "c restart (no graceful shutdown)",
            "d grant: candidate b, term 7",
            "b → c Ask",
            "c grant: candidate b, term 7 ← CONFLICT");
    assertThat(run.text())
        .contains("The conflicting rows have the same term 7.", "less relevant rows are omitted");
  }

  @Test
  void aBatchIsRelatedToEachOfItsIndexes() {
    run.act(null, "c", 1, "raft.log_replicate", "raft.log.index=6; raft.entries.count=2");
    run.act(null, "c", 2, "raft.log_replicate", "raft.log.index=7; raft.entries.count=2");
    var first = run.act(null, "a", 3, "raft.commit", "raft.commit.index=5; raft.state.hash=x");
    var second = run.act(null, "b", 4, "raft.commit", "raft.commit.index=5; raft.state.hash=y");
    run.violation =
        Optional.of(
            new Violation(
                Set.of(first.id(), second.id()),
                "raft.state.hash",
                List.of("raft.commit.index"),
                List.of()));

    assertThat(run.rows()).hasSize(3).first().asString().endsWith("log index 6");
  }

  @Test
  void usersTextStaysTextInEveryFormat() {
    run.deliver(null, "a\nend", "</script><b>", 1, 1, "x;\u001b[31m%s \"#\" /* diagram */ null");
    Diagram diagram = run.diagram();

    assertThat(run.text()).doesNotContain("\u001b", "a\nend").contains("a end → </script><b>");
    assertThat(DiagramFormat.MERMAID.write(diagram, ZoneOffset.UTC))
        .doesNotContain("<", "\"", "x;")
        .contains("x#59;")
        .hasLineCount(5);
    assertThat(DiagramFormat.HTML.write(diagram, ZoneOffset.UTC))
        .containsOnlyOnce("</script>")
        .contains("\\u003c/script>", "class MessageDiagram", "--panel:");
  }

  @Test
  void eachProcessHasOneRowThoughItReportsBeforeItsStartOrBesideAnother() {
    for (int i = 0; i < 6; i++) {
      run.processes.put("a", i == 2 || i == 3 || i == 5 ? "second" : "first");
      run.act(null, "a", i, i == 1 || i == 3 ? "mesh.node_start" : "kv.step", "kv.index=" + i);
    }

    assertThat(run.rows())
        .filteredOn(it -> it.contains("start"))
        .containsExactly("a start", "a restart (no graceful shutdown)");
  }

  @Test
  void aGroupOrALeaderIsNoReceiverAndAnUnansweredCallIsNotDelivered() {
    List.of("2", "3").forEach(it -> run.act(null, it, 0, "kv.step", ""));
    run.add(
        null,
        Kind.CLIENT,
        "1",
        1,
        1,
        "raft.log_replicate",
        "raft.group.id=2; raft.leader.id=2; raft.follower.id=3;"
            + " raft.replication.outcome=unreachable");

    assertThat(run.rows())
        .last()
        .isEqualTo("1 → 3 log replicate: unreachable, group 2, leader 2; no receipt recorded");
  }

  @Test
  void aClockThatStepsDoesNotShiftTheOthers() {
    for (int i = 0; i < 20; i++) {
      run.skews.put("b", i < 10 ? 0L : 2_000L);
      for (String peer : List.of("b", "c")) {
        run.deliver(
            run.deliver(null, "a", peer, 100L * i, 100L * i + 2, "Ping" + i),
            peer,
            "a",
            100L * i + 2,
            100L * i + 4,
            "Pong" + i);
      }
    }

    assertThat(run.diagram().notes()).singleElement().asString().startsWith("The clock of b");
  }

  @Test
  void aLaneBeginsWithTheStatesOfAllItsGroupsUnlessItHasStopped() {
    for (String node : List.of("a", "b")) {
      run.act(null, node, 0, "raft.status", "raft.role=leader; raft.group.id=x");
      run.act(null, node, 1, "raft.status", "raft.role=follower; raft.group.id=y");
    }
    run.act(null, "b", 2, "mesh.node_stop", "");
    run.send(null, "a", "b", 5, "Ping");
    run.start = 3_000_000;

    assertThat(run.diagram().lanes())
        .extracting(Diagram.Lane::state)
        .containsExactly("leader, group x; follower, group y", "stop");
  }

  @Test
  void aDivergenceBeginsAtTheChangeOfStateAndKeepsItsLanesAmongManyNodes() {
    for (int i = 0; i < 50; i++) {
      run.act(null, "n" + i, 10, "kv.status", "kv.version=1");
    }
    run.act(null, "n49", 11, "kv.status", "kv.version=2");
    for (int i = 0; i < 15; i++) {
      run.act(null, "n49", 20 + i, "kv.apply", "kv.index=" + i);
    }
    var first = run.act(null, "n48", 50, "kv.status", "kv.version=1");
    var second = run.act(null, "n49", 51, "kv.status", "kv.version=2");
    run.violation =
        Optional.of(
            new Violation(Set.of(first.id(), second.id()), "kv.version", List.of(), List.of()));

    assertThat(run.rows())
        .contains("n49 is now: version 2")
        .endsWith("n48 is still: version 1 ← CONFLICT", "n49 is still: version 2 ← CONFLICT");
  }
}
