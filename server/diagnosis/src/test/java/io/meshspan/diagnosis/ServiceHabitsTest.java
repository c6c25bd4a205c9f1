package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs, batches and deployments fire no alert, and the faults that resemble them do. */
@Tag("slow")
final class ServiceHabitsTest {
  private final Scene scene = new Scene();

  private List<String> alerts() {
    return Shop.causes(scene.findings()).stream()
        .map(Finding::report)
        .filter(each -> each.confidence() != Confidence.POSSIBLE && !each.findingKey().isAbsence())
        .map(FindingReport::kind)
        .toList();
  }

  private void serve(String replica, double at, double seconds) {
    scene.span(replica, "GET /orders", at).as(SpanKind.SERVER).lasting(seconds).add();
  }

  private void consume(double sentAt, double at) {
    scene
        .span("import", "process rows", at)
        .as(SpanKind.CONSUMER)
        .below(scene.span("export", "send rows", sentAt).as(SpanKind.PRODUCER).add())
        .add();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobInAQuietNightAlertsOnlyIfItDelaysTheUsualRequests(boolean delaysOthers) {
    for (int at = 0; at < 1_200; at += 15) {
      serve("web r" + at % 2, at + 0.5, delaysOthers && at >= 800 ? 0.8 : 0.01);
    }
    for (int at = 800; at < 1_200; at++) {
      serve("web r0", at, 0.8);
    }

    assertThat(alerts()).isEqualTo(delaysOthers ? List.of("slow-service") : List.of());
  }

  @Test
  void aSlowExportInAQuietNightIsNoQueueDelay() {
    for (int at = 0; at < 600; at += 20) {
      consume(at, at + 0.05);
    }
    for (int i = 0; i < 200; i++) {
      consume(600 + i / 4.0, 600.05 + i);
    }

    assertThat(alerts()).isEmpty();
  }

  @Test
  void aConsumerThatStoodStillInAQuietNightIsAQueueDelay() {
    for (int at = 0; at < 1_200; at += 20) {
      consume(at, at < 600 ? at + 0.05 : 1_170 + at / 20.0);
    }

    assertThat(alerts()).containsExactly("queue-delay");
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 1, 4})
  void aConsumerThatOnlyGetsTheSameMessageAgainIsAQueueDelay(double retryAfter) {
    for (int at = 0; at < 200; at++) {
      consume(at, at + 0.05);
    }
    Span stuck = scene.span("export", "send rows", 200).as(SpanKind.PRODUCER).add();
    for (double at = 200.05; at < 290; at += retryAfter) {
      scene.span("import", "process rows", at).as(SpanKind.CONSUMER).below(stuck).add();
    }

    assertThat(alerts()).containsExactly("queue-delay");
    assertThat(scene.findings().get(0).report().sentence()).endsWith("delivered again and again.");
  }

  @Test
  void aConsumerThatRunsEveryFiveMinutesIsNoQueueDelay() {
    for (int at = 290; at < 1_500; at++) {
      consume(at, at - at % 300 + 300 + at % 300 / 10.0);
    }

    assertThat(alerts()).isEmpty();
  }

  /** A slow consumer gets larger batches too, but no more messages. */
  @ParameterizedTest
  @CsvSource({"500, false", "25, true"})
  void longerBatchesAlertUnlessTheyHaveMoreWork(int size, boolean isFault) {
    for (double at = 0; at < 200; at += at < 140 ? 0.2 : 1) {
      scene
          .span("import", "process rows", at)
          .as(SpanKind.CONSUMER)
          .with("messaging.batch.message_count", at < 140 ? 5 : size)
          .lasting(at < 140 ? 0.02 : 0.95)
          .add();
    }

    assertThat(alerts()).isEqualTo(isFault ? List.of("slow-service") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"165, false", "220, true"})
  void aReplicaThatKeepsItsNameMayWarmUpForAMinute(int slowUntil, boolean isFault) {
    for (double at = 0; at < 220; at += 0.5) {
      if (at == 0 || at == 120) {
        scene.describe("web c", "service.version", "v" + at, "process.pid", "1" + (int) at);
      }
      serve("web a", at, 0.01);
      serve("web b", at, 0.01);
      serve("web c", at, at >= 120 && at < slowUntil ? 0.3 : 0.01);
    }

    assertThat(alerts()).isEqualTo(isFault ? List.of("slow-replica") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"12, POSSIBLE", "18, LIKELY"})
  void aShortRunOfSteadyErrorsIsOnlyAHint(int run, Confidence confidence) {
    for (int i = 0; i < 740; i++) {
      Scene.Draft request = scene.span("web", "POST /cards", i).as(SpanKind.SERVER);
      ((i < 700 ? i % 10 % 3 == 1 : i < 700 + run) ? request.failing("declined") : request).add();
    }

    assertThat(scene.findings())
        .extracting(each -> each.report().confidence())
        .containsExactly(confidence);
  }

  @Test
  void aReplicaOnASlowerMachineIsNoFault() {
    for (int at = 0; at < 300; at++) {
      serve("web a", at, 0.05);
      serve("web b", at, 0.05);
      serve("web c", at, 0.3);
    }

    assertThat(alerts()).isEmpty();
  }

  @Test
  void manyCallsThatHaveBecomeUsualDoNotTakeTheBlameForASlowDatabase() {
    for (double at = 0; at < 360; at += 0.5) {
      int calls = at == 0 ? 1 : 25;
      double each = at < 300 ? 0.002 : 0.03;
      Span request =
          scene
              .span("web", "GET /orders", at)
              .as(SpanKind.SERVER)
              .lasting(0.005 + calls * each)
              .add();
      for (int i = 0; i < calls; i++) {
        scene
            .span("web", "SELECT items", at + 0.002 + i * each)
            .as(SpanKind.CLIENT)
            .with("db.system", "postgresql")
            .with("db.namespace", "shop")
            .below(request)
            .lasting(each)
            .add();
      }
    }

    assertThat(Scene.names(scene.findings()))
        .containsExactly("slow-dependency PostgreSQL shop", "affected-service web");
  }
}
