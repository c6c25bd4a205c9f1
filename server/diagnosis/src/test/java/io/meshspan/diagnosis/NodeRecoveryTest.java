package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Scene.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingState.Phase;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends an alert about a node, a link or a ring, and what does not. */
final class NodeRecoveryTest {
  private static final List<String> ALL = List.of("oslo", "rome", "bern", "riga");

  private final SimulatedRing ring = new SimulatedRing(3);
  private final Scene scene = ring.scene;

  @TempDir Path data;

  private void serve(String replica, double from, double to, double seconds) {
    for (double time = from; time < to; time += 0.5) {
      scene.span(replica, "GET /cart", time).as(SpanKind.SERVER).lasting(seconds).add();
    }
  }

  private void serve(String replica, double from, double to) {
    serve(replica, from, to, 0.02);
  }

  private LiveBackend backend() {
    return new LiveBackend(scene.spans());
  }

  private LiveBackend backendOfRing(int seconds) {
    var unused = ring.run(seconds);
    return backend();
  }

  private static List<Finding> alerts(LiveBackend backend, String kind) {
    return backend.alerts().stream().filter(it -> it.report().kind().equals(kind)).toList();
  }

  private static void assertOpen(LiveBackend backend, String kind) {
    assertThat(alerts(backend, kind))
        .as("%s", backend.states())
        .singleElement()
        .matches(Finding::isOpen);
  }

  private static void assertPhases(LiveBackend backend, String kind, Phase... phases) {
    assertThat(alerts(backend, kind))
        .as("%s", backend.states())
        .map(it -> it.state().phase())
        .containsExactly(phases);
  }

  /** The alert outlasts a restart of the backend at 200 s, and ends with its fault at 400 s. */
  private void assertEndsWithItsFault(LiveBackend backend, String kind) {
    assertOpen(backend.runUntil(200), kind);
    assertOpen(backend.restartAt(210, data).runUntil(399), kind);
    assertPhases(backend.runUntil(520), kind, Phase.RESOLVED);
  }

  @Test
  void aDeadReplicaIsNotReplacedByPeersThatRestartUnderNewNames() {
    List.of("web a", "web b").forEach(each -> serve(each, 0, 150));
    serve("web c", 0, 100);
    List.of("web a", "web b").forEach(each -> scene.span(each, "mesh.node_stop", 150).add());
    List.of("web d", "web e").forEach(each -> serve(each, 152, 300));
    serve("web f", 250, 300);

    LiveBackend backend = backend();

    assertOpen(backend.runUntil(249), "silent");
    assertPhases(backend.runUntil(260), "silent", Phase.RESOLVED);
  }

  @Test
  void aReplicaThatNeverReturnsIsNotResolved() {
    serve("web a", 0, 500);
    serve("web c", 0, 100);

    assertPhases(backend().runUntil(500), "silent", Phase.CLOSED_WITHOUT_DATA);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web c", "web d"})
  void aRestoredAlertEndsWhenTheReplicaOrItsSuccessorSends(String next) {
    List.of("web a", "web b").forEach(each -> serve(each, 0, 520));
    serve("web c", 0, 150);
    serve(next, 400, 520);

    assertEndsWithItsFault(backend(), "silent");
  }

  @Test
  void aCrashLoopStaysOneAlertAcrossARestartOfTheBackend() {
    serve("web a", 0, 1_200);
    for (int run = 0; run < 7; run++) {
      scene.describe("web c", "process.pid", "" + run);
      serve("web c", 100 * run, run < 6 ? 100 * run + 95 : 1_200);
    }
    LiveBackend backend = backend().runUntil(320);
    long loop = backend.alerts().get(backend.alerts().size() - 1).id();

    backend.restartAt(325, data).runUntil(900);

    assertThat(backend.alerts()).last().matches(it -> it.id() == loop && it.isOpen());
    assertThat(backend.runUntil(1_000).states()).last().isEqualTo("kill web c ended");
  }

  @Test
  void repeatedPausesStayOneAlert() {
    serve("web a", 0, 900);
    for (int at = 0; at < 500; at += 50) {
      serve("web c", at, at + 45);
      scene.span("web c", "mesh.node_pause", at + 45).lasting(5).add();
    }
    serve("web c", 500, 900);

    LiveBackend backend = backend();

    assertPhases(backend.runUntil(540), "pause", Phase.RESOLVED, Phase.FIRING);
    assertPhases(backend.runUntil(620), "pause", Phase.RESOLVED, Phase.RESOLVED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatMeasuresItsPausesAndReportsNoneWasNotFrozen(boolean measures) {
    serve("web a", 0, 100);
    serve("web a", 110, 150);
    serve("web a", 100, 101, 9.5);
    if (measures) {
      scene.span("web a", "runtime.status", 10).lasting(0).add();
    }

    assertThat(names(scene.findings()).contains("pause web")).isEqualTo(!measures);
  }

  private void slowDownWebC(double until) {
    List.of("web a", "web b").forEach(each -> serve(each, 0, 700));
    serve("web c", 0, 100);
    serve("web c", 100, until, 0.4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web c", "web d"})
  void aSlowReplicaRecoversWhenItOrItsSuccessorIsFast(String next) {
    slowDownWebC(400);
    serve(next, 400, 700);

    assertEndsWithItsFault(backend(), "slow-replica");
  }

  @Test
  void aSlowReplicaIsNotResolvedByASuccessorThatIsAsSlow() {
    slowDownWebC(200);
    scene.span("web c", "mesh.node_stop", 201).add();
    serve("web d", 210, 700, 0.4);

    assertPhases(backend().runUntil(690), "slow-replica", Phase.FIRING);
  }

  @Test
  void anAcceptedReplicaAlertsAgainOnlyIfItGetsSlower() {
    slowDownWebC(500);
    serve("web c", 500, 700, 3);
    LiveBackend backend = backend().runUntil(200);

    backend.diagnosis().accept(alerts(backend, "slow-replica").get(0).report().findingKey(), "ann");

    assertPhases(backend.runUntil(500), "slow-replica", Phase.ACCEPTED);
    assertPhases(backend.runUntil(600), "slow-replica", Phase.ACCEPTED, Phase.FIRING);
  }

  /** Messages between oslo and rome are slow, lost or sent back from 100 s to 400 s. */
  @ParameterizedTest
  @ValueSource(strings = {"delay", "drop", "routing-loop"})
  void aFaultThatOnlyMessagesShowEndsWithThem(String kind) {
    scene.gossip(ALL, 0, 520);
    for (int i = 0; i < 2_080; i++) {
      double time = i / 4.0;
      String fault = time >= 100 && time < 400 ? kind : "";
      String from = ALL.get(i % 2);
      String to = ALL.get(1 - i % 2);
      Span sent = hop(from, time, i).as(SpanKind.PRODUCER).with("mesh.next_hop.id", to).add();
      if (!fault.equals("drop") || i % 3 == 0) {
        double at = time + (fault.equals("delay") ? 0.4 : 0.005);
        Span received =
            hop(to, at, i)
                .as(SpanKind.CONSUMER)
                .with("mesh.previous_hop.id", from)
                .below(sent)
                .add();
        if (fault.equals("routing-loop") && i % 2 == 0) {
          Span back =
              hop(to, at, i)
                  .as(SpanKind.PRODUCER)
                  .with("mesh.next_hop.id", from)
                  .below(received)
                  .add();
          hop(from, at + 0.005, i).as(SpanKind.CONSUMER).below(back).add();
        }
      }
    }

    assertEndsWithItsFault(backend(), kind);
  }

  private Scene.Draft hop(String node, double at, int message) {
    return scene.span(node, "mesh.message_forward", at).with("messaging.message.id", "m" + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow", "lossy"})
  void aReportedFaultOfALinkEndsWithAReportAndNotWithContact(String state) {
    scene.gossip(ALL, 0, 520);
    for (int end = 0; end < 2; end++) {
      for (int at : List.of(100, 400)) {
        scene
            .span(ALL.get(end), "mesh.link_change", at)
            .with("mesh.peer.id", ALL.get(1 - end))
            .with("mesh.link.state", at == 100 ? state : "up")
            .add();
      }
    }

    assertEndsWithItsFault(backend(), state.equals("slow") ? "delay" : "drop");
  }

  @Test
  void aWrongClockIsResolvedOnlyByCallsInOrder() {
    for (double time = 0; time < 520; time += 0.5) {
      serve("stock", time, time + 0.1);
      if (time < 150 || time >= 400) {
        Span call =
            scene
                .span("web w" + (int) time % 2, "GET", time)
                .as(SpanKind.CLIENT)
                .lasting(0.05)
                .add();
        scene
            .span("stock", "GET /", time + (time < 150 ? -2 : 0.01))
            .as(SpanKind.SERVER)
            .below(call)
            .add();
      }
    }

    assertEndsWithItsFault(backend(), "clock-skew");
  }

  @Test
  void aQuorumIsNotRegainedWhileItsRingIsSilent() {
    for (String node : ring.nodes) {
      ring.status(100, 400, node, "unavailable.keyspaces", List.of("shop"));
      ring.status(250, 350, node);
    }

    assertEndsWithItsFault(backendOfRing(520), "lost-quorum");
  }

  @Test
  void aSchemaDoesNotAgreeBecauseTheOtherNodesAreAway() {
    ring.status(50, 400, "n1", "schema.version", "b");
    ring.peersOf("n1").forEach(node -> ring.status(250, 400, node));

    assertEndsWithItsFault(backendOfRing(520), "schema-disagreement");
  }

  @Test
  void hintsExpireUntilTheirNodeIsReached() {
    ring.status(100, 400, "n1", "peers.stopped", List.of("n9"));
    ring.peerStatus(100, 250, "n1", "n9", "hints.age", 9_000, "hints.window", 10_800);

    assertEndsWithItsFault(backendOfRing(520), "expiring-hints");
  }

  @Test
  void aFlappingNodeIsResolvedOnceItHasBeenSteady() {
    for (int at : List.of(50, 100, 150, 390)) {
      ring.peersOf("n1").forEach(observer -> ring.markDown(at, observer, "n1"));
    }
    LiveBackend backend = backendOfRing(720);

    assertOpen(backend.runUntil(200).restartAt(210, data).runUntil(680), "flapping-node");
    assertPhases(backend.runUntil(700), "flapping-node", Phase.RESOLVED);
  }

  @ParameterizedTest
  @ValueSource(ints = {-3_600, 180, 3_600})
  void aNewProcessTakesOverTheAgeOfOtherSpans(int age) {
    serve("web a", 0, 200);
    serve("web b", 100, 200);
    scene.span("backup", "copy", 150).add();

    Diagnosis diagnosis = scene.deliver(span -> seconds(span.endEpochNanos()) + age);

    assertThat(diagnosis.coverage(0).count(BlindSpot.Reason.OLD_SPANS)).isLessThan(10);
    assertThat(diagnosis.knows(diagnosis.nodeNames().firstKey(), "backup")).isTrue();
    assertThat(diagnosis.findings()).isEmpty();
  }

  @Test
  void aSlowPeerIsNotResolvedWhileItsRingGetsNoRequests() {
    for (String node : ring.peersOf("n2")) {
      ring.peerStatus(100, 250, node, "n2", "peer.wait", 0.3);
      ring.status(250, 400, node, "peers.wait", 0.0);
    }
    assertEndsWithItsFault(backendOfRing(520), "slow-replica");
  }

  @Test
  void aSlowPeerIsNotResolvedBecauseOneOfItsTwoWitnessesHasStopped() {
    ring.peerStatus(100, 400, "n1", "n2", "peer.wait", 0.3);
    ring.peerStatus(100, 250, "n3", "n2", "peer.wait", 0.3);
    ring.stop(250, "n3");
    assertEndsWithItsFault(backendOfRing(520), "slow-replica");
  }
}
