package io.meshspan.query.changes;

import static io.meshspan.query.changes.Script.every;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The changes that the agent reports. The processes started 1,000 s before the baseline. */
final class NodeChangesTest {
  private static final String STACK =
      "at java.net.Socket.read(Socket.java:1)\n\tat shop.Feed.fetch(Feed.java:7)";

  private final Script script = new Script();

  private void report(double second, String node, String name, String attributes) {
    script.span(
        second, node, "runtime." + name, "runtime.uptime=" + (1000 + second) + "; " + attributes);
  }

  private void run(String... nodes) {
    for (String node : nodes) {
      every(5, second -> report(second, node, "status", ""));
    }
  }

  /** Reports a series of a message with one event a second, which began at {@code since}. */
  private void log(int second, int since, String node, String level, String text) {
    String attributes =
        "~id=%s; ~text=%<s; ~level=%s; ~count=%d; ~total=%d; ~series.count=%<d; ~age=%d.0; ~series.age=%<d.0; ~idle_time=0.0; ~series.intervals=%d"
            .formatted(
                text,
                level,
                Math.min(30, second - since + 1),
                second - since + 1,
                second - since,
                1 + (second - since) / 5);
    report(second, node, "message", attributes.replace("~", "runtime.message."));
  }

  private void pause(double second, String node, double seconds) {
    script
        .span(
            second,
            node,
            "mesh.node_pause",
            "mesh.pause.time=%s; mesh.pause.gc_time=%<s".formatted(seconds))
        .times(Script.nanos(second), Script.nanos(second + seconds));
  }

  private static String settings(String scope, String names, String values) {
    return "~scope=%s; ~names=[%s]; ~values=[%s]; ~total=%d"
        .formatted(scope, names, values, names.split(",", -1).length)
        .replace("~", "runtime.settings.");
  }

  @Test
  void aNewMessageIsOneLineForAllNodesAndAnOldOneIsNone() {
    run("kv a", "kv b", "kv c");
    every(30, second -> log((int) second, -500, "kv a", "warn", "Cache is cold"));
    log(340, 320, "kv a", "error", "Cannot append");
    log(380, 355, "kv b", "error", "Cannot append");

    assertThat(script.lines())
        .containsExactly("08:05:20.0 logged kv a, kv b (+35 s): ERROR \"Cannot append\", 21 times");
    assertThat(script.text()).contains("Unchanged: log messages (1).");
  }

  @Test
  void informationThatIsLoggedOnceIsAChange() {
    run("kv a");
    log(340, 340, "kv a", "info", "Removed a member");

    assertThat(script.lines()).containsExactly("08:05:40.0 logged kv: INFO \"Removed a member\"");
  }

  @Test
  void aBlockedPoolNamesWhereItWaits() {
    run("shop a");
    for (int second = 340; second < 400; second += 10) {
      report(
          second,
          "shop a",
          "thread_stall",
          "runtime.stall.activity=socket; runtime.stall.time=%d.0; runtime.stall.thread_count=8; thread.name=http-#; code.function.name=shop.Feed.fetch; code.stacktrace=%s"
              .formatted(second - 330, STACK));
    }

    assertThat(script.lines())
        .containsExactly(
            "08:05:30.0 blocked shop: 8 threads like http-# blocked on network I/O in Feed.fetch for 60 s");
    assertThat(script.report().changes().get(0).stack()).contains("Feed.java:7");
  }

  @Test
  void aThreadIsBusyOnlyIfItWasNotBefore() {
    run("kv a", "kv b");
    String busy =
        "runtime.stall.activity=socket; thread.name=apply; code.function.name=shop.Feed.fetch; runtime.stall.time=";
    every(30, second -> report(second, "kv a", "busy_thread", busy + (second + 500)));
    report(390, "kv b", "busy_thread", busy + "60.0");

    assertThat(script.lines())
        .containsExactly(
            "08:05:30.0 busy kv b: thread apply has been busy for 60 s, and was last seen blocked on network I/O in Feed.fetch");
  }

  @Test
  void aRestartShowsWhatDiffers() {
    for (int second = 0; second < Script.END; second += second == 320 ? 10 : 5) {
      boolean isNew = second >= 330;
      String node =
          "kv a process.pid=%d service.version=%s".formatted(isNew ? 2 : 1, isNew ? "3.1" : "3.0");
      String uptime = "runtime.uptime=" + (isNew ? second - 329.0 : second + 1000.0) + "; ";
      String address = isNew ? "127.0.0.1:7000" : "10.0.0.4:7000";
      script.span(
          second, node, "runtime.status", uptime + "runtime.tcp.listeners=[" + address + "]");
      if (second % 330 == 0) {
        String versions = isNew ? "4.2.1,2.0.9" : "4.1.9,2.0.9";
        script.span(
            second,
            node,
            "runtime.settings",
            uptime + settings("libraries", "netty,slf4j", versions));
        script.span(
            second,
            node,
            "runtime.settings",
            uptime + settings("jvm", "-Xmx", isNew ? "64m" : "2g"));
      }
    }

    assertThat(script.lines())
        .containsExactly(
            "08:05:20.0 exited kv: stopped without shutting down, and was back after 9 s (until 08:05:29)",
            "08:05:29.0 setting kv: release 3.0 → 3.1; listening addresses: 10.0.0.4:7000 → 127.0.0.1:7000; -Xmx: 2g → 64m; library netty: 4.1.9 → 4.2.1");
  }

  @Test
  void aRollbackShowsBothSteps() {
    every(
        1,
        second ->
            script.span(
                second,
                "kv a service.version=" + (second >= 310 && second < 350 ? "v2" : "v1"),
                "GET /",
                ""));

    assertThat(script.lines())
        .containsExactly("08:05:10.0 setting kv: release v1 → v2 → v1 (until 08:05:49)");
  }

  @Test
  void aCanaryDiffersFromTheMajority() {
    run("kv a service.version=v0", "kv b service.version=v1", "kv c service.version=v1");

    assertThat(script.lines())
        .containsExactly("throughout differs kv a: service.version is v0, but v1 on peers");
  }

  @Test
  void theNodeWithAnotherSettingIsNamed() {
    run("kv a", "kv b", "kv c");
    for (String node : List.of("kv a", "kv b", "kv c")) {
      report(
          10,
          node,
          "settings",
          settings("server", "sync.timeout", node.equals("kv b") ? "5ms" : "5s"));
    }

    assertThat(script.lines())
        .containsExactly("throughout differs kv b: sync.timeout is 5ms, but 5s on 2 peers");
  }

  @Test
  void aNodeThatFallsSilentIsOneLineWithoutItsOperations() {
    run("kv a");
    for (int second = 0; second < 340; second++) {
      script.span(second, "kv b", "GET /", "");
    }

    assertThat(script.lines())
        .containsExactly(
            "08:05:39.0 silent kv b: sent no spans for 61 s, while other instances did");
  }

  /** The clock of "kv b" is 40 s behind, and it runs until this second of the backend's. */
  private void runWithLateClock(int end) {
    run("kv a");
    for (int second = 40; second < end; second++) {
      script.span(second - 40, "kv b", "GET /", "");
    }
    script.arrival =
        span ->
            span.startEpochNanos()
                + (span.resource().text("service.instance.id").orElseThrow().equals("b")
                    ? 40 * Window.SECOND
                    : 0);
  }

  @Test
  void aNodeWhoseClockIsBehindIsNotSilent() {
    runWithLateClock(Script.END);

    assertThat(script.lines()).isEmpty();
  }

  @Test
  void theSilenceOfANodeWhoseClockIsBehindHasItsTrueLength() {
    runWithLateClock(370);

    assertThat(script.lines())
        .containsExactly(
            "08:05:29.0 silent kv b: sent no spans for 31 s, while other instances did");
  }

  @Test
  void anExitExplainsTheSilence() {
    run("kv a");
    for (int second = 0; second < 340; second += 5) {
      report(second, "kv b", "status", "");
    }
    report(338, "kv b", "exit", "runtime.exit.reason=signal");

    assertThat(script.lines()).containsExactly("08:05:38.0 exited kv b: shut down gracefully");
  }

  @Test
  void pausesAreAChangeIfTheyTakeFarMoreTime() {
    run("kv a", "kv b");
    every(20, second -> pause(second, "kv a", 0.5));
    pause(350, "kv b", 4);

    assertThat(script.lines())
        .containsExactly("08:05:50.0 paused kv b: GC pause of 4.0 s (until 08:05:54)");
  }

  @Test
  void aResourceThatGrowsIsListedAndOneThatVariesIsNot() {
    run("kv a");
    every(
        30,
        second ->
            report(
                second,
                "kv a",
                "resources",
                "~names=[descriptors,threads]; ~used=[%d,%d]; ~limits=[4096,0]"
                    .formatted(second < 330 ? 100 : 900, second < 330 ? 40 : 70)
                    .replace("~", "runtime.resources.")));

    assertThat(script.lines())
        .containsExactly("08:05:30.0 resource kv: file descriptors: 100 → 900 of 4,096 (22 %)");
  }

  @Test
  void aLongReportKeepsItsRareTypesAndSaysWhatItLeftOut() {
    for (int i = 0; i < 150; i++) {
      run("kv n" + i);
      log(
          310 + i / 2,
          310 + i / 2,
          "kv n" + i,
          "error",
          "Cannot append to segment " + i + " of a log".repeat(12));
    }
    pause(395, "kv n0", 4);

    assertThat(script.text())
        .hasSizeBetween(9_000, ChangeReport.MAX_CHARACTERS)
        .contains("segment 0 ", "paused")
        .containsPattern("Less important lines left out: \\d+ logged");
  }

  @Test
  void anEmptyStoreIsNotCalledUnchanged() {
    assertThat(script.text()).contains("No spans are stored").doesNotContain("Nothing has changed");
  }

  @Test
  void aReportThatRunsOutOfTimeSaysSoAndInventsNothing() {
    run("kv a");
    script.scanTime = Duration.ZERO;

    assertThat(script.text())
        .contains("The time limit was reached")
        .doesNotContain("No spans", "silent");
  }

  @Test
  void aShortBaselineAndMissingSourcesAreNoted() {
    for (int second = 290; second < 400; second++) {
      script.span(second, "web a", "GET /", "");
    }

    assertThat(script.text())
        .contains("Few earlier spans", "Not observed: protocol states, log messages, threads");
  }

  @Test
  void anAddressThatOpensLateAfterARestartIsCompared() {
    every(
        10,
        second -> {
          String other = second < 330 ? ",10.0.0.4:7001" : second < 350 ? "" : ",127.0.0.1:7001";
          script.span(
              second,
              "kv a",
              "runtime.status",
              "runtime.uptime=%s; runtime.tcp.listeners=[10.0.0.4:7000%s]"
                  .formatted(second < 330 ? second + 1000 : second - 329, other));
        });

    assertThat(script.text()).contains("10.0.0.4:7001 → 10.0.0.4:7000, 127.0.0.1:7001");
  }
}
