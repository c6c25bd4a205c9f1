package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.store.model.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The invariant {@code never_stale}. */
final class StaleReadsTest {
  private final Scene scene = new Scene();

  private void start(String client, String host) {
    scene.describe(client, "service.name", "app", "mesh.node.id", client, "host.name", host);
  }

  private Scene.Draft call(String client, double at, String type, Object version) {
    return scene
        .span(client, "history.operation", at)
        .with("history.key", "x")
        .with("history.type", type)
        .with("history.server.id", "n1")
        .with("history.outcome", "ok")
        .with("history.version", version);
  }

  private List<Finding> findings() {
    return scene.findings().stream().filter(it -> it.report().kind().equals("stale-read")).toList();
  }

  private List<String> sentences() {
    return findings().stream().map(it -> it.report().sentence()).toList();
  }

  @Test
  void theFirstAndTheLatestReadThatMissAWriteAreReported() {
    start("c1", "a");
    call("c1", 0, "write", 5).add();
    call("c1", 0.3125, "read", 4).add();
    call("c1", 5, "read", 4).add();
    call("c1", 9, "read", 3).add();

    assertThat(sentences())
        .containsExactly(
            "c1's read of x got version 4 from n1, 310 ms after c1's write had returned version 5."
                + " Most recently, c1's read of x got version 3 from n1, 9.0 s after c1's write had returned version 5.");
  }

  @Test
  void aClockThatStepsForwardDuringAWriteInventsNothing() {
    start("c1", "a");
    for (int at = 0; at < 10; at++) {
      call("c1", at - 0.003, "write", at).add();
    }
    call("c1", 9.96, "write", 10).lasting(0.03).add();
    Span stepped = call("c1", 10.48, "read", 9).add();

    assertThat(
            scene
                .deliver(it -> Scene.seconds(it.endEpochNanos()) - (it.equals(stepped) ? 0.5 : 0))
                .findings())
        .isEmpty();
  }

  @Test
  void twoWritesWithOneVersionShowThatTheFirstIsLost() {
    start("c1", "a");
    start("c2", "a");
    call("c1", 0, "write", 5).add();
    call("c2", 3.002, "write", 5).add();

    assertThat(sentences())
        .containsExactly(
            "c2's write of x got version 5 from n1, 3.0 s after c1's write had returned version 5.");
  }

  @Test
  void versionsThatADoubleCannotTellApartDiffer() {
    start("c1", "a");
    call("c1", 0, "write", "1800000000000000001").add();
    call("c1", 1, "write", "1800000000000000002").add();

    assertThat(findings()).isEmpty();
  }

  @Test
  void clientsOnTwoHostsAreComparedOnlyIfTheirClocksCannotExplainIt() {
    start("c1", "a");
    start("c2", "b");
    call("c1", 0, "write", 4).add();
    call("c1", 10, "write", 5).add();
    call("c2", 17, "read", 4).add();
    call("c1", 20, "read", 5).add();
    assertThat(findings()).isEmpty(); // the clock of c2 may be 10 s ahead

    call("c2", 0.5, "read", 4).add();

    assertThat(sentences()).singleElement().asString().startsWith("c2's read of x got version 4");
  }

  @Test
  void aStoreThatIsSetUpAgainWithNewClientsHasLostNothing() {
    for (int run = 0; run < 2; run++) {
      scene.describe("c1", "mesh.node.id", "c1", "host.name", "a", "process.pid", "" + run);
      for (int version = 1; version < 9; version++) {
        call("c1", 20 * run + version, "write", version).add();
      }
    }

    assertThat(findings()).isEmpty();
  }

  @Test
  void itIsResolvedOnlyOnceTheClientSeesTheVersionThatItMissed() {
    start("c1", "a");
    call("c1", 0, "write", 5).add();
    call("c1", 1, "read", 4).add();
    for (int at = 2; at < 200; at++) {
      scene.span("c1", "tick", at).add();
    }
    assertThat(findings().get(0).state().phase()).isNotEqualTo(FindingState.Phase.RESOLVED);

    for (int at = 200; at < 400; at++) {
      call("c1", at, "read", 5).add();
    }

    assertThat(findings().get(0).state().phase()).isEqualTo(FindingState.Phase.RESOLVED);
  }

  @Test
  void aRuleOfTheSettingsChecksOnesOwnSpans() {
    start("c1", "a");
    scene.span("c1", "kv put", 0).with("kv.key", "x").with("kv.revision", 8).add();
    scene.span("c1", "kv get", 2).with("kv.key", "y").with("kv.revision", 3).add();
    scene.span("c1", "kv get", 3).with("kv.key", "x").with("kv.revision", 7).add();
    String settings =
        """
        rules:
          - kind: old-revision
            sentence: "{node} saw {kv.revision} of {kv.key} after {earlier} saw {peak}."
            evidence: [{span: "kv *", never_stale: kv.revision, per: kv.key}]
        """;

    assertThat(scene.findings(Scene.settings(settings)))
        .extracting(it -> it.report().sentence())
        .containsExactly("c1 saw 7 of x after c1's call saw 8.");
    assertThatThrownBy(() -> Scene.settings(settings.replace("per:", "durable: true, per:")))
        .hasMessageContaining("durable does not apply to never_stale");
  }
}
