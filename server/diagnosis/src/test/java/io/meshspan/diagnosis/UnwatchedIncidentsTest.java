package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Open incidents that the operator stops watching, by the settings or by forgetting a node. */
@Tag("slow")
final class UnwatchedIncidentsTest {
  private static final int CHANGE = 300;
  private static final int END = 700;

  @TempDir Path data;

  /** How a backend gets new settings. */
  enum Way {
    RELOAD,
    RESTART,
    RELOAD_AND_RESTART,
    /** The standby has had them for long enough to close its own copies of the findings. */
    FAILOVER
  }

  private List<String> incidentsAfter(List<Span> spans, double at, Way way, String text) {
    DiagnosisSettings settings = Scene.settings(text);
    LiveBackend backend = new LiveBackend(spans).runUntil(at);
    return incidents(
        switch (way) {
          case RELOAD -> backend.reload(settings);
          case RESTART -> backend.restartAt(at + 1, data, settings);
          case RELOAD_AND_RESTART ->
              backend.reload(settings).runUntil(at + 5).restartAt(at + 6, data, settings);
          case FAILOVER -> backend.runUntil(at + 30).failOver(at, settings);
        });
  }

  /** The root and the state of each incident at the end. */
  private static List<String> incidents(LiveBackend backend) {
    return Incident.of(backend.runUntil(END).alerts()).stream()
        .map(each -> Scene.names(List.of(each.root())).get(0) + " " + each.state())
        .toList();
  }

  private static List<Span> shop(Consumer<Shop> faults) {
    Shop shop = new Shop();
    faults.accept(shop);
    shop.run(0, END, 4);
    return shop.scene.spans();
  }

  private static List<Span> failingPayments(Predicate<Shop.Visit> when) {
    return shop(shop -> shop.fail("payments", it -> it.failing("declined"), when));
  }

  private static List<Span> crashLoop() {
    Jvms jvms = new Jvms();
    for (int at = 110; at < END; at += 15) {
      jvms.failedStart("importer a", "new", at).add();
    }
    return jvms.scene.spans();
  }

  private static void failToStart(Jvms jvms, String node) {
    failToStart(jvms, node, "java.io.IOException");
  }

  private static void failToStart(Jvms jvms, String node, String exception) {
    jvms.run(node, 0, 100);
    jvms.fail(node, 100, exception, "Cannot start");
    for (int at = 110; at < 160; at += 15) {
      jvms.run(node, at, at + 3);
      jvms.fail(node, at + 3, exception, "Cannot start");
    }
  }

  private static List<Span> deadlockUntil(double end) {
    Jvms jvms = new Jvms();
    Jvms.ALL.forEach(node -> jvms.run(node, 0, node.equals("store-1") ? end : END));
    jvms.stall("store-1", "deadlock", 50, end);
    return jvms.scene.spans();
  }

  @ParameterizedTest
  @EnumSource
  void ignoringAFailingServiceClaimsNoRecovery(Way way) {
    List<Span> spans = failingPayments(Shop.between(150, END));

    assertThat(incidentsAfter(spans, CHANGE, way, "ignore-services: payments"))
        .startsWith("failing-requests payments NO_DATA")
        .noneMatch(each -> each.endsWith("RESOLVED"));
  }

  @Test
  void aSlowServiceAlertsAgainOnceItIsNoLongerIgnored() {
    LiveBackend backend =
        new LiveBackend(shop(shop -> shop.slow("payments", 1.5, Shop.between(150, END))))
            .runUntil(CHANGE)
            .reload(Scene.settings("ignore-services: payments"))
            .runUntil(CHANGE + 30);

    assertThat(incidents(backend.reload(DiagnosisSettings.DEFAULTS)))
        .containsExactly("slow-service payments OPEN");
  }

  @ParameterizedTest
  @EnumSource
  void ignoringACrashLoopClaimsNoRecovery(Way way) {
    for (String text : List.of("ignore-kinds: failed-start", "ignore-services: importer")) {
      assertThat(incidentsAfter(crashLoop(), 200, way, text))
          .singleElement()
          .asString()
          .matches("failed-start importer.* NO_DATA");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ignore-kinds: failed-start", "ignore-services: importer"})
  void anIgnoredCrashLoopClosesWithoutDataAndAlertsAgainLater(String settings) {
    LiveBackend backend =
        new LiveBackend(crashLoop()).runUntil(200).reload(Scene.settings(settings));

    assertThat(backend.runUntil(260).states())
        .singleElement()
        .asString()
        .endsWith("ended, no data");
    assertThat(backend.reload(DiagnosisSettings.DEFAULTS).runUntil(340).states())
        .last()
        .asString()
        .startsWith("failed-start")
        .endsWith("open");
  }

  @ParameterizedTest
  @EnumSource
  void ignoringTheOnlyWitnessOfAFaultClaimsNoRecovery(Way way) {
    List<Span> spans = shop(shop -> shop.slow("web>stock", 1.5, Shop.between(150, END)));

    assertThat(incidentsAfter(spans, CHANGE, way, "ignore-services: web"))
        .containsExactly("slow-calls stock,web NO_DATA");
  }

  @ParameterizedTest
  @EnumSource
  void aFaultThatAnotherServiceStillSeesGoesOnAlerting(Way way) {
    List<Span> spans = shop(shop -> shop.slow(Shop.DATABASE, 1, Shop.between(150, END)));

    assertThat(incidentsAfter(spans, CHANGE, way, "ignore-services: stock"))
        .containsExactly("slow-dependency PostgreSQL orders OPEN");
  }

  @ParameterizedTest
  @EnumSource
  void ignoringTheKindOfARecurringFaultClaimsNoRecovery(Way way) {
    List<Span> spans = failingPayments(Shop.between(150, 200).or(Shop.between(250, END)));

    assertThat(incidentsAfter(spans, 330, way, "ignore-kinds: failing-requests"))
        .containsExactly("failing-requests payments NO_DATA");
  }

  @ParameterizedTest
  @CsvSource({"web, 315", "web, 450", "mailer, 300"})
  void aFaultThatIsStillWatchedIsResolved(String ignored, int end) {
    List<Span> spans = failingPayments(Shop.between(150, end));

    assertThat(incidentsAfter(spans, CHANGE, Way.RELOAD, "ignore-services: " + ignored))
        .containsExactly("failing-requests payments RESOLVED");
  }

  @ParameterizedTest
  @EnumSource
  void ignoringAWatchedClusterClaimsNoRecovery(Way way) {
    Scene scene = new Scene();
    new SimulatedWatcher(scene, "w", 5).misses(0, 500, "k6", "missing", "offline");

    assertThat(incidentsAfter(scene.spans(), CHANGE, way, "ignore-services: server"))
        .containsExactly("fenced-broker k6 NO_DATA");
  }

  @ParameterizedTest
  @CsvSource({"kafka-overload, 295", "cassandra-full-disk, 20", "zookeeper-stale-epoch, 190"})
  void ignoringARecordedClusterClaimsNoRecovery(String name, int at) throws IOException {
    List<Span> spans = Recording.read(name, Scene.START);

    for (Way way : List.of(Way.RELOAD, Way.RESTART)) {
      assertThat(incidentsAfter(spans, at, way, "ignore-services: \"*\""))
          .as("%s", way)
          .isNotEmpty()
          .allMatch(each -> each.endsWith("NO_DATA"));
    }
  }

  @Test
  void forgettingANodeBeforeItIsMissedClaimsNoRecovery() {
    LiveBackend backend = new LiveBackend(deadlockUntil(100)).runUntil(101).forget("store-1");

    assertThat(incidents(backend.restartAt(106, data))).containsExactly("deadlock store-1 NO_DATA");
  }

  @ParameterizedTest
  @CsvSource({"1, 700, store-1", "3, 700, store-1 store-2 store-3", "1, 170, store"})
  void forgettingNodesThatFailedToStartRaisesNoNewAlert(int failed, int peersEnd, String names) {
    Jvms jvms = new Jvms();
    Jvms.ALL.subList(failed, 3).forEach(node -> jvms.run(node, 0, peersEnd));
    Jvms.ALL.subList(0, failed).forEach(node -> failToStart(jvms, node));
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(CHANGE);

    assertThat(backend.states()).anyMatch(each -> each.matches("failed-start .* open.*"));
    List.of(names.split(" ")).forEach(backend::forget);
    assertThat(incidents(backend)).isNotEmpty().allMatch(each -> each.endsWith("NO_DATA"));
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "2, 1", "8, 0"})
  void forgettingReplicasThatShareAFailedStartClaimsNoRecovery(int failed, int recovered) {
    Jvms jvms = Jvms.ofReplicas();
    jvms.run("store-0", 0, END);
    for (int i = 1; i <= failed; i++) {
      failToStart(jvms, "store-" + i);
      if (i <= recovered) {
        jvms.run("store-" + i, 170, END);
      }
    }
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(260);

    for (int i = recovered + 1; i <= failed; i++) {
      assertThat(backend.states()).contains("failed-start store open");
      backend = backend.forget("store " + i);
    }
    assertThat(backend.runUntil(END).states())
        .filteredOn(each -> each.startsWith("failed-start"))
        .containsExactly("failed-start store ended, no data");
  }

  @ParameterizedTest
  @CsvSource({"1, 'store ended, no data;store 3 open, no data'", "2, store open"})
  void aSharedFailedStartClosesUnlessOtherReplicasShareAnotherError(int others, String states) {
    Jvms jvms = Jvms.ofReplicas();
    jvms.run("store-0", 0, END);
    for (int i = 1; i <= 2 + others; i++) {
      failToStart(jvms, "store-" + i, i <= 2 ? "java.io.IOException" : "java.net.BindException");
    }
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(260);

    assertThat(backend.forget("store 1").forget("store 2").runUntil(CHANGE).states())
        .filteredOn(each -> each.startsWith("failed-start"))
        .map(each -> each.replace("failed-start ", ""))
        .containsExactly(states.split(";"));
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "false, 4", "true, 0"})
  void hintsThatDoNotConfirmASharedFailedStartLetItClose(boolean alertsOnHints, int starts) {
    Jvms jvms = Jvms.ofReplicas().ofUnknownProgram();
    jvms.run("store-0", 0, END);
    List.of("store-1", "store-2").forEach(node -> failToStart(jvms, node));
    for (int i = 0; i <= starts; i++) {
      String node = i < starts ? "store-3" : "store-4";
      jvms.run(node, 160 + 5 * i, 163 + 5 * i);
      jvms.fail(node, 163 + 5 * i, "java.net.BindException", "Cannot start");
    }
    String rules = alertsOnHints ? "rules: [{kind: failed-start, alert: true}]" : "";
    LiveBackend backend =
        new LiveBackend(jvms.scene.spans()).reload(Scene.settings(rules)).runUntil(200);

    assertThat(backend.states()).contains("failed-start store open");
    assertThat(backend.forget("store 1").forget("store 2").runUntil(CHANGE).states())
        .contains("failed-start store ended, no data");
  }

  @Test
  void aSharedHintStaysOpenIfOnlyOneOfItsReplicasIsForgotten() {
    Jvms jvms = Jvms.ofReplicas().ofUnknownProgram();
    for (String node : Jvms.ALL) {
      jvms.run(node, 100, 103);
      jvms.fail(node, 103, "Cannot start");
    }
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(106).forget("store 1");

    assertThat(backend.diagnosis().findings())
        .filteredOn(each -> each.report().kind().equals("failed-start"))
        .singleElement()
        .matches(each -> each.report().isHint() && each.isOpen());
  }

  @Test
  void forgettingReplicasAfterARestartClaimsNoRecovery() {
    Jvms jvms = Jvms.ofReplicas();
    jvms.run("store-0", 0, END);
    List.of("store-1", "store-2").forEach(node -> failToStart(jvms, node));
    jvms.run("store-1", 210, 213);
    jvms.fail("store-1", 213, "Cannot start");
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(200).restartAt(201, data);

    assertThat(backend.runUntil(CHANGE).states()).contains("failed-start store open");
    assertThat(backend.forget("store 1").forget("store 2").runUntil(END).states())
        .contains("failed-start store ended, no data");
  }

  @Test
  void aCrashLoopStaysOpenAcrossARestartIfOnlyItsLabelIsIgnored() {
    assertThat(incidentsAfter(crashLoop(), 200, Way.RESTART, "ignore-services: \"*a\""))
        .containsExactly("failed-start importer a OPEN");
  }

  @Test
  void ignoringAKindAlsoClosesItsSummary() {
    Jvms jvms = new Jvms();
    for (int i = 0; i < 700; i++) {
      jvms.run("store-" + i, 0, 60, "service.name", "service-" + i);
      jvms.stall("store-" + i, "deadlock", 10, 60);
    }
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(40);

    assertThat(backend.states()).contains("deadlock others open");
    assertThat(backend.reload(Scene.settings("ignore-kinds: deadlock")).runUntil(42).states())
        .contains("deadlock others ended, no data")
        .allMatch(each -> each.endsWith("ended, no data"));
  }

  @Test
  void aSummaryStaysOpenAcrossARestartIfAnIgnoredPatternMatchesItsName() {
    Jvms jvms = new Jvms();
    for (int i = 0; i < 700; i++) {
      for (int at = 4; at <= 12; at += 4) {
        jvms.failedStart("importer-" + i + " a", "launch-" + i, at).add();
      }
    }
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(15);

    assertThat(backend.states()).contains("failed-start others open");
    backend.restartAt(16, data, Scene.settings("ignore-services: \"o*\""));
    assertThat(backend.runUntil(20).states()).contains("failed-start others open");
  }

  @Test
  void aForgottenNodeThatStillReportsItsFaultAlertsAgain() {
    assertThat(incidents(new LiveBackend(deadlockUntil(END)).runUntil(101).forget("store-1")))
        .containsExactly("deadlock store-1 OPEN");
  }
}
