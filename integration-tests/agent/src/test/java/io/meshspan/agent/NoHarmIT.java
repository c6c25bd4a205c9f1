package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.Programs;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.fixture.maven.PinnedJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs programs that are healthy without the agent, and easy to harm. The agent's rounds take
 * seconds, so the programs run together, and the tests are ordered by how long they must wait.
 */
@Timeout(180) // s
@Tag("process")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux shows a process's ports")
final class NoHarmIT {
  private static final String MESSAGE = "runtime.message";
  private static final String STATUS = "runtime.status";
  private static final String SHORTAGE = "runtime.shortage";
  private static final List<Path> JARS = new ArrayList<>();

  @TempDir private static Path folder;
  private static TestBed testBed;
  private static ApplicationProcess errors;
  private static ApplicationProcess hanging;
  private static ApplicationProcess getters;
  private static ApplicationProcess tables;
  private static ApplicationProcess members;
  private static FutureTask<ReceivedSpan> fullHeap;
  private static double hangingSince;

  @BeforeAll
  static void startAll() throws Exception {
    testBed = TestBed.start();
    new PinnedJars(NoHarmIT.class, "Logging", "new")
        .fetch().stream()
            .filter(jar -> jar.getFileName().toString().matches("(logback|slf4j-api).*"))
            .forEach(JARS::add);
    JARS.addAll(ClassPaths.libraries("jackson-core-"));
    Files.writeString(folder.resolve("profile.yaml"), "agent: {mbeans: [listed]}");

    ApplicationProcess job =
        start("job", "BatchJob", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-Xmx256m");
    getters = start("unknown", "Getters");
    tables =
        start(
            "tables",
            "Getters",
            "-XX:-UseSerialGC",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:+UseEpsilonGC",
            "-Xmx1g",
            "-Xlog:disable");
    hanging = start("hanging", "HangingCode");
    errors = start("errors", "LargeErrors");
    members = start("members", "Members");

    fullHeap = new FutureTask<>(() -> fillAndRelease(job));
    new Thread(fullHeap).start();
    hanging.ask("deadlock");
  }

  private static ReceivedSpan fillAndRelease(ApplicationProcess job) throws Exception {
    testBed.awaitSpan(STATUS, of("job")); // its SDK starts before the heap is full
    job.ask("fill");
    ReceivedSpan shortage = testBed.awaitSpan(SHORTAGE, isOfHeap());
    job.ask("release");
    return shortage;
  }

  @AfterAll
  static void stopAll() {
    testBed.close();
  }

  /**
   * It precedes the bursts, in which the JVM may free an exception before the agent has its
   * message.
   */
  @Order(0)
  @Test
  void aLargeErrorKeepsItsOverriddenMessageWhileTheHeapHasRoom() throws Exception {
    errors.ask("once");

    testBed.awaitSpan(MESSAGE, of("errors").and(has("exception.message", "Unexpected character")));
  }

  @Order(1)
  @ParameterizedTest
  @ValueSource(
      strings = {
        "json",
        "cause",
        "suppressed",
        "message",
        "argument",
        "console",
        "thread",
        "task",
        "plugin"
      })
  void aBurstOfLargeErrorsExhaustsNoHeap(String way) throws Exception {
    assertThat(errors.ask(way)).isEqualTo("survived");
  }

  @Order(2)
  @Test
  void theErrorsAreReportedAndTheirObjectsReleased() throws Exception {
    testBed.awaitSpan(MESSAGE, of("errors").and(has(MESSAGE + ".text", "Cannot store the upload")));
    testBed.awaitSpan(MESSAGE, of("errors").and(has(MESSAGE + ".origin", "dead_thread")));
    testBed.awaitSpan(MESSAGE, of("errors").and(has(MESSAGE + ".text", "The plugin failed")));

    await().atMost(Duration.ofSeconds(15)).until(() -> errors.ask("retained"), "0"::equals);

    errors.ask("anonymous"); // for the test of heartbeats
    hangingSince = uptime("errors");
  }

  @Order(3)
  @Test
  void overriddenMethodsOfAnExceptionAreUsedIfTheyAreHarmless() throws Exception {
    hanging.ask("harmless");

    testBed.awaitSpan(MESSAGE, has("exception.message", "The catalog is closed"));
    testBed.awaitSpan(MESSAGE, has("exception.stacktrace", "The order is incomplete"));
    testBed.awaitSpan(MESSAGE, has("exception.type", "Failing"));
    testBed.awaitSpan(MESSAGE, has("exception.type", "NoIdentity"));
  }

  @Order(4)
  @Test
  void aGetMessageThatAllocatesIsCalledOnce() throws Exception {
    // For the test of unknown MBeans: a change shows only after the agent has a baseline.
    await().atMost(TestBed.TIMEOUT).until(() -> calls(getters, "inspected") > 0);
    getters.ask("trouble");

    Predicate<ReceivedSpan> isRepeated =
        has("exception.type", "Costly").and(span -> number(span, MESSAGE + ".age") > 4);
    await()
        .atMost(TestBed.TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .until(
            () ->
                calls(hanging, "costly") > 0
                    && testBed.spans(MESSAGE).stream().anyMatch(isRepeated));

    assertThat(calls(hanging, "costly")).isOne();
    awaitLine(hanging, "HangingCode$Costly");
  }

  @Order(5)
  @Test
  void hangingMethodsHoldFewThreadsAndHideNeitherErrorsNorADeadlock() throws Exception {
    assertThat(hanging.ask("hang")).isEqualTo("done");

    testBed.awaitSpan(MESSAGE, has("exception.message", "The shop is still open"));
    for (String type : List.of("NoCause", "NoMessage", "NoStack")) {
      testBed.awaitSpan(MESSAGE, has("exception.type", type));
    }
    testBed.awaitSpan(MESSAGE, of("hanging").and(has("code.function.name", "Plugin.run")));
    testBed.awaitSpan("runtime.thread_stall", of("hanging"));
    assertThat(calls(hanging, "threads"))
        .as("four for exceptions, one for the loader")
        .isBetween(1L, 5L);
    awaitLine(hanging, "did not return");
  }

  @Order(6)
  @Test
  void heartbeatsGoOnWhileTheJdkCallsAHangingMethodOfAThread() {
    testBed.awaitSpan(STATUS, of("errors").and(isOlderThan(hangingSince + 17)));
  }

  @Order(7)
  @Test
  void ofUnknownMBeansOnlyPlainValuesAreReadAndNoGetterIsCalled() throws Exception {
    testBed.awaitSpan("runtime.counter", has("runtime.counter.name", "Pool FailedRequests"));
    testBed.awaitSpan("runtime.settings", span -> span.toString().contains("MaxSize"));

    assertThat(calls(getters, "unknown")).isZero();
    awaitLine(getters, "not plain counters");
  }

  @Order(8)
  @Test
  void listedGettersThatWaitAllocateOrBecomeSlowAreLeftAlone() throws Exception {
    await().atMost(TestBed.TIMEOUT).until(() -> calls(getters, "rounds") >= 4);

    assertThat(List.of(calls(getters, "waiting"), calls(getters, "copy"), calls(getters, "late")))
        .containsOnly(1L);
    awaitLine(getters, "is left alone");
  }

  @Order(9)
  @Test
  void manyGettersThatWaitALittleShareOneBudget() throws Exception {
    long waitedMillis = 4 * calls(tables, "table");

    // Half a second at once, and 10 ms a second. The last status is up to 5 s old.
    assertThat((double) waitedMillis).isBetween(4.0, 500 + 10 * (uptime("tables") + 10));
    awaitLine(tables, "budget");
  }

  @Order(10)
  @Test
  void garbageThatNoCollectionConfirmsIsNoLastingShortage() throws Exception {
    long first = fullHeap.get().startEpochNanos();

    testBed.awaitSpan(STATUS, of("job").and(span -> span.startEpochNanos() > first + 21e9));

    assertThat(testBed.spans(SHORTAGE))
        .filteredOn(isOfHeap())
        .allMatch(span -> number(span, SHORTAGE + ".age") < 19);
  }

  @Order(11)
  @Test
  void theHeapOfAnUnknownCollectorIsListedAsUnwatched() {
    testBed.awaitSpan(
        "runtime.resources", of("tables").and(has("runtime.resources.unwatched", "heap")));
  }

  @Order(12)
  @Test
  void aDeclaredHookTakesNoLockCallsNoGetterAndLimitsItsSpans() throws Exception {
    List<ReceivedSpan> views = testBed.spans("mesh.view");
    double seconds =
        (views.get(views.size() - 1).startEpochNanos() - views.get(0).startEpochNanos()) / 1e9;

    assertThat(views).allMatch(has("mesh.members", "[a, b]"));
    assertThat((double) views.size()).as("of 500 changes a second").isLessThan(12 * seconds + 2);
    assertThat(calls(members, "calls")).isZero();
  }

  @Order(13)
  @Test
  void aHookThatHangsThrowsOrDoesNotFitIsOneWarningAndStopsNothingElse() throws Exception {
    List<String> warnings =
        List.of("Members$Hanging hangs", "Members$Throwing fails", "Renamed has no field members");
    warnings.forEach(each -> awaitLine(members, each));
    long now = System.currentTimeMillis() * 1_000_000;

    testBed.awaitSpan("mesh.view", span -> span.startEpochNanos() > now);
    testBed.awaitSpan(STATUS, of("members").and(span -> span.startEpochNanos() > now));
    warnings.forEach(each -> assertThat(members.log()).containsOnlyOnce(each));
  }

  @Order(14)
  @Test
  void aTimedMethodKeepsItsOutcomeAndItsReceiverIsReleased() throws Exception {
    assertThat(members.ask("flush")).isEqualTo("the application's own 7");
    ReceivedSpan flush = testBed.awaitSpan("raft.log_flush", has("raft.group.id", "locked"));
    assertThat(flush.endEpochNanos() - flush.startEpochNanos()).isGreaterThan(29_000_000);

    members.ask("drop");
    await().atMost(Duration.ofSeconds(15)).until(() -> members.ask("retained"), "false"::equals);
  }

  private static ApplicationProcess start(String name, String program, String... options)
      throws IOException {
    Path sources = Agents.repository().resolve("integration-tests/agent/src/it/programs");
    Path profile =
        program.equals("Members")
            ? sources.resolve("noharm/members.yaml")
            : folder.resolve("profile.yaml");
    return testBed
        .application("noharm." + program)
        .classPath(Programs.compile(sources, "noharm." + program, JARS))
        .environment("OTEL_SERVICE_NAME", name)
        .jvmOptions("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-Djava.io.tmpdir=" + folder)
        .jvmOptions(options)
        .standalone("profile=" + profile)
        .start(name);
  }

  private static long calls(ApplicationProcess process, String name) throws Exception {
    return Long.parseLong(process.ask(name));
  }

  private static void awaitLine(ApplicationProcess process, String text) {
    await().atMost(TestBed.TIMEOUT).untilAsserted(() -> assertThat(process.log()).contains(text));
  }

  private static double uptime(String name) throws Exception {
    return testBed.spans(STATUS).stream()
        .filter(of(name))
        .mapToDouble(span -> number(span, "runtime.uptime"))
        .max()
        .orElseThrow();
  }

  private static Predicate<ReceivedSpan> isOfHeap() {
    return of("job").and(has(SHORTAGE + ".resource", "heap")).and(has(SHORTAGE + ".sign", "use"));
  }

  private static Predicate<ReceivedSpan> isOlderThan(double seconds) {
    return span -> number(span, "runtime.uptime") > seconds;
  }

  private static Predicate<ReceivedSpan> of(String name) {
    return span -> name.equals(span.resource().get("service.name"));
  }

  private static Predicate<ReceivedSpan> has(String attribute, String text) {
    return span -> String.valueOf(span.attributes().get(attribute)).contains(text);
  }

  private static double number(ReceivedSpan span, String attribute) {
    return (Double) span.attributes().get(attribute);
  }
}
