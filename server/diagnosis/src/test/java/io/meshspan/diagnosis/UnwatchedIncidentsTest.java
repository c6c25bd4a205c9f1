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
  @ValueSource(strings = {"ignore-kinds: failed-start", "ignore-services: importer"})
  void anIgnoredCrashLoopClosesWithoutDataAndAlertsAgainLater(String settings) {
    Jvms jvms = new Jvms();
    for (int at = 110; at < END; at += 15) {
      jvms.failedStart("importer", "new", at).add();
    }
    LiveBackend backend =
        new LiveBackend(jvms.scene.spans()).runUntil(200).reload(Scene.settings(settings));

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

  @Test
  void aForgottenNodeThatStillReportsItsFaultAlertsAgain() {
    assertThat(incidents(new LiveBackend(deadlockUntil(END)).runUntil(101).forget("store-1")))
        .containsExactly("deadlock store-1 OPEN");
  }
}
