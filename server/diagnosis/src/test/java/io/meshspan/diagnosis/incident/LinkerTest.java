package io.meshspan.diagnosis.incident;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.Topology;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LinkerTest {
  private static final MeshId CLUSTER = new MeshId("cluster");
  private static final MeshId APPS = new MeshId("apps");

  private final FindingLog log = new FindingLog(() -> {}, () -> {});
  private final Topology topology =
      new Topology(new Nodes(DiagnosisSettings.DEFAULTS, new BlindSpots()), () -> {});
  private final Linker linker = new Linker(log, topology, FindingKinds::ofBuild);
  private final List<FindingReport> ongoing = new ArrayList<>();

  private static FindingKey on(String node, String kind) {
    return FindingKey.of(CLUSTER, kind, new Subject.OfNode(node, true));
  }

  private static FindingKey onCluster(String kind) {
    return FindingKey.of(CLUSTER, kind, Subject.Whole.MESH);
  }

  private FindingKey find(FindingKey key, int since, int now) {
    return find(key, Confidence.LIKELY, since, now);
  }

  /** Evaluates once, with a new finding and all that have not ended. */
  private FindingKey find(FindingKey key, Confidence confidence, int since, int now) {
    ongoing.add(new FindingReport(key, false, "", since * SECOND, confidence, "", List.of()));
    evaluate(now);
    return key;
  }

  private void evaluate(int now) {
    ongoing.forEach(each -> log.report(each, now * SECOND, FindingLog.HOLD, now * SECOND));
    linker.link(now * SECOND);
    var unused = log.flush(now * SECOND);
  }

  private void end(FindingKey key, int at) {
    ongoing.removeIf(each -> each.findingKey().equals(key));
    log.answer(key, Health.recovered(at * SECOND, at * SECOND), at * SECOND);
  }

  private List<FindingKey> roots() {
    return log.history().findings().stream()
        .filter(each -> each.cause().isEmpty())
        .map(each -> each.report().findingKey())
        .toList();
  }

  private Optional<FindingKey> causeOf(FindingKey key) {
    return log.history()
        .latest(key)
        .flatMap(log.links()::causeOf)
        .map(each -> each.report().findingKey());
  }

  private FindingKey clientOf(String broker, String kind) {
    FindingKey key = FindingKey.of(APPS, kind, new Subject.OfDependency("Kafka orders"));
    topology.dependsOn(key, List.of(Place.ofMember(CLUSTER, broker)));
    return key;
  }

  @Test
  void aCauseThatIsFoundLaterTakesOverTheIncidentThatHasFired() {
    find(on("a", "stalled-partitions"), 100, 105);
    FindingKey disk = find(on("a", "hung-disk"), 105, 120);

    assertThat(roots()).containsExactly(disk);
    assertThat(log.history().findings()).extracting(Finding::incident).containsOnly(1L);
  }

  @Test
  void aFaultDoesNotExplainWhatBeganLongBeforeIt() {
    find(on("a", "degraded-server"), 100, 130);
    find(on("a", "pause"), 190, 195);

    assertThat(roots()).hasSize(2);
  }

  @Test
  void faultsOfTwoNodesOfOneClusterStayApart() {
    find(on("a", "slow-disk"), 100, 105);
    find(on("b", "kill"), 101, 106);
    FindingKey outOfSync = find(on("b", "out-of-sync"), 110, 112);

    assertThat(roots()).hasSize(2);
    assertThat(causeOf(outOfSync)).contains(on("b", "kill"));
  }

  @Test
  void aCauseThatGoesOnIsPreferredToALaterOneThatHasEnded() {
    FindingKey kill = find(on("b", "kill"), 100, 102);
    end(find(on("a", "slow-disk"), 101, 105), 107);

    assertThat(causeOf(find(onCluster("expired-sessions"), 110, 110))).contains(kill);
  }

  @Test
  void anApplicationInTheMeshOfAClusterIsNotItsMember() {
    find(FindingKey.of(CLUSTER, "kill", new Subject.OfNode("shop", false)), 100, 102);
    find(onCluster("no-leader"), 101, 106);

    assertThat(roots()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hung-disk", "deadlock", "exhausted-resource", "degraded-server", "kill"})
  void theClientsOfABrokerBelongToAnyOfItsFaults(String kind) {
    FindingKey fault = find(on("a", kind), 100, 105);
    find(clientOf("a", "unanswered-calls"), 102, 115);

    assertThat(roots()).containsExactly(fault);
  }

  @ParameterizedTest
  @CsvSource({
    "b, unanswered-calls, 102", // it uses another broker
    "a, failing-dependency, 102", // a slow disk rejects nothing
    "a, unanswered-calls, 400" // an old alert must not hide a new fault
  })
  void aClientsFaultStandsAloneIfTheBrokerCannotHaveCausedIt(
      String broker, String kind, int since) {
    find(on("a", "slow-disk"), 100, 105);
    find(clientOf(broker, kind), since, since + 10);

    assertThat(roots()).hasSize(2);
  }

  @Test
  void whatGoesOnLongAfterAFaultHasEndedIsNotItsConsequence() {
    end(find(on("a", "pause"), 100, 102), 105);
    find(clientOf("a", "slow-dependency"), 103, 200);

    assertThat(roots()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"240, 1", "400, 2"})
  void aConsequenceThatSoonReturnsStaysWithItsCause(int again, int incidents) {
    find(on("a", "slow-disk"), 100, 105);
    FindingKey calls = find(clientOf("a", "slow-dependency"), 102, 115);
    end(calls, 160);

    find(calls, again, again + 10);

    assertThat(roots()).hasSize(incidents);
  }

  @Test
  void twoSymptomsOfOneNodeAreOneIncident() {
    FindingKey first = find(on("a", "lost-leader"), 100, 105);
    find(on("a", "stalled-partitions"), 103, 108);

    assertThat(roots()).containsExactly(first);
  }

  @ParameterizedTest
  @CsvSource({"110, 1", "1000, 2"})
  void disksThatFillTogetherAreOneIncident(int since, int incidents) {
    for (String node : List.of("a", "b")) {
      int at = node.equals("a") ? 100 : since;
      topology.dependsOn(on(node, "filling-disk"), List.of(Place.ofCluster(CLUSTER)));
      find(on(node, "filling-disk"), at, at);
    }

    assertThat(roots()).hasSize(incidents).contains(on("a", "filling-disk"));
  }

  @Test
  void aHintDoesNotHideAnAlert() {
    find(on("a", "slow-disk"), Confidence.POSSIBLE, 100, 105);
    find(on("a", "stalled-partitions"), 103, 108);

    assertThat(roots()).hasSize(2);
  }

  @Test
  void aReactionThatBecomesAnAlertMayTurnOutToBeTheCause() {
    FindingKey harm = find(onCluster("no-leader"), 100, 105);
    FindingKey message = find(on("a", "new-message"), Confidence.POSSIBLE, 101, 110);
    assertThat(roots()).containsExactly(harm);

    find(message, Confidence.VERY_LIKELY, 101, 120);

    assertThat(roots()).containsExactly(message);
    assertThat(log.history().findings()).extracting(Finding::incident).containsOnly(1L);
  }

  @Test
  void tracesOverruleAnEarlierLink() {
    FindingKey errors = FindingKey.of(APPS, "unanswered-calls", new Subject.OfService("shop"));
    FindingKey slow = FindingKey.of(APPS, "slow-service", new Subject.OfService("shop"));
    topology.traced(errors, Optional.empty());
    find(errors, 100, 105);
    topology.traced(slow, Optional.of(errors));
    find(slow, 100, 106);

    topology.traced(slow, Optional.empty());
    topology.traced(errors, Optional.of(slow));
    linker.link(107 * SECOND);

    assertThat(roots()).containsExactly(slow);
    assertThat(log.history().findings()).extracting(Finding::incident).containsOnly(1L);
  }

  @Test
  void aCauseWhoseReportsLagIsLinkedOnceTheyCatchUp() {
    FindingKey disk = on("a", "hung-disk");
    FindingReport late =
        new FindingReport(disk, false, "", 70 * SECOND, Confidence.LIKELY, "", List.of());
    find(onCluster("no-leader"), 100, 105);

    for (long now = 106; now < 130; now++) {
      log.report(late, (now - 30) * SECOND, FindingLog.HOLD, now * SECOND);
      evaluate((int) now);
    }

    assertThat(roots()).containsExactly(disk);
  }

  @ParameterizedTest
  @CsvSource({"130, 1", "1900, 2"})
  void aBrokenMemberDoesNotExplainWhatHitsItsClusterMuchLater(int since, int incidents) {
    find(on("a", "kill"), 100, 102);
    find(onCluster("no-leader"), since, since + 5);

    assertThat(roots()).hasSize(incidents);
  }

  @Test
  void aCrashThatIsFoundLateTakesItsConsequenceFromAFaultThatHadEnded() {
    end(find(on("b", "pause"), 100, 102), 120);
    FindingKey harm = find(onCluster("expired-sessions"), 126, 126);

    FindingKey crash = find(on("c", "kill"), 125, 128);

    assertThat(causeOf(harm)).contains(crash);
  }

  @ParameterizedTest
  @CsvSource({"125, 200", "125, 140", "190, 300"})
  void aLaterFaultDoesNotTakeOverAConsequenceThatOutlastsItsCause(int crashAt, int harmUntil) {
    FindingKey pause = find(on("b", "pause"), 100, 102);
    FindingKey harm = find(onCluster("no-leader"), 101, 105);
    end(pause, 120);
    find(on("c", "kill"), crashAt, crashAt + 3);

    IntStream.range(crashAt + 4, harmUntil).forEach(this::evaluate);

    assertThat(causeOf(harm)).contains(pause);
  }

  @ParameterizedTest
  @CsvSource({"pause, true", "pause, false", "silent, false"})
  void aPauseAfterARestartIsAnotherIncidentThanTheCrash(String firstKind, boolean isCrashHeld) {
    FindingKey crash = find(on("a", "kill"), 100, 102);
    find(on("a", "out-of-sync"), 110, 112);
    evaluate(580);
    ongoing.remove(0);
    if (!isCrashHeld) {
      end(crash, 580);
    }

    find(on("a", firstKind), 590, 595);
    ongoing.remove(1);
    find(on("a", "pause"), 590, 598);

    assertThat(log.history().findings())
        .extracting(
            it -> it.report().kind() + " " + it.report().since() / SECOND, Finding::incident)
        .containsExactly(
            tuple("kill 100", 1L), tuple("out-of-sync 110", 1L), tuple("pause 590", 3L));
  }

  @ParameterizedTest
  @CsvSource({"101, 1", "130, 2"})
  void votersThatDieTogetherAreOneIncident(int secondAt, int incidents) {
    find(on("a", "kill"), 100, 103);
    find(on("b", "silent"), secondAt, secondAt + 3);
    find(onCluster("no-leader"), secondAt, secondAt + 8);

    assertThat(roots()).hasSize(incidents);
  }

  @Test
  void theVoterThatStaysDownBecomesTheRootOfTheirIncident() {
    List<FindingKey> voters =
        List.of(find(on("a", "kill"), 100, 103), find(on("b", "kill"), 100, 103));
    FindingKey harm = find(onCluster("no-leader"), 101, 108);
    FindingKey first = roots().get(0);
    long incident = log.history().findings().get(0).incident();
    end(first, 150);
    end(harm, 152);

    IntStream.range(153, 200).forEach(this::evaluate);

    assertThat(roots()).singleElement().isIn(voters).isNotEqualTo(first);
    assertThat(log.history().findings()).extracting(Finding::incident).containsOnly(incident);
  }

  @Test
  void aNewFaultDoesNotTakeOverTheIncidentOfASymptomThatItBringsBack() {
    FindingKey harm = find(onCluster("no-leader"), 100, 105);
    end(harm, 110);
    FindingKey crash = find(on("c", "kill"), 140, 142);

    find(harm, 141, 145);

    assertThat(causeOf(harm)).contains(crash);
    assertThat(log.history().findings()).extracting(Finding::incident).containsExactly(1L, 2L, 2L);
  }
}
