package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.FindingState.Phase;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chance runs of good requests do not end an alert. */
@Tag("slow")
final class SteadyErrorsTest {
  private static final int SEEDS = Integer.getInteger("test.seeds", 5);

  /** A low share may be found late or never, or as bursts, whose end takes longer to show. */
  @ParameterizedTest
  @CsvSource({"0.3, 1, 120", "0.2, 1, 150", "0.15, 2, 330", "0.1, 5, 330", "0.3, 0.2, 600"})
  void aSteadyShareOfErrorsIsOneFinding(double share, double rate, int endsWithin) {
    List<String> wrong = new ArrayList<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      LiveBackend backend = new LiveBackend(badDeployment(seed, share, rate)).runUntil(1_500);
      List<Phase> during = LastingServiceFaultsTest.phases(backend, "failing-requests");
      List<Phase> after =
          LastingServiceFaultsTest.phases(backend.runUntil(1_500 + endsWithin), "failing-requests");
      if (during.size() > 1
          || during.contains(Phase.RESOLVED)
          || (during.isEmpty() && share * rate >= 0.3 && share >= 0.3)
          || !after.stream().allMatch(Phase.RESOLVED::equals)) {
        wrong.add(seed + ": " + during + ", then " + after);
      }
      backend.alerts().stream()
          .filter(each -> each.report().kind().equals("failing-requests"))
          .filter(each -> each.report().since() < Scene.nanos(660))
          .forEach(each -> assertThat(each.culprits().toString() + each.changes()).contains("2.0"));
    }
    assertThat(wrong).isEmpty();
  }

  /** Three replicas serve three routes. Version 2.0 fails from second 600 to 1,500. */
  private static List<Span> badDeployment(int seed, double share, double rate) {
    Scene scene = new Scene();
    scene.random.setSeed(seed);
    for (int i = 0; i < 6; i++) {
      scene.describe("web w" + i, "service.version", i < 3 ? "1.0" : "2.0");
    }
    for (double at = 0; at < 2_100; at -= Math.log(1 - scene.random.nextDouble()) / rate) {
      String node = "web w" + (scene.random.nextInt(3) + (at < 600 ? 0 : 3));
      Scene.Draft request =
          scene.span(node, "GET /" + "abc".charAt(scene.random.nextInt(3)), at).as(SpanKind.SERVER);
      boolean fails = scene.random.nextDouble() < (at > 600 && at < 1_500 ? share : 0.002);
      (fails ? request.failing("broken") : request).add();
    }
    return scene.spans();
  }
}
