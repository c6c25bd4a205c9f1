package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HangingRequestsTest {
  private static final String OPEN = "hanging-requests store open";

  private final Jvms jvms = Jvms.ofReplicas();
  private final Scene unsent = new Scene();

  private String name = "POST /mail";

  @TempDir Path data;

  private void serves(String node, int from, int to) {
    for (int at = from; at < to; at++) {
      jvms.scene
          .span(node, name, at)
          .as(SpanKind.SERVER)
          .with("url.path", "/mail")
          .lasting(0.02)
          .add();
    }
  }

  /** Five requests hang, and are reported whenever their age has doubled. */
  private void hangs(String node, int from, int to) {
    for (int at = from; at < from + 5; at++) {
      Span request = unsent.span(node, name, at).add();
      for (int age = 10; at + age < to; age *= 2) {
        jvms.scene
            .span(node, "runtime.open_span", at + age)
            .lasting(0)
            .below(request)
            .with("runtime.span.name", name)
            .with("runtime.span.age", age)
            .activity("socket", at, age, "", "shop.Mailer.send")
            .add();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "POST /*"})
  void aRequestWithoutARouteIsComparedWithTheRoutesOfItsMethod(String spanName) {
    name = spanName;
    jvms.run("store-1", 0, 200);
    serves("store-1", 2, 100);
    hangs("store-1", 100, 200);

    assertThat(new LiveBackend(jvms.scene.spans()).runUntil(150).states()).containsExactly(OPEN);
  }

  @Test
  void aRestartIsARecoveryOnlyOnceTheSuccessorServesTheRoute() {
    jvms.run("store-1", 0, 200);
    serves("store-1", 2, 100);
    hangs("store-1", 100, 200);
    jvms.stop("store-1", 200);
    jvms.run("store-2", 205, 600);
    serves("store-2", 400, 600);
    LiveBackend backend = new LiveBackend(jvms.scene.spans());

    assertThat(backend.runUntil(400).states()).containsExactly(OPEN + ", no data");
    assertThat(backend.runUntil(520).states()).containsExactly("hanging-requests store ended");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRestartedBackendWaitsForTheNextReport(boolean hasBaselines) {
    jvms.run("store-1", 0, 900);
    serves("store-1", 2, 100);
    hangs("store-1", 100, 900);
    LiveBackend backend = new LiveBackend(jvms.scene.spans()).runUntil(430);

    (hasBaselines ? backend : backend.loseBaselines()).restartAt(440, data);

    assertThat(backend.runUntil(730).states()).containsExactly(OPEN + ", no data");
    assertThat(backend.runUntil(900).states()).singleElement().asString().startsWith(OPEN);
  }

  @ParameterizedTest
  @ValueSource(ints = {900, 3_600, -3_600})
  void aBackendWhoseClockIsOffAlertsOnTime(int ahead) {
    jvms.run("store-1", 0, 200);
    serves("store-1", 2, 100);
    hangs("store-1", 100, 200);
    Arrivals arrivals = new Arrivals(jvms.scene.spans(), span -> Arrivals.endOf(span) + ahead);

    assertThat(Scene.names(arrivals.run(Arrivals.newDiagnosis(), ahead, ahead + 130).findings()))
        .contains("hanging-requests store");
  }
}
