package io.meshspan.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectIteration;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.testkit.engine.EventConditions.finishedSuccessfully;
import static org.junit.platform.testkit.engine.EventConditions.finishedWithFailure;
import static org.junit.platform.testkit.engine.TestExecutionResultConditions.instanceOf;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.examples.Candidate;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.junit.platform.testkit.engine.Events;

class MeshspanExtensionTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  @RegisterExtension final OpenTelemetryExtension theirs = OpenTelemetryExtension.create();

  @Test
  void assertsSpansOfOpenTelemetrysExtension() {
    new Candidate(Meshspan.of(theirs.getOpenTelemetry()), "node-1").campaign(7, 3);
    SpansAssert.of(theirs::getSpans).raft().leaderElection().hasTerm(7).times(1);
    assertThat(spans).isEmpty();
  }

  @Test
  void allConditionsMustMatchTheSameSpan() {
    Candidate candidate = new Candidate(spans.meshspan(), "node-1");
    candidate.campaign(7, 1);
    candidate.campaign(8, 3);

    assertThat(spans).raft().leaderElection().hasTerm(7);
    assertThat(spans).raft().leaderElection().hasOutcome(ElectionOutcome.WON).hasTerm(8).times(1);
    assertThatThrownBy(
            () ->
                assertThat(spans)
                    .raft()
                    .leaderElection()
                    .hasTerm(7)
                    .hasOutcome(ElectionOutcome.WON))
        .hasMessage(
            """
            No raft.leader_election has
              raft.term=7
              raft.election.outcome="won"
            Found 2:
              raft.leader_election {raft.candidate.id="node-1", raft.election.outcome="lost", \
            raft.term=7, raft.votes.received=1}
                without raft.election.outcome="won"
              raft.leader_election {raft.candidate.id="node-1", raft.election.outcome="won", \
            raft.term=8, raft.votes.received=3}
                without raft.term=7\
            """);
    assertThatThrownBy(() -> assertThat(spans).raft().leaderElection().times(3))
        .hasMessageStartingWith("Expected 3 raft.leader_election like this, found 2:");
  }

  @Test
  void failuresNameTheExpectedAndTheRecordedSpans() {
    spans.meshspan().mesh().routeCalculation("node-1", "node-2").run(span -> {});
    spans.meshspan().mesh().routeCalculation("node-1", "node-3").run(span -> {});
    assertThatThrownBy(() -> assertThat(spans).raft().leaderElection())
        .hasMessage("No raft.leader_election has ended. Ended spans: mesh.routing (2).");
    assertThatThrownBy(
            () -> assertThat(spans).within(Duration.ofMillis(20)).raft().leaderElection())
        .hasMessageEndingWith("\nWaited for 20 ms.");
    assertThatThrownBy(() -> assertThat(spans).isEmpty())
        .hasMessageStartingWith("Expected no span, found ");
  }

  @Test
  void formerAttributeNamesAreAccepted() {
    AttributeKey<String> earlier = AttributeKey.stringKey("mesh.message.id");
    spans.meshspan().mesh().messageForwarding("node-1", "node-2", "m-1").run(span -> {});

    assertThat(spans).mesh().messageForwarding().hasMessageId("m-1").hasAttribute(earlier, "m-1");
    assertThatThrownBy(() -> assertThat(spans).mesh().messageForwarding().lacksAttribute(earlier))
        .hasMessageContaining("without no mesh.message.id");
    assertThatThrownBy(
            () -> assertThat(spans).mesh().messageForwarding().hasAttribute(earlier, "m-2"))
        .hasMessageContaining("mesh.message.id=\"m-2\"");
  }

  @Test
  void assertsParentsLinksAndFailures() {
    Meshspan meshspan = spans.meshspan();
    SpanContext outer =
        meshspan
            .raft()
            .leaderElection(7, "node-1")
            .call(
                election -> {
                  new Candidate(meshspan, "node-2").campaign(8, 3);
                  election.failed("no majority");
                  return election.span().getSpanContext();
                });
    spans
        .openTelemetry()
        .getTracer("application")
        .spanBuilder("GET /leader")
        .addLink(outer)
        .startSpan()
        .end();

    assertThat(spans).raft().leaderElection().isRoot().hasFailed().hasTerm(7);
    assertThat(spans).raft().leaderElection().isChildOf(outer).hasNotFailed().hasTerm(8);
    assertThat(spans).span("GET /leader").linksTo(outer);
    assertThatThrownBy(() -> assertThat(spans).span("GET /leader").isChildOf(outer))
        .hasMessageContaining("without the parent " + outer.getSpanId());
  }

  @Test
  void parallelTestsAreIsolated() {
    assertThat(runTogether(selectMethod(EachItsOwn.class, "seesOneSpan"), 2))
        .haveExactly(2, finishedSuccessfully());
  }

  @Test
  void parallelTestsWithASharedExtensionFail() {
    assertThat(runTogether(selectMethod(Shared.class, "waits"), 3))
        .haveExactly(2, finishedWithFailure(instanceOf(ExtensionConfigurationException.class)));
  }

  @Test
  void theGlobalOpenTelemetryIsUsedByOneTestAtATime() {
    run(selectClass(Global.class)).assertStatistics(stats -> stats.started(4).succeeded(4));
    assertThat(GlobalOpenTelemetry.isSet()).isFalse();
  }

  /**
   * Gives each repetition a thread, since JUnit's pool may leave one queued while another waits.
   */
  private static List<Event> runTogether(DiscoverySelector test, int repetitions) {
    List<CompletableFuture<Events>> runs =
        IntStream.range(0, repetitions)
            .mapToObj(i -> selectIteration(test, i))
            .map(
                each ->
                    CompletableFuture.supplyAsync(() -> run(each), it -> new Thread(it).start()))
            .toList();
    return runs.stream().flatMap(each -> each.join().stream()).toList();
  }

  private static Events run(DiscoverySelector tests) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(tests)
        .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
        .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent")
        .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
        .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "4")
        .execute()
        .testEvents();
  }

  /** Runs two tests at once; each waits until the other has recorded, too. */
  static class EachItsOwn {
    private static final CountDownLatch BOTH = new CountDownLatch(2);

    @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

    @RepeatedTest(2)
    void seesOneSpan() throws InterruptedException {
      new Candidate(spans.meshspan(), "node-1").campaign(7, 3);
      BOTH.countDown();
      assertThat(BOTH.await(30, TimeUnit.SECONDS)).isTrue();
      assertThat(spans).raft().leaderElection().times(1);
    }
  }

  /**
   * Runs three tests at once with one extension: the first continues until both others have failed.
   */
  static class Shared {
    private static final CountDownLatch OTHERS_ENDED = new CountDownLatch(2);

    @RegisterExtension static final MeshspanExtension SPANS = MeshspanExtension.create();

    @RegisterExtension final AfterEachCallback end = test -> OTHERS_ENDED.countDown();

    @RepeatedTest(3)
    void waits() throws InterruptedException {
      assertThat(OTHERS_ENDED.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  /** Code that uses the global OpenTelemetry. */
  static class Global {
    @RegisterExtension final MeshspanExtension spans = MeshspanExtension.global();

    @RepeatedTest(4)
    void seesOneSpan() {
      new Candidate(Meshspan.global(), "node-1").campaign(7, 3);
      assertThat(spans).raft().leaderElection().times(1);
    }
  }
}
