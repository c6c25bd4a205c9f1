package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Servers.sentences;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Findings from what a node says of its own pauses. */
final class PausesTest {
  private final Servers servers = new Servers("zab");

  private Scene.Draft pause(String node, double at, double seconds) {
    servers.silent((int) at, (int) (at + seconds), node);
    return servers.scene.span(node, "mesh.node_pause", at).lasting(seconds);
  }

  @Test
  void aNodeThatWasMissedSaysWhyWhenItIsBack() {
    pause("k2", 60, 12)
        .with("mesh.pause.gc_time", 11.9)
        .with("jvm.gc.name", "G1 Old Generation")
        .with("jvm.gc.cause", "G1 Compaction Pause")
        .add();
    List<Finding> findings = servers.run(100).findings();
    assertThat(names(findings)).containsExactly("pause k2");
    assertThat(sentences(findings))
        .containsExactly(
            "k2 paused for 12 s: 11 s of GC pause (G1 Old Generation, G1 Compaction Pause).");
    assertThat(findings.get(0).report().confidence()).isEqualTo(Confidence.CERTAIN);
    assertThat(findings.get(0).isOpen()).isFalse();
  }

  @Test
  void aFreezeJustAfterAStartIsFound() {
    pause("k2", 3, 8).with("mesh.pause.gc_time", 0).add();
    assertThat(sentences(servers.run(60).findings()))
        .singleElement()
        .asString()
        .startsWith("k2 paused for 8.0 s (not GC)");
  }

  @Test
  void manyShortPausesAreOneFinding() {
    for (int at = 60; at < 100; at++) {
      servers
          .scene
          .span("k2", "mesh.node_pause", at)
          .lasting(0.9)
          .with("mesh.pause.time", 0.6)
          .with("mesh.pause.throttled_time", 0.6)
          .add();
    }
    assertThat(sentences(servers.run(140).findings()))
        .singleElement()
        .asString()
        .matches("k2 keeps pausing, for 12 s out of 20 s: 12 s of CPU throttling.");
  }

  @Test
  void aWaitForACpuIsACauseUnlessItIsTheThrottling() {
    pause("k1", 60, 8).with("mesh.pause.cpu_wait_time", 7.0).add();
    pause("k2", 160, 8)
        .with("mesh.pause.cpu_wait_time", 7.0)
        .with("mesh.pause.throttled_time", 7.0)
        .add();
    assertThat(sentences(servers.run(200).findings()))
        .satisfiesExactlyInAnyOrder(
            first -> assertThat(first).contains("k1", "7.0 s of waiting for a CPU"),
            second -> assertThat(second).contains("k2", "throttling").doesNotContain("waiting"));
  }

  @Test
  void aShortPauseIsShownWithTheFindingThatFollows() {
    pause("k1", 80, 1.5).with("mesh.pause.gc_time", 1.5).add();
    Servers.ALL.forEach(node -> servers.leaderless(82, 100, node));
    List<Finding> findings = servers.run(120).findings();
    assertThat(names(findings)).containsExactly("no-leader mesh");
    assertThat(findings.get(0).changes())
        .map(Change::sentence)
        .containsExactly("k1 paused for 1.5 s: 1.5 s of GC pause.");
  }

  @Test
  void aReplicaThatReportsAPauseMayStillLeave() {
    Scene scene = new Scene();
    for (int second = 0; second < 100; second++) {
      for (String node :
          second < 60 ? List.of("shop a", "shop b", "shop c") : List.of("shop a", "shop b")) {
        scene.span(node, "GET /", second).as(SpanKind.SERVER).add();
      }
    }
    List<Finding> without = scene.findings();
    scene.span("shop c", "mesh.node_pause", 30).lasting(0.6).add();
    assertThat(scene.findings())
        .map(Finding::foundAt)
        .isEqualTo(without.stream().map(Finding::foundAt).toList());
  }

  @Test
  void longPollsDoNotHideAFreeze() {
    Scene scene = new Scene();
    for (double at = 0; at < 400; at += 0.25) {
      double wait = at >= 300 && at < 330 ? 330 - at : 0.001;
      Span request = scene.span("web", "GET /", at).as(SpanKind.SERVER).lasting(wait + 0.02).add();
      Span call =
          scene
              .span("web", "GET", at)
              .as(SpanKind.CLIENT)
              .below(request)
              .lasting(wait + 0.015)
              .add();
      scene.span("stock", "GET /stock", at + wait).as(SpanKind.SERVER).below(call).add();
    }
    for (int poller = 0; poller < 3; poller++) {
      for (int at = 5 + poller; at < 390; ) {
        int end = at >= 290 && at < 330 ? 330 : at + 10;
        scene.span("stock", "GET", at).as(SpanKind.CLIENT).lasting(end - at).add();
        at = end;
      }
    }

    assertThat(Scene.names(new LiveBackend(scene.spans()).runUntil(390).alerts()))
        .containsExactly("pause stock");
  }
}
