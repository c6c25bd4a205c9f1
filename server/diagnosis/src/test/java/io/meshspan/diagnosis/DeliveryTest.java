package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Scene.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Spans that arrive in batches, late, or not at all. */
final class DeliveryTest {
  private static final List<String> ALL = List.of("bern", "lima", "oslo", "riga");

  private final Scene scene = new Scene();

  private static boolean isOslos(Span span, double from, double to) {
    double end = seconds(span.endEpochNanos());
    return span.service().equals("oslo") && end > from && end < to;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 35, 60, 90})
  void sinceIsTheTimeOfTheSpansHoweverLongACollectorHoldsThem(int delay) {
    scene.gossip(ALL, 0, 100);
    scene.gossip(ALL.subList(0, 3), 100, 130);

    List<Finding> found = scene.deliver(span -> seconds(span.endEpochNanos()) + delay).findings();

    assertThat(names(found)).containsExactly("silent riga");
    assertThat(seconds(found.get(0).report().since())).isBetween(99.0, 101.0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSpoolThatFillsTheGapWithdrawsTheFinding(boolean isOldestFirst) {
    scene.gossip(ALL, 0, 130);
    List<Finding> changes = new ArrayList<>();

    Diagnosis diagnosis =
        scene.deliver(
            span -> {
              double end = seconds(span.endEpochNanos());
              double late = isOldestFirst ? 92 + (end - 60) / 5 : 110 - (end - 60) / 5;
              return isOslos(span, 60, isOldestFirst ? 100 : 90) ? late : end;
            },
            changes::add);

    assertThat(diagnosis.findings()).isEmpty();
    assertThat(changes.get(0).isOpen()).isTrue();
    assertThat(changes.get(changes.size() - 1).isWithdrawn()).isTrue();
  }

  @Test
  void aGapKeepsItsLengthIfSeveralBatchesFollowItBeforeAnEvaluation() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(ALL.subList(0, 3), 60, 70);
    Diagnosis diagnosis = scene.deliver(span -> seconds(span.endEpochNanos()));

    // The first ones were still in the exporter's queue.
    double arrival = 70.6;
    for (double time : new double[] {60.1, 60.2, 70.5}) {
      arrival += 0.1;
      diagnosis.observe(List.of(scene.span("riga", "work", time).add()), Scene.nanos(arrival));
    }
    var unused = List.of(diagnosis.evaluate(Scene.nanos(71)), diagnosis.evaluate(Scene.nanos(72)));

    assertThat(diagnosis.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly("riga sent no spans for 10 s.");
  }

  @Test
  void spansThatACollectorLosesAreOnlyALikelySilence() {
    scene.gossip(ALL, 0, 130);
    scene.spans().removeIf(span -> isOslos(span, 60, 90));

    assertThat(scene.findings())
        .extracting(each -> each.report().kind() + " " + each.report().confidence().text())
        .containsExactly("silent likely");
  }

  @Test
  void aClockThatIsMinutesAheadIsNamedWithoutCalls() {
    for (double time = 0; time < 60; time += 0.5) {
      for (String node : List.of("web a", "web b", "web c")) {
        scene.span(node, "GET", time + (node.equals("web c") ? 300 : 0)).add();
      }
    }

    Diagnosis diagnosis = scene.deliver(span -> seconds(span.endEpochNanos()) % 300);

    assertThat(diagnosis.findings())
        .extracting(each -> each.report().sentence())
        .singleElement()
        .asString()
        .matches("web c's clock is about [45] min ahead of the backend's.");
  }

  @Test
  void importedSpansAreCountedAndSayNothingAboutThePresent() {
    scene.gossip(ALL, 0, 300);
    scene.gossip(ALL.subList(0, 3), 300, 600);

    Diagnosis diagnosis = scene.deliver(span -> 3_600 + seconds(span.endEpochNanos()) / 10);

    assertThat(diagnosis.findings()).isEmpty();
    assertThat(diagnosis.coverage(0).count(BlindSpot.Reason.OLD_SPANS))
        .isEqualTo(scene.spans().size());
  }

  @Test
  void aMemberThatIsForgottenIsNoLongerMissed() {
    scene.gossip(ALL, 0, 60);
    scene.gossip(ALL.subList(0, 3), 60, 80);
    Diagnosis diagnosis = scene.deliver(span -> seconds(span.endEpochNanos()));

    assertThat(diagnosis.forget(MeshId.DEFAULT, "rome")).isFalse();
    assertThat(diagnosis.forget(MeshId.DEFAULT, "riga")).isTrue();

    assertThat(diagnosis.evaluate(Scene.nanos(81))).singleElement().matches(each -> !each.isOpen());
  }

  @Test
  void aFullQueueRefusesSpansAndSaysSo() {
    Diagnosis diagnosis = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
    SpanQueue queue = new SpanQueue();
    List<Span> batch =
        Collections.nCopies(SpanQueue.MAX_SPANS / 2, scene.span("web", "GET", 0).add());

    for (int i = 0; i < 3; i++) {
      queue.offer(batch, Scene.nanos(1));
    }
    queue.drainTo(diagnosis, Scene.nanos(1));

    assertThat(diagnosis.coverage(0).nodes()).isEqualTo(1);
    assertThat(diagnosis.coverage(0).count(BlindSpot.Reason.OVERLOAD)).isEqualTo(batch.size());
  }
}
