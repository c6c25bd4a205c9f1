package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.store.model.SpanKind;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three servers write 100 times a second each, until something begins at second 300. */
@Tag("slow")
final class WeakSignsTest {
  private static final String KIND = "impaired-work";
  private static final String REFUSAL = "Call failed|shop.ReadOnlyException|The store is read-only";
  private static final int ONSET = 300;
  private static final int END = 1500;

  private final Jvms jvms = new Jvms();

  @TempDir private Path data;

  private static IntUnaryOperator during(int from, int to, int rate) {
    return at -> at > from && at <= to ? rate : 100;
  }

  private void runAll(IntUnaryOperator rate) {
    Jvms.ALL.forEach(node -> jvms.work(node, -3600, END, rate));
  }

  /** As the agent reports it: after 20 s, and then every 30 s. */
  private void busy(String node, String thread, String activity, int threads, int from, int to) {
    for (int at = from + 20; at <= to; at += 30) {
      jvms.span(node, "busy_thread", at)
          .with("runtime.stall.activity", activity)
          .with("runtime.stall.time", at - from)
          .with("runtime.stall.thread_count", threads)
          .with("runtime.stall.whole_pool", threads > 1)
          .with("thread.name", thread)
          .with("code.function.name", "shop.Directory.lookUp")
          .add();
    }
  }

  private void shortage(String resource, int from, int to) {
    for (int at = from + 10; at <= to; at += 10) {
      jvms.span("store-2", "shortage", at)
          .with("runtime.shortage.resource", resource)
          .with("runtime.shortage.sign", "use")
          .with("runtime.shortage.value", 930)
          .with("runtime.shortage.usual", 100)
          .with("runtime.shortage.limit", 1000)
          .with("runtime.shortage.age", at - from)
          .with("thread.name", "merger")
          .add();
    }
  }

  private void requests(double seconds, String key, String code, int from, int to) {
    for (int at = from; at < to; at += 2) {
      Scene.Draft span = jvms.scene.span("store-2", "GET", at).as(SpanKind.SERVER).lasting(seconds);
      (key == null ? span : span.with(key, code)).add();
    }
  }

  private LiveBackend backend() {
    return new LiveBackend(jvms.scene.spans());
  }

  private static boolean isDown(LiveBackend backend, int second) {
    return backend.runUntil(second).diagnosis().vitals(Scene.nanos(second)).all().stream()
        .flatMap(it -> it.figures().stream())
        .anyMatch(it -> it.level() == Figure.Level.OUTAGE);
  }

  /** The one alert fires within 100 s, lasts until second 900, and is resolved 2 minutes later. */
  private String assertOneAlert() {
    LiveBackend backend = backend();
    for (int at = ONSET + 100; at <= 900; at += 10) {
      assertThat(backend.runUntil(at).phases(KIND)).as("at %d", at).containsExactly("FIRING");
    }
    assertThat(backend.runUntil(1020).phases(KIND)).containsExactly("RESOLVED");
    List<Finding> alerts = backend.runUntil(END - 10).alerts();
    assertThat(alerts).hasSize(1);
    return alerts.get(0).report().sentence();
  }

  private void assertOnlyHints(String... kinds) {
    List<Finding> findings = jvms.scene.findings();
    assertThat(findings).allMatch(it -> it.report().isHint());
    assertThat(findings).extracting(it -> it.report().kind()).containsAll(List.of(kinds));
  }

  @ParameterizedTest
  @CsvSource({
    "info, " + REFUSAL + ", ReadOnlyException",
    "info, Call failed: ReadOnlyException: try later, ReadOnlyException",
    "warn, Producers are blocked, Producers are blocked",
    "error, Request failed|shop.AuthenticationException|No key store, AuthenticationException"
  })
  void lessWorkAndANewComplaintAreOneAlert(String level, String text, String cause) {
    runAll(during(ONSET, 900, 25));
    Jvms.ALL.forEach(node -> jvms.log(node, level, text, ONSET + 3, 900));

    assertThat(assertOneAlert()).containsSubsequence(cause, ". The work of", "25 %");
  }

  @Test
  void lessWorkAndABusyPoolNameItsPlace() {
    runAll(during(ONSET, 900, 5));
    busy("store-1", "handler-0", "wait", 10, ONSET, 900);

    assertThat(assertOneAlert()).startsWith("All 10 threads").contains("Directory.lookUp");
  }

  @Test
  void oneNodesLossCountsWithAThreadThatItsPeersLack() {
    jvms.work("store-1", -3600, END, at -> 100);
    jvms.work("store-2", -3600, END, during(ONSET, 900, 10));
    jvms.work("store-3", -3600, END, at -> 100);
    busy("store-2", "flusher", "file", 1, ONSET, 900);

    assertThat(assertOneAlert()).startsWith("Thread flusher of store-2 has been blocked on disk");
    LiveBackend restarted = backend().runUntil(500).restartAt(510, data);
    assertThat(isDown(restarted, 890)).isFalse();
    assertThat(restarted.phases(KIND)).containsExactly("FIRING");
  }

  @Test
  void aBusyPoolAndANewExceptionNeedNoLessWork() {
    runAll(at -> 100);
    busy("store-2", "handler-0", "socket", 10, ONSET, 900);
    jvms.log("store-2", "info", REFUSAL, ONSET, 900);

    assertThat(assertOneAlert()).contains("Directory.lookUp", "ReadOnlyException");
  }

  @ParameterizedTest
  @CsvSource({
    "10.004, http.method, GET",
    "2.7, rpc.grpc.status_code, CANCELLED",
    "2.7, http.status_code, 499"
  })
  void abandonedRequestsAndABlockedThreadAreHarm(double seconds, String key, String code) {
    runAll(at -> 100);
    requests(seconds, key, code, ONSET, 890);
    requests(0.01, "http.status_code", "200", 900, END);
    busy("store-2", "handler-0", "lock", 1, ONSET, 900);

    assertThat(assertOneAlert()).containsSubsequence("Directory.lookUp", "gave up");
  }

  @ParameterizedTest
  @CsvSource({
    "10.004, http.status_code, 200, 300",
    "0.05, rpc.grpc.status_code, CANCELLED, 300",
    "30.002, http.method, GET, 0"
  })
  void answeredHedgedAndUsualRequestsAreNoSign(double seconds, String key, String code, int from) {
    runAll(at -> 100);
    requests(seconds, key, code, from, 900);
    busy("store-2", "handler-0", "lock", 1, ONSET, 900);

    assertThat(backend().runUntil(900).phases(KIND)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"less-work", "new-message", "stuck-threads", "abandoned-requests"})
  void eachSignAloneIsAHint(String kind) {
    runAll(during(ONSET, 900, kind.equals("less-work") ? 1 : 100));
    switch (kind) {
      case "new-message" -> jvms.log("store-2", "info", REFUSAL, ONSET, 900);
      case "stuck-threads" -> busy("store-2", "nioEventLoopGroup-2-1", "file", 1, ONSET, 900);
      case "abandoned-requests" -> requests(10.004, "http.method", "GET", ONSET, END - 10);
      default -> {}
    }

    assertOnlyHints(kind);
    assertThat(isDown(backend(), 420)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"100, 900", "420, 900", "300, 325"})
  void signsMustBeginTogetherAndLast(int from, int to) {
    runAll(during(ONSET, 900, 10));
    jvms.log("store-2", "info", REFUSAL, from, to);

    assertOnlyHints("less-work");
  }

  @Test
  void whatClientsLeaveBehindIsNoSecondSign() {
    runAll(during(ONSET, END, 0));
    for (String node : Jvms.ALL) {
      jvms.log(node, "warn", "Closing|java.io.IOException|Connection reset by peer", ONSET, 500);
      jvms.log(node, "error", "Upload failed|java.io.IOException|Premature end", ONSET, ONSET);
      jvms.stall(node, "socket", ONSET, 900);
    }

    assertOnlyHints("less-work");
  }

  @Test
  void workThatMovesToANewLeaderIsNotLess() {
    jvms.work("store-1", -3600, END, at -> at > ONSET ? 10 : 300);
    jvms.work("store-2", -3600, END, at -> at > ONSET ? 300 : 10);
    jvms.log("store-1", "info", "Redirecting|shop.NotLeaderException|", ONSET, 900);

    assertOnlyHints("new-message");
  }

  @Test
  void theEndOfABatchIsNotLessWork() {
    runAll(at -> at > 700 && at <= 1200 ? 2_000 : 100);
    busy("store-2", "merger", "file", 1, 1200, END);

    assertOnlyHints("stuck-threads");
  }

  @Test
  void batchesStayUsualAllDay() {
    int end = 10 * 3600;
    jvms.work("store-1", -3600, end, at -> at > 900 && at % 1800 > 900 ? 2_000 : 100);
    for (int at = 1800; at < end; at += 1800) {
      busy("store-1", "merger", "file", 1, at, at + 150);
    }

    assertOnlyHints("stuck-threads");
  }

  @ParameterizedTest
  @CsvSource({"info, " + REFUSAL, "warn, Producers are blocked"})
  void workThatBeganAbruptlyCanStillFail(String level, String text) {
    runAll(at -> at > 700 && at <= 1200 ? 2_000 : 100);
    jvms.log("store-2", level, text, 1200, END);

    assertThat(backend().runUntil(1300).phases(KIND)).containsExactly("FIRING");
  }

  @Test
  void aRollingRestartIsNoHarm() {
    for (int i = 0; i < 3; i++) {
      String node = Jvms.ALL.get(i);
      int stop = ONSET + 70 * i;
      jvms.work(node, -3600, stop, during(ONSET, 520, 20));
      jvms.log(node, "info", REFUSAL, ONSET, stop - 1);
      jvms.stop(node, stop);
      jvms.work(node, stop + 30, END, during(ONSET, 520, 20));
      jvms.log(node, "info", REFUSAL, stop + 35, 520);
    }

    assertOnlyHints("less-work");
  }

  @Test
  void oneErrorAtARestartAndThenSilenceIsAnOutage() {
    jvms.work("store-1", -3600, ONSET, at -> 100);
    jvms.stop("store-1", ONSET);
    jvms.work("store-1", ONSET + 5, END, during(ONSET, 900, 0));
    jvms.log("store-1", "error", "No index|shop.SchemaException|Unknown type", 310, 310);

    assertThat(assertOneAlert()).contains("SchemaException");
  }

  @Test
  void aFaultIsSeenSoonAfterTheLoadWasCut() {
    runAll(at -> at <= 150 ? 900 : during(ONSET, 900, 20).applyAsInt(at));
    jvms.log("store-2", "info", REFUSAL, ONSET, 900);

    assertThat(assertOneAlert()).contains("20 %");
  }

  @Test
  void anOutageOutlastsItsErrorsAndARestartOfTheBackend() {
    runAll(during(ONSET, 1200, 2));
    jvms.log("store-2", "info", REFUSAL, ONSET, 420);
    LiveBackend backend = backend().runUntil(500).restartAt(510, data);

    assertThat(isDown(backend, 1190)).isTrue();
    assertThat(backend.phases(KIND)).containsExactly("FIRING");
    assertThat(backend.alerts().get(0).report().sentence()).contains("ReadOnlyException");
    assertThat(isDown(backend, 1240)).isFalse();
    assertThat(backend.runUntil(1320).phases(KIND)).containsExactly("RESOLVED");
  }

  @Test
  void anotherAlertTakesTheSignsAndShowsTheClusterAsDown() {
    runAll(during(ONSET, 1200, 2));
    jvms.log("store-2", "error", REFUSAL, ONSET, 1200);
    LiveBackend backend = backend();

    assertThat(isDown(backend, 360)).isTrue();
    assertThat(isDown(backend, 1190)).isTrue();
    assertThat(Scene.names(backend.runUntil(END - 10).alerts()))
        .containsExactly("repeated-errors store-2");
  }

  @Test
  void errorsThatEndWhileNothingIsServedAreNotResolved() {
    runAll(during(ONSET, 1200, 1));
    jvms.log("store-2", "error", REFUSAL, ONSET, 480);
    LiveBackend backend = backend();

    assertThat(isDown(backend, 1190)).isTrue();
    assertThat(backend.phases("repeated-errors")).containsExactly("FIRING");
    assertThat(backend.runUntil(1300).phases("repeated-errors")).containsExactly("RESOLVED");
  }

  @Test
  void anEarlierCrashHidesNoOutage() {
    jvms.work("store-3", -3600, 100, at -> 100);
    jvms.fail("store-3", 100, "Bad checksum");
    jvms.work("store-1", -3600, END, during(600, END, 2));
    jvms.log("store-1", "info", REFUSAL, 600, END);
    LiveBackend backend = backend().runUntil(700);

    assertThat(backend.phases(KIND)).containsExactly("FIRING");
    assertThat(backend.incidents()).isEqualTo(2);
  }

  @Test
  void manyThreadsThatWaitOnEveryNodeAreASign() {
    runAll(during(ONSET, 900, 1));
    for (int at = ONSET + 10; at <= 900; at += 5) {
      for (String node : Jvms.ALL) {
        jvms.span(node, "thread_stall", at)
            .with("runtime.stall.activity", "wait")
            .with("runtime.stall.time", at - ONSET)
            .with("runtime.stall.thread_count", 40)
            .with("thread.name", "handler-0")
            .with("code.function.name", "shop.Shards.await")
            .add();
      }
    }

    assertThat(assertOneAlert()).contains("Shards.await");
  }

  @Test
  void workThatMovesToNewNodesIsNotLess() {
    jvms.work("store-1", -3600, END, during(ONSET, END, 30));
    jvms.work("store-2", 290, END, at -> 35);
    jvms.work("store-3", 290, END, at -> 35);
    jvms.log("store-1", "warn", "Moving a shard", ONSET, 700);

    assertOnlyHints();
  }

  @Test
  void anErrorOfEveryStartIsNoSign() {
    String error = "No native library|java.lang.UnsatisfiedLinkError|";
    jvms.work("store-1", 0, 600, at -> 100);
    jvms.log("store-1", "error", error, 4, 4);
    jvms.stop("store-1", 600);
    jvms.work("store-1", 605, END, at -> 0);
    jvms.log("store-1", "error", error, 609, 609);

    assertOnlyHints("less-work");
  }

  @Test
  void cancellationsThatComeAndGoAreNoSign() {
    runAll(at -> 100);
    for (int from = 0; from < 1300; from += 240) {
      requests(20, "rpc.grpc.status_code", "CANCELLED", from, from + 190);
    }
    jvms.log("store-1", "warn", "The option is deprecated", 980, 1300);

    assertOnlyHints("new-message");
  }

  @Test
  void aStatusOnceAMinuteIsEnough() {
    jvms.run("store-1", -3600, 0);
    int writes = 0;
    for (int at = 0; at < END; at += 61) {
      writes += at <= 610 ? 6_000 : 600;
      jvms.span("store-1", "status", at).with("runtime.socket.writes", writes).add();
    }
    jvms.log("store-1", "info", REFUSAL, 610, END);

    assertThat(backend().runUntil(700).phases(KIND)).containsExactly("FIRING");
    assertThat(backend().runUntil(1400).phases(KIND)).containsExactly("FIRING");
  }

  @Test
  void anAcceptedAlertDoesNotReturn() {
    runAll(during(ONSET, END, 2));
    busy("store-1", "handler-0", "wait", 10, ONSET, END);
    LiveBackend backend = backend().runUntil(400);
    backend.diagnosis().accept(backend.alerts().get(0).report().findingKey(), "ada");

    assertThat(backend.runUntil(END - 10).phases(KIND)).containsExactly("ACCEPTED");
  }

  @ParameterizedTest
  @CsvSource({"25, 1", "100, 0"})
  void aFullVolumeAlertsOnlyWithLessWork(int rate, int alerts) {
    runAll(during(ONSET, 900, rate));
    shortage("volume /data", ONSET, 900);

    assertThat(backend().runUntil(ONSET + 100).alerts())
        .hasSize(alerts)
        .allMatch(it -> it.report().sentence().contains("disk usage on /data"));
  }

  @Test
  void theCpuThatAMergeUsesAfterABatchIsNoSign() {
    runAll(at -> at > 700 && at <= 1200 ? 2_000 : 100);
    shortage("processors", 1200, END);

    assertOnlyHints("scarce-resource");
  }

  @Test
  void badRequestsBesideTheUsualWorkAreAHint() {
    runAll(at -> 100);
    jvms.log("store-2", "error", "Request failed|shop.JsonParseException|No name", ONSET, 900);
    busy("store-2", "merger", "file", 1, ONSET, 900);

    assertOnlyHints("new-message");
  }
}
