package io.meshspan.query.changes;

import static io.meshspan.query.changes.Script.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoriesTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  private final Script script = new Script();

  private static String member(String id) {
    return "kv %s mesh.node.id=%<s".formatted(id);
  }

  /** Reports a member's status every two seconds, except between these two. */
  private void run(String id, int down, int back, String oldLeader, String newLeader) {
    every(
        2,
        second -> {
          if (second <= down || second >= back) {
            double uptime = second >= back ? second - back + 0.5 : second + 1000;
            script.span(second, member(id), "runtime.status", "runtime.uptime=" + uptime);
            String leader = second <= 320 ? oldLeader : newLeader;
            script.span(second, member(id), "raft.status", "raft.leader.id=" + leader);
          }
        });
  }

  private void link(double second, String id, String peer, String state) {
    script.span(
        second,
        member(id),
        "mesh.link_change",
        "mesh.peer.id=%s; mesh.link.state=%s".formatted(peer, state));
  }

  private void log(int second, String node, String level, String text) {
    String attributes =
        "~id=%s; ~text=%<s; ~level=%s; ~count=1; ~total=1; ~series.count=1; ~age=0.0; ~series.age=0.0; ~idle_time=0.0"
            .formatted(text, level);
    script.span(second, node, "runtime.message", attributes.replace("~", "runtime.message."));
  }

  private List<String> summary() {
    return script.report().changes().stream()
        .filter(Change::inSummary)
        .map(it -> (it.story() == it.number() ? "" : "↳ ") + it.sentence().substring(11))
        .toList();
  }

  @Test
  void aKilledLeaderComesBeforeItsEffectsAndAnEarlierWarning() {
    run("n1", 320, 346, "n1", "n2");
    run("n2", 400, 400, "n1", "n2");
    run("n3", 400, 400, "n1", "n2");
    every(2, second -> script.span(second, "shop a", "runtime.status", ""));
    log(305, "shop a", "warn", "Cache is cold");
    for (String id : List.of("n2", "n3")) {
      link(319, id, "n1", "down");
      link(347, id, "n1", "up");
    }

    assertThat(summary())
        .containsExactly(
            "exited n1: stopped without shutting down, and was back after 26 s (until 08:05:45)",
            "↳ new n2, n3: link change (peer n1): state down, 2 times",
            "↳ state n2, n3, n1 (+24 s): new leader: n1 → n2 (until 08:05:46)");
    assertThat(script.report().summaryText(ZoneOffset.UTC))
        .contains("2 more lines with --all.")
        .doesNotContain("state up", "Cache is cold");
    assertThat(script.text()).contains("state up", "Cache is cold");
  }

  @Test
  void aRollingRestartIsOneLine() {
    for (int i = 0; i < 3; i++) {
      int down = 310 + 20 * i;
      run(MEMBERS.get(i), down, down + 6, "n1", "n2");
      script.span(down + 0.5, member(MEMBERS.get(i)), "mesh.node_stop", "");
      link(down + 1, MEMBERS.get((i + 1) % 3), MEMBERS.get(i), "down");
    }

    assertThat(summary())
        .containsExactly(
            "exited n1, n2 (+20 s), n3 (+40 s): shut down gracefully, and was back after 5 s (until"
                + " 08:05:55)");
  }

  @Test
  void aFaultSoonAfterARestartIsNoPartOfIt() {
    run("n1", 304, 310, "n2", "n2");
    script.span(304.5, member("n1"), "mesh.node_stop", "");
    run("n2", 400, 400, "n2", "n2");
    link(350, "n2", "n1", "down");

    assertThat(summary()).first().isEqualTo("new n2: link change (peer n1): state down");
  }

  @Test
  void aReleaseIsOneLineWithoutItsPods() {
    for (int pod = 0; pod < 3; pod++) {
      String id = "7d9f" + pod;
      int at = 322 + 5 * pod;
      every(
          1,
          second ->
              script.span(
                  second,
                  second < at
                      ? "shop %sa service.version=1.0".formatted(id)
                      : "shop %sb service.version=1.1".formatted(id),
                  "GET /",
                  ""));
    }

    assertThat(summary()).containsExactly("setting shop (3 new instances): release 1.0 → 1.1");
  }

  @Test
  void aJobThatMissesItsRunsHasStoppedAfterOnlyThreeOfThem() {
    every(1, second -> script.span(second, "billing a", "GET /", ""));
    for (int second : List.of(190, 230, 270)) {
      script.span(second, "billing a", "Invoices.send", "");
    }

    assertThat(summary())
        .containsExactly("stopped billing: Invoices.send: ran every 40 s, but not for 2 min");
  }

  @Test
  void aNodeThatFellSilentShortlyBeforeTheRangeIsStillListed() {
    run("n1", 250, 400, "n2", "n2");
    run("n2", 400, 400, "n2", "n2");

    assertThat(summary())
        .containsExactly("silent n1: sent no spans for 3 min, and reported no exit");
  }

  @Test
  void aCrashThatWasOverBeforeTheRangeIsFolded() {
    run("n1", 200, 220, "n2", "n2");

    assertThat(script.lines()).singleElement().asString().contains("without shutting down");
    assertThat(script.report().summaryText(ZoneOffset.UTC))
        .contains("Nothing unusual. 1 more line with --all.");
  }

  @Test
  void anElectionIsListedWithoutABaseline() {
    for (int second = 316; second < Script.END; second += 2) {
      script.span(
          second, member("n1"), "raft.status", "raft.leader.id=" + (second < 330 ? "n1" : "n2"));
    }

    assertThat(summary()).contains("state n1: new leader: n1 → n2");
  }

  @Test
  void aFloodOfWarningsNeverDisplacesALaterError() {
    every(2, second -> script.span(second, "shop a", "runtime.status", ""));
    for (int i = 0; i < 300; i++) {
      log(310, "shop a", "warn", "Setting %d is deprecated, and will be removed".formatted(i));
    }
    log(395, "shop a", "error", "Out of memory");

    assertThat(script.lines()).first().asString().endsWith("ERROR \"Out of memory\"");
    assertThat(script.text()).contains("Less important lines left out");
  }

  @Test
  void theSubjectOfAnIncidentComesFirstAmongEquals() {
    run("n1", 400, 400, "n1", "n1");
    for (int second = 310; second < Script.END; second += 5) {
      for (String client : List.of("billing", "mailer", "search")) {
        script.span(second, member("n1"), "mesh.login_failure", "mesh.client.id=" + client);
      }
    }
    script.focus = new Focus(Set.of("mailer"), List.of(), Long.MAX_VALUE);

    assertThat(summary()).hasSize(3).first().asString().contains("(client mailer)");
  }

  @Test
  void anIncompleteReportSaysSoFirstAndClaimsNothing() {
    run("n1", 400, 400, "n1", "n1");
    script.scanTime = Duration.ZERO;

    String text = script.report().summaryText(ZoneOffset.UTC);

    assertThat(text.lines().toList().get(1)).startsWith("The time limit was reached");
    assertThat(text).doesNotContain("Nothing", "Unchanged", "Not observed");
  }

  @Test
  void aShortOutageIsInTheSummaryAndAShortSlowdownIsFolded() {
    every(
        0.25,
        second -> {
          script.span(
              second,
              "shop a",
              "GET /",
              "http.response.status_code=" + (second >= 320 && second < 326 ? 500 : 200));
          script.span(
              (long) (1e6 + 4 * second),
              second,
              second >= 360 && second < 368 ? 1.5 : 0.01,
              "stock a",
              "GET /");
        });

    assertThat(script.lines()).hasSize(2);
    assertThat(summary()).singleElement().asString().startsWith("failing shop: HTTP 500");
  }

  @Test
  void aSlowStartDoesNotHideALaterSilence() {
    for (int second = 230; second <= 372; second += second == 232 ? 16 : 1) {
      script.span(second, member("n1"), "raft.status", "raft.leader.id=n2");
    }

    assertThat(summary())
        .containsExactly("silent n1: sent no spans for 28 s, and reported no exit");
  }

  @Test
  void aJobThatMovesToAnotherMemberIsFolded() {
    for (String id : List.of("n1", "n2")) {
      String node = "%s a mesh.node.id=%<s".formatted(id);
      every(2, second -> script.span(second, node, "raft.status", ""));
      every(
          4,
          second -> {
            if (second < 320 == id.equals("n1")) {
              script.span(second, node, "Rounds.start", "");
            }
          });
    }

    assertThat(script.text()).contains("n1: Rounds.start: 0.25/s → 0/s");
    assertThat(summary()).isEmpty();
  }

  @Test
  void aNodeThatReturnsAndFallsSilentAgainHasBothLines() {
    for (int second = 0; second <= 375; second += second == 310 ? 40 : 1) {
      script.span(second, member("n1"), "raft.status", "");
    }
    run("n2", 400, 400, "n2", "n2");

    assertThat(summary())
        .containsExactly(
            "silent n1: sent no spans for 40 s, and reported no exit (until 08:05:50)",
            "silent n1: sent no spans for 25 s, and reported no exit");
  }

  @Test
  void aReleaseDoesNotFoldTheOutageThatItBrings() {
    every(
        0.25,
        second ->
            script.span(
                second,
                second < 320 ? "shop a service.version=1.0" : "shop b service.version=1.1",
                "GET /",
                "http.response.status_code=" + (second >= 320 && second < 360 ? 500 : 200)));

    assertThat(summary())
        .hasSize(2)
        .last()
        .asString()
        .startsWith("↳ failing")
        .contains("160 of 160");
  }

  @Test
  void twoRestartsExplainNothingBetweenThem() {
    for (int second = 0; second < Script.END; second += 2) {
      int started = second < 306 ? -1000 : second < 386 ? 306 : 386;
      script.span(
          second, member("n1"), "runtime.status", "runtime.uptime=" + (second - started + 0.5));
    }
    script.span(304.5, member("n1"), "mesh.node_stop", "");
    script.span(384.5, member("n1"), "mesh.node_stop", "");
    run("n2", 400, 400, "n2", "n2");
    link(345, "n2", "n1", "down");

    assertThat(summary()).first().isEqualTo("new n2: link change (peer n1): state down");
  }

  @Test
  void aMemberThatDoesNotReturnFromAReleaseIsInTheSummary() {
    every(
        2,
        second ->
            script.span(
                second,
                member("n1") + " service.version=" + (second < 320 ? "1.0" : "1.1"),
                "raft.status",
                ""));
    run("n2", 340, 400, "n1", "n1");
    script.span(340.5, member("n2"), "mesh.node_stop", "");

    assertThat(summary()).contains("↳ exited n2: shut down gracefully, and is still down");
  }

  @Test
  void twoClustersShareNoLine() {
    for (String cluster : List.of("east", "west")) {
      for (int second = 0; second < 340; second += 2) {
        script.span(second, member("n1") + " service.namespace=" + cluster, "raft.status", "");
      }
    }

    assertThat(summary()).hasSize(2).anyMatch(it -> it.startsWith("silent n1@west:"));
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void lostReplicasAreInTheSummaryUnlessOthersTakeTheirRequests(boolean isTakenOver, int lines) {
    every(
        0.25,
        second -> {
          int pod = (int) (4 * second) % 4;
          if (second < 340 || pod == 0 || isTakenOver) {
            script
                .span(second, "shop p" + (second < 340 ? pod : 0), "GET /", "")
                .kind(SpanKind.SERVER);
          }
        });

    assertThat(summary().stream().filter(it -> it.startsWith("silent"))).hasSize(lines);
  }

  @Test
  void failuresThatBeganBeforeTheRangeHaveTheirOwnOnset() {
    every(
        0.25,
        second ->
            script.span(
                second,
                "shop a",
                "GET /",
                "http.response.status_code=" + (second >= 270 ? 500 : 200)));

    assertThat(script.lines()).singleElement().asString().startsWith("08:04:30.0 failing");
  }

  @Test
  void aCrashInTheBaselineIsInTheSummaryIfItsTimeWasAskedFor() {
    run("n1", 200, 220, "n2", "n2");
    script.focus = new Focus(Set.of(), List.of(), Script.nanos(0));

    assertThat(summary()).singleElement().asString().contains("without shutting down");
  }

  @Test
  void aGapInAllSpansIsOneLine() {
    every(
        0.5,
        second -> {
          for (String node :
              second < 320 || second > 360 ? List.of("shop a", "mail a") : List.<String>of()) {
            script.span(second, node, "GET /", "");
          }
        });

    assertThat(summary())
        .singleElement()
        .asString()
        .contains("mail, shop", "nor did any other node");
  }

  @Test
  void aGroupThatStartsToConsumeIsFolded() {
    every(
        2,
        second ->
            script.span(
                second,
                member("n1"),
                "consumer_group.status",
                "messaging.consumer.group.name=export; consumer_group.state="
                    + (second < 340 ? "empty" : "stable")));

    assertThat(script.text()).contains("empty → stable");
    assertThat(summary()).isEmpty();
  }

  @Test
  void aLeadersJobThatStopsWithTheElectionFollowsIt() {
    run("n1", 400, 400, "n1", "");
    for (int second = 3; second < 320; second += 4) {
      script.span(second, member("n1"), "Rounds.start", "");
    }

    assertThat(summary()).hasSize(2).first().asString().startsWith("state n1: lost its leader");
  }

  @Test
  void countersAndTermsOfOperationsAreNoChange() {
    for (int i = 0; i < 13; i++) {
      int second = 30 * i + 10;
      script.span(
          second,
          member("n1"),
          "ml.training",
          "ml.training.examples=" + (i < 5 ? 1 : i < 10 ? 20 : 100 * i));
      script.span(second, member("n1"), "raft.commit", "raft.term=" + (second < 300 ? 1 : 44));
    }

    assertThat(script.lines()).isEmpty();
  }
}
