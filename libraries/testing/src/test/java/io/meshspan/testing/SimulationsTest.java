package io.meshspan.testing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftRole;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

final class SimulationsTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private long now;

  private static void status(Meshspan node, long term, String leader) {
    node.raft().status(term, RaftRole.FOLLOWER).leaderId(leader).close();
  }

  @Test
  void aFailureNamesTheSeedTheNodesAndTheSimulatedTime() {
    assertThatThrownBy(
            () ->
                spans.forEachSeed(
                    1,
                    9,
                    seed -> {
                      spans.useClock(() -> 12_345, MILLISECONDS);
                      status(spans.node("a").start(), seed, "a");
                      status(spans.node("b").start(), seed, seed == 7 ? "b" : "a");
                      assertThat(spans).raft().satisfiesInvariants();
                    }))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("Seed 7 failed: The invariant stale-leader is violated")
        .hasMessageContainingAll("on a at 2000-01-01T00:00:12.345", "on b at");
  }

  @Test
  void anExceptionOfARunNamesItsSeedAndType() {
    assertThatThrownBy(() -> spans.forEachSeed(3, 4, seed -> spans.node("a").stop()))
        .hasMessage(
            "Seed 3 failed: java.lang.IllegalStateException: a does not run. Call start() first.")
        .hasCauseInstanceOf(IllegalStateException.class);
  }

  @Test
  void aRangeWithoutSeedsCannotPass() {
    assertThatIllegalArgumentException().isThrownBy(() -> spans.forEachSeed(1, 0, seed -> {}));
  }

  @Test
  void aSeedGivesTheSameSpansAloneAndAfterOthers() {
    List<List<String>> runs = new ArrayList<>();
    for (long first : List.of(1L, 2L)) {
      spans.forEachSeed(
          first,
          2,
          seed -> {
            spans.useClock(() -> 5, MILLISECONDS);
            status(spans.node("a").start(), 1, "a");
            runs.add(
                spans.spans().stream()
                    .map(it -> it.getSpanContext() + " " + it.getEndEpochNanos() + it.getResource())
                    .toList());
          });
    }

    assertThat(runs.get(1))
        .hasSize(2)
        .isEqualTo(runs.get(2))
        .doesNotContainAnyElementsOf(runs.get(0));
  }

  @Test
  void spansOfOneSimulatedInstantKeepTheirOrder() {
    spans.useClock(() -> now, MILLISECONDS);
    Meshspan node = spans.node("a").start();
    status(node, 2, "a");
    status(node, 1, "a");

    assertThat(spans.spans())
        .extracting(SpanData::getEndEpochNanos)
        .isSorted()
        .doesNotHaveDuplicates();
    assertThatThrownBy(() -> assertThat(spans).raft().satisfiesInvariants())
        .hasMessageContaining("term-regression");
  }

  @Test
  void aSpanLastsForItsSimulatedTime() {
    spans.useClock(() -> now, MILLISECONDS);
    var election = spans.node("a").start().raft().leaderElection(1, "a");
    now += 3_600_000;
    election.close();

    long end = assertThat(spans).raft().leaderElection().span().getEndEpochNanos();
    assertThat(Instant.EPOCH.plusNanos(end)).isEqualTo("2000-01-01T01:00:00Z");
  }

  @Test
  void eachStartIsANewProcessOfTheSameNode() {
    status(spans.node("a").start(), 5, "a");
    status(spans.node("a").start(), 1, "a");

    assertThat(spans).satisfies(Invariant.neverDecreases("t", "raft.status", "raft.term", false));
    assertThatThrownBy(() -> assertThat(spans).raft().satisfiesInvariants())
        .hasMessageContaining("term-regression");
  }

  @Test
  void aStoppedNodeNeedNotAgree() {
    status(spans.node("a").start(), 1, "a");
    status(spans.node("b").start(), 2, "b");
    assertThatThrownBy(() -> assertThat(spans).raft().satisfiesInvariants())
        .hasMessageContaining("has not converged");

    spans.node("a").stop();

    assertThat(spans).raft().satisfiesInvariants();
    assertThatIllegalStateException().isThrownBy(() -> spans.node("a").stop());
  }

  @Test
  void anInvariantWithoutDataIsLoggedOnceForAllSeeds() {
    Logger logger = Logger.getLogger(Invariant.class.getName());
    Thread own = Thread.currentThread();
    List<String> messages = new CopyOnWriteArrayList<>();
    logger.setFilter(
        record -> !own.equals(Thread.currentThread()) || !messages.add(record.getMessage()));
    try {
      spans.forEachSeed(
          1,
          3,
          seed -> {
            status(spans.node("a").start(), 1, "a");
            assertThat(spans).raft().satisfiesInvariants();
          });
    } finally {
      logger.setFilter(null);
    }

    assertThat(messages).singleElement().asString().contains("diverged-replica");
  }

  @Test
  void aSituationThatNoRunReachesFailsTheTest() {
    var failures =
        EngineTestKit.engine("junit-jupiter")
            .selectors(selectClass(RareTerms.class))
            .execute()
            .testEvents()
            .failed()
            .stream()
            .map(
                it ->
                    it.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow());

    assertThat(failures)
        .singleElement()
        .extracting(Throwable::getMessage)
        .asString()
        .startsWith(
            "No run has reached the situation \"term 9\". In the last one: No raft.status has")
        .doesNotContain("term 2");
  }

  /** Runs only in the test above. */
  static final class RareTerms {
    @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

    @Test
    void fails() {
      spans.forEachSeed(
          1,
          3,
          seed -> {
            status(spans.node("a").start(), seed, "a");
            spans.sometimes("term 2", it -> it.raft().status().hasTerm(2));
            spans.sometimes("term 9", it -> it.raft().status().hasTerm(9));
          });
    }
  }
}
