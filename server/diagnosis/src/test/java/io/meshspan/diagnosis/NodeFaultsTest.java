package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Scene.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeFaultsTest {
  private static final List<String> ALL = List.of("bern", "lima", "oslo", "riga");
  private static final List<String> WITHOUT_OSLO = List.of("bern", "lima", "riga");

  private final Scene scene = new Scene();

  @Test
  void aHealthyMeshHasNoFindings() {
    scene.gossip(ALL, 0, 900);

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void aSilenceIsFoundWithinSecondsAndStaysOpenForMinutes() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 400);

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("silent oslo");
    assertThat(seconds(found.get(0).report().since())).isBetween(59.0, 61.0);
    assertThat(seconds(found.get(0).foundAt())).isLessThan(65);
    assertThat(found.get(0).isOpen()).isTrue();
    assertThat(found.get(0).report().confidence()).isEqualTo(Confidence.LIKELY);
  }

  @ParameterizedTest
  @CsvSource({
    "nothing, silent, LIKELY",
    "one span through the gap, pause, LIKELY",
    "two spans through the gap, pause, VERY_LIKELY",
    "a wait for a message, silent, LIKELY",
    "a new process, kill, LIKELY",
    "a new process after an announced start, kill, CERTAIN"
  })
  void confidenceInTheCauseOfAGapIsEarned(String evidence, String kind, Confidence confidence) {
    if (evidence.endsWith("announced start")) {
      scene.span("oslo", "mesh.node_start", 0).add();
    }
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 80);
    switch (evidence) {
      case "one span through the gap" -> scene.span("oslo", "work", 59.9).lasting(20.1).add();
      case "two spans through the gap" ->
          List.of(59.8, 59.9)
              .forEach(start -> scene.span("oslo", "work", start).lasting(80 - start).add());
      case "a wait for a message" ->
          scene.span("oslo", "poll", 59.9).as(SpanKind.CONSUMER).lasting(20.1).add();
      case "nothing" -> {}
      default -> scene.restart("oslo");
    }
    scene.gossip(ALL, 80, 160);

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly(kind + " oslo");
    assertThat(found.get(0).report().confidence()).isEqualTo(confidence);
    assertThat(seconds(found.get(0).until().orElseThrow())).isBetween(79.5, 81.0);
  }

  @ParameterizedTest
  @CsvSource({"down, kill", "lossy, pause"})
  void neighboursTellTheCauseBeforeTheReturnAndTheirLinksAreNotBlamed(String state, String kind) {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 100);
    for (String neighbour : List.of("bern", "riga")) {
      scene
          .span(neighbour, "mesh.link_change", 61.5)
          .with("mesh.peer.id", "oslo")
          .with("mesh.link.state", state)
          .add();
    }

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly(kind + " oslo");
    assertThat(found.get(0).report().sentence()).endsWith("bern and riga cannot reach it.");
    assertThat(found.get(0).report().confidence()).isEqualTo(Confidence.VERY_LIKELY);
  }

  @Test
  void aCrashStaysACrashIfPeersLoseTheOldProcessWhileTheNewOneStarts() {
    restartOsloBeforeBernLosesIt();
    scene.gossip(WITHOUT_OSLO, 60, 76);
    scene.gossip(ALL, 76, 160);

    assertThat(names(scene.findings())).containsExactly("kill oslo");
  }

  @Test
  void aProcessThatHangsInItsStartAfterACrashIsStillReported() {
    restartOsloBeforeBernLosesIt();
    scene.gossip(WITHOUT_OSLO, 60, 300);

    assertThat(names(scene.findings().stream().filter(Finding::isOpen).toList()))
        .containsExactly("silent oslo");
  }

  private void restartOsloBeforeBernLosesIt() {
    scene.gossip(ALL, 0, 60);
    scene.restart("oslo");
    scene.span("oslo", "load settings", 68).add();
    scene
        .span("bern", "mesh.node_discovery", 70)
        .event("mesh.node.lost", "mesh.peer.id", "oslo")
        .add();
  }

  @Test
  void anOrderlyRollingRestartIsNoFault() {
    scene.gossip(ALL, 0, 60);
    double time = 60;
    for (String node : ALL) {
      scene.span(node, "mesh.node_stop", time).add();
      scene.gossip(ALL.stream().filter(each -> !each.equals(node)).toList(), time, time + 20);
      scene.restart(node);
      scene.gossip(ALL, time + 20, time + 40);
      time += 40;
    }

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void noNodeIsBlamedIfAllAreSilentAndReturnOneByOne() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 90, 91);
    scene.gossip(ALL, 91, 120);

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void replicasWithoutTypedSpansAreNamedByInstance() {
    for (double time = 0; time < 200; time += 0.4) {
      for (String node : List.of("etcd n1", "etcd n2", "etcd n3")) {
        if (time < 100 || time > 130 || !node.equals("etcd n1")) {
          scene.span(node, "Range", time).add();
        }
      }
    }

    // With a configured instance id, a restart looks like a freeze.
    assertThat(names(scene.findings())).containsExactly("silent etcd n1");
  }

  @Test
  void aJobThatEndsAndAReplicaThatIsReplacedAreNoFaults() {
    for (double time = 0; time < 200; time += 0.4) {
      scene.span("shop a", "GET", time).add();
      scene.span(time < 100 ? "shop b" : "shop c", "GET", time).add();
      if (time < 50) {
        scene.span("backup", "copy", time).add();
      }
    }

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void shortLivedProcessesDoNotCrowdOutAMesh() {
    for (int i = 0; i < 1_100; i++) {
      scene.span("job-" + i, "raft.commit", i / 100.0).add();
    }
    scene.gossip(ALL, 20, 120);
    scene.gossip(WITHOUT_OSLO, 120, 140);

    assertThat(names(scene.findings())).containsExactly("silent oslo");
  }

  @Test
  void severalServicesOnOneNodeAreOneNodeAndNoRestart() {
    scene.describe("ledger", "mesh.node.id", "oslo");
    scene.describe("gateway", "mesh.node.id", "oslo");
    scene.gossip(WITHOUT_OSLO, 0, 100);
    for (double time = 0; time < 80; time += 0.3) {
      scene.span(time < 40 || time % 1 < 0.5 ? "ledger" : "gateway", "raft.commit", time).add();
    }

    assertThat(names(scene.findings())).containsExactly("silent oslo");
  }

  @Test
  void aMeshIsFormingUntilMostNodesThatAnnouncedTheirStartHaveSettled() {
    ALL.forEach(node -> scene.span(node, "mesh.node_start", 0).add());
    Diagnosis diagnosis = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
    assertThat(diagnosis.coverage(Scene.nanos(0)).isForming()).isFalse();

    diagnosis.observe(scene.spans(), Scene.nanos(1));

    assertThat(diagnosis.coverage(Scene.nanos(10)).isForming()).isTrue();
    assertThat(diagnosis.coverage(Scene.nanos(20)).isForming()).isFalse();
  }

  @Test
  void aSlowStartIsNoRestart() {
    scene.gossip(WITHOUT_OSLO, 0, 80);
    scene.span("oslo", "ebpf.compile", 40).add();
    scene.span("oslo", "mesh.node_start", 39).lasting(40).add();
    scene.gossip(ALL, 80, 120);

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void aPartitionIsOneIncidentWithItsConsequences() {
    List<String> five = List.of("bern", "lima", "oslo", "riga", "rome");
    scene.gossip(five, 0, 60);
    scene.gossip(List.of("lima", "rome"), 60, 300);
    scene.gossip(List.of("bern", "oslo", "riga"), 60, 300);
    scene.gossip(five, 300, 330);
    for (List<String> link : List.of(List.of("lima", "bern"), List.of("rome", "riga"))) {
      for (int end = 0; end < 2; end++) {
        for (String state : List.of("down", "up")) {
          scene
              .span(link.get(end), "mesh.link_change", state.equals("up") ? 301 : 61)
              .with("mesh.peer.id", link.get(1 - end))
              .with("mesh.link.state", state)
              .add();
        }
      }
    }
    scene.span("bern", "dao.quorum_check", 320).with("dao.quorum.reached", false).add();

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("partition lima,rome", "missed-quorum mesh");
    assertThat(seconds(found.get(0).foundAt())).isLessThan(66);
    assertThat(seconds(found.get(0).until().orElseThrow())).isBetween(300.0, 303.0);
    assertThat(found.get(1).cause()).hasValue(found.get(0).id());
    assertThat(found.get(1).incident()).isEqualTo(found.get(0).incident());
  }

  @Test
  void clientsThatReachBothSidesAreNoPartOfAPartition() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 120);
    for (String server : ALL) {
      scene.gossip(List.of("client", server), 0, 150);
      for (int second = 0; second < 150; second++) {
        scene.span(server, "ledger.status", second).add();
      }
    }
    scene.losesLinks("oslo", 61, "bern", "lima");
    scene.gossip(ALL, 120, 150);
    for (String peer : List.of("bern", "lima")) {
      scene
          .span("oslo", "mesh.link_change", 121)
          .with("mesh.peer.id", peer)
          .with("mesh.link.state", "up")
          .add();
    }

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("partition oslo");
    assertThat(found.get(0).report().sentence()).contains("bern").doesNotContain("client");
    assertThat(seconds(found.get(0).until().orElseThrow())).isBetween(120.0, 123.0);
  }

  @Test
  void aPartitionLastsAcrossARestartOfTheBackendUntilItHeals() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 300);
    scene.gossip(List.of("oslo"), 60, 300);
    scene.losesLinks("oslo", 61, "bern", "lima");
    scene.gossip(ALL, 300, 330);

    List<Finding> found = scene.findingsWithRestartAt(100);

    assertThat(names(found)).containsExactly("partition oslo");
    assertThat(seconds(found.get(0).until().orElseThrow())).isBetween(300.0, 303.0);
  }

  @Test
  void aSecondPartitionIsFoundWhileTheFirstLasts() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(List.of("oslo"), 60, 130);
    scene.gossip(WITHOUT_OSLO, 60, 100);
    scene.gossip(List.of("bern"), 100, 130);
    scene.gossip(List.of("lima", "riga"), 100, 130);
    scene.losesLinks("oslo", 61, "bern", "lima");
    scene.losesLinks("bern", 101, "lima", "riga");

    assertThat(names(scene.findings())).containsExactly("partition oslo", "partition bern");
  }

  @Test
  void aSamplerThatKeepsLessIsNoSilenceButALaterSilenceIsFound() {
    scene.gossip(ALL, 0, 60);
    ALL.forEach(node -> scene.sample(node, "fc")); // one trace of 64
    scene.gossip(ALL, 60, 900);
    scene.gossip(WITHOUT_OSLO, 900, 1_200);

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("silent oslo");
    assertThat(seconds(found.get(0).foundAt())).isGreaterThan(900);
  }

  @Test
  void aProcessWhoseTypedSpansNameANodeIsThatNode() {
    scene.gossip(WITHOUT_OSLO, 0, 100);
    for (double time = 0; time < 100; time += 0.3) {
      scene.span("ledger", "GET", time).add();
      if (time < 60) {
        scene.span("ledger", "raft.commit", time).with("mesh.node.id", "oslo").add();
      }
    }

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void aMemberThatPeersHaveLostIsVeryLikelySilent() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 80);
    scene
        .span("bern", "mesh.node_discovery", 70)
        .event("mesh.node.lost", "mesh.peer.id", "oslo")
        .add();

    assertThat(scene.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly("oslo sends no spans, and bern cannot reach it.");
  }

  @Test
  void aMemberThatPeersSawLeaveIsNoFault() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 120);
    scene
        .span("bern", "mesh.node_discovery", 61)
        .event("mesh.node.left", "mesh.peer.id", "oslo")
        .add();

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void peersCanNameAMemberByItsAddress() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 80);
    scene
        .span("oslo", "mesh.node_discovery", 1)
        .with("mesh.source.address", "shop@oslo:7355")
        .add();
    scene
        .span("bern", "mesh.node_discovery", 70)
        .event("mesh.node.lost", "mesh.peer.id", "shop@oslo:7355")
        .add();

    assertThat(scene.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly("oslo sends no spans, and bern cannot reach it.");
  }

  @Test
  void aReplicaThatBecomesSlowIsNamedWithTheOperation() {
    for (double time = 0; time < 120; time += 0.4) {
      for (String node : List.of("shop a", "shop b", "shop c")) {
        boolean isSlow = (time > 80 && node.equals("shop b")) || time % 10 < 1;
        scene
            .span(node, "GET /items/{id}", time)
            .as(SpanKind.SERVER)
            .lasting(isSlow ? 0.3005 : 0.0205)
            .add();
      }
    }

    List<Finding> found = scene.findings();

    assertThat(names(Shop.causes(found))).containsExactly("slow-replica shop b");
    assertThat(found.get(0).report().sentence())
        .startsWith("shop b serves GET /items/{id} slowly: 300 ms, the other replicas ");
  }

  @Test
  void twoUnrelatedFaultsAtOnceAreTwoIncidents() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(WITHOUT_OSLO, 60, 90);
    scene.span("lima", "mape_k.cycle", 70).with("mape_k.cycle.outcome", "failed").add();

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("silent oslo", "stall lima");
    assertThat(found).extracting(Finding::incident).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"-0.3, behind", "0.3, ahead of"})
  void aWrongClockIsFoundByCausality(double error, String direction) {
    for (double time = 0; time < 60; time += 0.25) {
      for (String peer : WITHOUT_OSLO) {
        double oslo = time < 40 ? time : time + error;
        scene.span("oslo", "b", oslo + 0.004).below(scene.span(peer, "a", time).add()).add();
        scene.span(peer, "b", time + 0.004).below(scene.span("oslo", "a", oslo).add()).add();
      }
    }

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("clock-skew oslo");
    assertThat(found.get(0).report().sentence())
        .matches("oslo's clock is at least 29. ms " + direction + " bern, lima and riga.");
  }
}
