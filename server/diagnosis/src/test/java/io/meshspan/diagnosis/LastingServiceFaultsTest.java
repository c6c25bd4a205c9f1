package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingState.Phase;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An alert about requests ends with its fault, and not before. */
@Tag("slow")
final class LastingServiceFaultsTest {
  private final Shop shop = new Shop();
  private final Scene scene = shop.scene;

  @TempDir Path data;

  private void inject(String kind, double factor, Predicate<Shop.Visit> when) {
    switch (kind) {
      case "slow-service" -> shop.slow("stock", 0.4 * factor, when);
      case "slow-calls" -> shop.slow("web>payments", 0.6 * factor, when);
      case "slow-dependency" -> shop.slow(Shop.DATABASE, 0.4 * factor, when);
      case "queue-delay" -> shop.slow(Shop.QUEUE, 3 * factor, when);
      case "failing-requests" -> shop.fail("stock", draft -> draft.failing("no stock"), when);
      case "failing-dependency" ->
          shop.fail(Shop.MAPS, it -> it.failing("").with("http.response.status_code", 503), when);
      default -> shop.stop("payments", when);
    }
  }

  static List<Phase> phases(LiveBackend backend, String kind) {
    return backend.alerts().stream()
        .filter(each -> each.report().kind().equals(kind))
        .map(each -> each.state().phase())
        .toList();
  }

  private static void acceptRoot(LiveBackend backend) {
    Finding root = Incident.of(backend.alerts()).get(0).root();
    backend.diagnosis().accept(root.report().findingKey(), "anna");
  }

  private Scene.Draft request(String node, String route, double at) {
    return scene.span(node, route, at).as(SpanKind.SERVER).lasting(0.02);
  }

  @ParameterizedTest
  @CsvSource({
    "slow-service, true",
    "slow-service, false",
    "slow-calls, false",
    "slow-dependency, false",
    "queue-delay, false",
    "failing-requests, false",
    "failing-dependency, false",
    "unanswered-calls, true"
  })
  void anAlertOutlastsARestartOfTheBackendAndEndsWithItsFault(String kind, boolean hasBaselines) {
    inject(kind, 1, Shop.between(120, 500));
    shop.run(0, 630, 2);
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(220);
    long alerts = backend.alerts().size();
    if (!hasBaselines) {
      backend.loseBaselines();
    }

    backend.restartAt(240, data).runUntil(500);
    assertThat(phases(backend, kind)).containsExactly(Phase.FIRING);
    assertThat(backend.alerts()).hasSize((int) alerts).allMatch(Finding::isOpen);

    assertThat(backend.runUntil(620).alerts()).allMatch(it -> it.state().phase() == Phase.RESOLVED);
  }

  @ParameterizedTest
  @CsvSource({"2.0, 1", "0.09, 0.7"})
  void aSlowdownNeverBecomesTheBaseline(double seconds, double share) {
    for (double at = 0; at < 5_000; at += 1) {
      double usual = 0.015 + 0.01 * scene.random.nextDouble();
      boolean isSlow = scene.random.nextDouble() < share;
      request("web", "GET /a", at).lasting(at < 300 ? usual : isSlow ? seconds : 0.07).add();
    }

    assertThat(new LiveBackend(scene.spans()).runUntil(5_000).states())
        .containsExactly("slow-service web open");
  }

  @Test
  void failuresNeverBecomeTheBaseline() {
    for (double at = 0; at < 90_000; at += 10) {
      Scene.Draft request = request("web", "GET /a", at);
      (at > 600 ? request.failing("broken") : request).add();
    }

    assertThat(new LiveBackend(scene.spans()).runUntil(90_000).states())
        .containsExactly("failing-requests web open");
  }

  @Test
  void aDeploymentThatIsAsSlowIsNoRecovery() {
    for (int i = 0; i < 2_000; i++) {
      if (i == 1_000) {
        scene.describe("web w2", "service.version", "2");
      }
      request(i < 1_000 ? "web w1" : "web w2", "GET /a", i / 4.0)
          .lasting(i > 600 && i % 2 == 0 ? 1 : 0.02)
          .add();
    }

    assertThat(phases(new LiveBackend(scene.spans()).runUntil(500), "slow-service"))
        .containsExactly(Phase.FIRING);
  }

  @Test
  void aRouteThatIsNoLongerCalledClosesWithoutData() {
    for (double at = 0; at < 1_200; at += 0.5) {
      request("web", "GET /b", at).add();
      if (at < 250) {
        Scene.Draft request = request("web", "GET /a", at);
        (at > 150 ? request.failing("broken") : request).add();
      }
    }

    assertThat(phases(new LiveBackend(scene.spans()).runUntil(1_200), "failing-requests"))
        .containsExactly(Phase.CLOSED_WITHOUT_DATA);
  }

  @Test
  void aGapInTheDataIsNoRecoveryEvenIfHealthChecksReturnFirst() {
    for (double at = 0; at < 3_200; at += at == 250 ? 2_750 : 0.5) {
      request("web", "GET /health", at).add();
      if (at <= 250 || at > 3_015) {
        Scene.Draft request = request("web", "GET /a", at);
        (at > 150 ? request.failing("broken") : request).add();
      }
    }
    LiveBackend backend = new LiveBackend(scene.spans());

    assertThat(phases(backend.runUntil(2_900), "failing-requests"))
        .containsExactly(Phase.UNVERIFIED);
    assertThat(phases(backend.runUntil(3_200), "failing-requests")).containsExactly(Phase.FIRING);
  }

  @Test
  void replacingTheOnlyFailingReplicaIsARecovery() {
    for (int i = 0; i < 4_000; i++) {
      boolean isBad = i % 10 == 0 && i > 1_500 && i < 2_500;
      String node = "web w" + (i % 10 == 0 && i >= 2_500 ? 10 : i % 10);
      Scene.Draft request = request(node, "GET /a", i / 10.0);
      (isBad ? request.failing("broken") : request).add();
    }

    assertThat(phases(new LiveBackend(scene.spans()).runUntil(370), "failing-requests"))
        .containsExactly(Phase.RESOLVED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "slow-service",
        "slow-calls",
        "slow-dependency",
        "queue-delay",
        "failing-requests",
        "failing-dependency",
        "unanswered-calls"
      })
  void anAcceptedLevelStaysNormalAcrossRestartsAndAWorseOneAlerts(String kind) {
    boolean isSlowdown = kind.startsWith("slow") || kind.equals("queue-delay");
    inject(kind, 1, visit -> visit.at() > 120);
    inject(kind, 6, visit -> visit.at() > 700);
    shop.run(0, 500, 2);
    List.of("stock s0", "stock s1").forEach(it -> scene.describe(it, "process.pid", "2"));
    shop.run(500, 780, 2);
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(220);

    acceptRoot(backend);
    backend.runUntil(400).restartAt(405, data).runUntil(700);

    assertThat(backend.alerts())
        .filteredOn(each -> !each.report().findingKey().isAbsence())
        .filteredOn(each -> !each.report().findingKey().isLackOfData())
        .allMatch(each -> each.state().phase() == Phase.ACCEPTED);
    assertThat(phases(backend.runUntil(780), kind)).hasSize(isSlowdown ? 2 : 1);
  }

  @Test
  void moreFailuresThanWereAcceptedAlertAgain() {
    inject("failing-requests", 1, it -> it.at() > 120 && scene.random.nextDouble() < 0.35);
    inject("failing-requests", 1, it -> it.at() > 700);
    shop.run(0, 760, 2);
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(260);

    acceptRoot(backend);

    assertThat(phases(backend.runUntil(700), "failing-requests")).containsExactly(Phase.ACCEPTED);
    assertThat(phases(backend.runUntil(760), "failing-requests")).endsWith(Phase.FIRING);
  }

  @ParameterizedTest
  @CsvSource({
    "55, ''",
    "60, ''",
    "75, ''",
    "180, ''",
    "3600, ''",
    "-3600, ''",
    "75, stock",
    "3600, stock",
    "-3600, web"
  })
  void spansOfAConstantAgeDelayNoAlert(int age, String service) {
    inject("failing-requests", 1, Shop.between(150, 200));
    shop.run(0, 260, 6);
    Predicate<Span> isOld =
        it -> it.resource().text("service.name").orElseThrow().contains(service);
    List<Span> spans =
        scene.spans().stream().map(it -> isOld.test(it) ? shifted(it, -age) : it).toList();
    LiveBackend backend =
        new LiveBackend(new Arrivals(spans, it -> Arrivals.endOf(it) + (isOld.test(it) ? age : 0)));

    assertThat(backend.runUntil(170).states()).contains("failing-requests stock open");
    assertThat(backend.runUntil(260).states())
        .filteredOn(each -> !each.startsWith("clock-skew"))
        .containsExactly("failing-requests stock ended", "affected-service web ended");
    List<Finding> ended =
        backend.alerts().stream().filter(it -> !it.report().kind().equals("clock-skew")).toList();
    assertThat(Incident.of(ended)).hasSize(1);
    assertThat(Scene.seconds(ended.get(0).report().since()) + (service.equals("web") ? 0 : age))
        .isBetween(148.0, 153.0);
  }

  private static Span shifted(Span span, int seconds) {
    long by = Scene.nanos(seconds) - Scene.START;
    return Span.builder(span.traceId(), span.spanId(), span.name())
        .parent(span.parent())
        .kind(span.kind())
        .status(span.status())
        .times(span.startEpochNanos() + by, span.endEpochNanos() + by)
        .attributes(span.attributes())
        .resource(span.resource())
        .build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /a", "GET /b"})
  void aSlowdownRightAfterAnAcceptanceAlerts(String route) {
    for (double at = 0; at < 400; at += 0.25) {
      for (String each : List.of("GET /a", "GET /b")) {
        double accepted = each.equals("GET /a") && at > 150 ? 0.2 : 0.02;
        request("web", each, at)
            .lasting(accepted * (each.equals(route) && at > 255 ? 10 : 1))
            .add();
      }
    }
    LiveBackend backend = new LiveBackend(scene.spans()).runUntil(250);

    acceptRoot(backend);

    assertThat(phases(backend.runUntil(300), "slow-service"))
        .containsExactly(Phase.ACCEPTED, Phase.FIRING);
  }

  @Test
  void aSlowRouteThatIsCalledInBurstsIsOneFinding() {
    for (double at = 0; at < 1_200; at += 0.5) {
      request("web", "GET /b", at).add();
      if (at % 120 < 30) {
        request("web", "GET /a", at).lasting(at > 300 ? 2 : 0.02).add();
      }
    }

    assertThat(phases(new LiveBackend(scene.spans()).runUntil(1_200), "slow-service")).hasSize(1);
  }

  @Test
  void aFailingReplicaThatOnlyGetsNoRequestsHasNotRecovered() {
    for (double at = 0; at < 800; at += 0.5) {
      request("web a", "GET /a", at).add();
      request("web b", "GET /a", at).add();
      scene.span("web c", "runtime.status", at).with("runtime.status.period", 5).add();
      if (at < 400 || at > 700) {
        Scene.Draft request = request("web c", "GET /a", at);
        (at > 200 ? request.failing("broken") : request).add();
      }
    }

    assertThat(phases(new LiveBackend(scene.spans()).runUntil(800), "failing-requests"))
        .containsExactly(Phase.FIRING);
  }
}
