package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends the alerts of declared kinds, models, ledgers and controllers. */
final class DeclaredRecoveryTest {
  private static final String RULE =
      """
      rules:
        - kind: full
          sentence: "{subject} is full."
          about: queue
          evidence: [{span: poll, attribute: size, above: 10}]
          gap: 20s
      """;

  private final Scene scene = new Scene();

  @TempDir Path data;

  private static void every(int seconds, int from, int to, IntConsumer action) {
    for (int at = from; at < to; at += seconds) {
      action.accept(at);
    }
  }

  private void heartbeats(String node, int to) {
    every(
        10,
        0,
        to,
        at -> scene.span(node, "runtime.status", at).with("runtime.status.period", 10).add());
  }

  private void poll(String queue, int size, int from, int to) {
    every(
        5,
        from,
        to,
        at -> scene.span("shop", "poll", at).with("queue", queue).with("size", size).add());
  }

  private LiveBackend backend() {
    return new LiveBackend(scene.spans());
  }

  @Test
  void onlyAHealthySpanOfTheSameSubjectResolvesAlsoAfterARestart() {
    poll("mail", 0, 0, 400);
    poll("orders", 50, 0, 60);
    poll("orders", 0, 300, 400);
    LiveBackend backend = backend().reload(Scene.settings(RULE)).runUntil(70);

    assertThat(backend.restartAt(80, data, Scene.settings(RULE)).runUntil(299).phases("full"))
        .containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(399).phases("full")).containsExactly("RESOLVED");
  }

  @ParameterizedTest
  @CsvSource({
    "'', false, CLOSED_WITHOUT_DATA",
    "'', true, CLOSED_WITHOUT_DATA",
    "20, false, FIRING"
  })
  void aRemovedRuleClosesItsFindingsAndAChangedOneKeepsThem(
      String bound, boolean restarts, String phase) {
    poll("orders", 50, 0, 160);
    var changed = Scene.settings(bound.isEmpty() ? "" : RULE.replace("10", bound));
    LiveBackend backend = backend().reload(Scene.settings(RULE)).runUntil(30);
    var unused = restarts ? backend.restartAt(40, data, changed) : backend.reload(changed);

    assertThat(backend.runUntil(159).phases("full")).containsExactly(phase);
  }

  @ParameterizedTest
  @CsvSource({
    "diverged, CLOSED_WITHOUT_DATA",
    "diverged diverged, UNVERIFIED",
    "diverged diverged converged, RESOLVED"
  })
  void aSingleEventClosesAndARepeatedOneWaitsForOneSuccess(String outcomes, String phase) {
    heartbeats("trainer", 1100);
    int at = 0;
    for (String each : outcomes.split(" ", -1)) {
      at += 60;
      scene.span("trainer", "ml.training", at).with("ml.training.outcome", each).add();
    }

    assertThat(backend().runUntil(1099).phases("diverged-training")).containsExactly(phase);
  }

  @Test
  void aReportThatIsSentOnlyInTroubleEndsByTheStatusOfItsProtocol() {
    heartbeats("kafka 1", 300);
    every(
        5,
        0,
        60,
        at ->
            scene
                .span("kafka 1", "replication.cleaner_status", at)
                .with("replication.cleaner.dead_threads", 1)
                .add());
    every(1, 0, 56, at -> scene.span("kafka 1", "replication.status", at).add());
    every(1, 200, 300, at -> scene.span("kafka 1", "replication.status", at).add());
    LiveBackend backend = backend();

    assertThat(backend.runUntil(199).phases("dead-cleaner")).containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(299).phases("dead-cleaner")).containsExactly("RESOLVED");
  }

  @Test
  void aRefusedPeerMustItselfCompleteAHandshake() {
    every(
        2,
        0,
        30,
        at ->
            scene
                .span("a", "spiffe.mtls_handshake", at)
                .with("spiffe.handshake.outcome", "expired")
                .with("spiffe.refused.id", "spiffe://x/b")
                .add());
    every(
        2,
        0,
        230,
        at ->
            scene
                .span("a", "spiffe.mtls_handshake", at)
                .with("spiffe.client.id", at < 150 ? "spiffe://x/c" : "spiffe://x/b")
                .add());
    LiveBackend backend = backend();

    assertThat(backend.runUntil(149).phases("svid-expiry")).containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(229).phases("svid-expiry")).containsExactly("RESOLVED");
  }

  private void infer(String node, int from, int to, int size) {
    every(
        1,
        from,
        to,
        at ->
            scene
                .span(node, "ml.inference", at)
                .lasting(size / 2000.0)
                .with("ml.model.name", "ranker")
                .with("ml.input.size", size)
                .add());
  }

  @Test
  void aModelKeepsItsBaselineAcrossRestartsUntilItsInputsAreSmallAgain() {
    infer("search", 0, 60, 20);
    infer("search", 60, 150, 400);
    scene.restart("search");
    infer("search", 160, 400, 400);
    infer("search", 400, 520, 20);
    LiveBackend backend = backend().runUntil(250).restartAt(260, data).runUntil(399);

    assertThat(backend.phases("larger-inputs")).contains("FIRING").doesNotContain("RESOLVED");
    assertThat(backend.runUntil(519).phases("larger-inputs")).containsOnly("RESOLVED");
  }

  @Test
  void anAcceptedSlowdownIsTheBaselineAndAFurtherOneAlerts() {
    infer("search", 0, 60, 20);
    infer("search", 60, 300, 200);
    infer("search", 300, 380, 1600);
    LiveBackend backend = backend().runUntil(150);
    backend.diagnosis().accept(backend.alerts().get(0).report().findingKey(), "anna");

    assertThat(backend.runUntil(299).phases("larger-inputs")).containsExactly("ACCEPTED");
    assertThat(backend.runUntil(379).phases("larger-inputs")).containsExactly("ACCEPTED", "FIRING");
  }

  private void call(String function, String error, int from, int to) {
    every(
        3,
        from,
        to,
        at ->
            scene
                .span("shop", "contract.call", at)
                .as(SpanKind.CLIENT)
                .with("contract.function", function)
                .with("contract.call.mode", "transaction")
                .with("contract.call.outcome", error.isEmpty() ? "success" : "reverted")
                .with("contract.error", error)
                .add());
  }

  @Test
  void revertsEndOnlyWithASuccessOfTheirFunction() {
    call("refund()", "", 0, 300);
    call("pay()", "", 0, 30);
    call("pay()", "Paused", 30, 60);
    call("pay()", "", 250, 251);
    LiveBackend backend = backend().runUntil(70).restartAt(80, data);

    assertThat(backend.runUntil(249).phases("revert")).containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(260).phases("revert")).containsExactly("RESOLVED");
  }

  @Test
  void acceptedRevertsAreUsualAndAnotherErrorAlerts() {
    call("pay()", "", 0, 30);
    call("pay()", "Paused", 30, 300);
    call("pay()", "NotOwner", 300, 330);
    LiveBackend backend = backend().runUntil(60);
    backend.diagnosis().accept(backend.alerts().get(0).report().findingKey(), "anna");

    assertThat(backend.runUntil(150).restartAt(160, data).runUntil(299).phases("revert"))
        .containsExactly("ACCEPTED");
    assertThat(backend.runUntil(329).phases("revert")).containsExactly("ACCEPTED", "FIRING");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exhaustedRetriesEndWithADeletionButNotWhileTheResourceIsTriedAgain(boolean isRetried) {
    every(
        5,
        0,
        30,
        at ->
            ofController("backlog", "Site a", at)
                .with("mape_k.backlog.state", "exhausted")
                .with("mape_k.backlog.age", 30 + at)
                .add());
    every(
        5,
        0,
        200,
        at ->
            ofController("reconcile", "Site b", at)
                .with("mape_k.reconcile.outcome", "succeeded")
                .add());
    if (isRetried) {
      ofController("reconcile", "Site a", 32).with("mape_k.reconcile.outcome", "failed").add();
    }

    assertThat(backend().runUntil(140).phases("exhausted-retries"))
        .containsExactly(isRetried ? "UNVERIFIED" : "RESOLVED");
  }

  private Scene.Draft ofController(String span, String resource, int at) {
    return scene
        .span("operator", "mape_k." + span, at)
        .with("mape_k.controller", "sites")
        .with("mape_k.resource.name", resource);
  }
}
