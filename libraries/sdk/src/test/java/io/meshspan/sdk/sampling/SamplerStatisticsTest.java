package io.meshspan.sdk.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.sampling.SamplingStrategies;
import io.opentelemetry.sdk.extension.trace.jaeger.sampler.JaegerRemoteSampler;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the statistics of all samplers. IDs and arrivals are reproducible by seed. {@code
 * TailSamplingTest} does this for tail sampling.
 */
@Tag("slow")
final class SamplerStatisticsTest {
  private static final int TRACES = 100_000;

  private final SamplerSimulation stage = new SamplerSimulation(20_261_217);
  private final SplittableRandom random = new SplittableRandom(99);

  private int kept(Sampler sampler, String operation) {
    int kept = 0;
    for (int i = 0; i < TRACES; i++) {
      kept += stage.keeps(sampler, operation) ? 1 : 0;
    }
    return kept;
  }

  /** Advances the time to the next of independent arrivals. */
  private void untilTheNext(double perSecond) {
    stage.pass(-Math.log(1 - random.nextDouble()) / perSecond);
  }

  @Test
  void constantSamplersReportZeroAndOne() {
    assertThat(kept(Sampler.alwaysOn(), "any")).isEqualTo(TRACES);
    assertThat(kept(Sampler.alwaysOff(), "any")).isZero();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.001, 0.1, 0.5, 0.9})
  void ratiosOfBothSamplersAreReported(double share) {
    ProbabilityBounds.assertKept(kept(Sampler.traceIdRatioBased(share), "any"), TRACES, share);
    ProbabilityBounds.assertKept(
        kept(new ConsistentSampler(new FixedProbabilityPolicy(share)), "any"), TRACES, share);
  }

  @Test
  void parentBasedAppliesItsRatioOnlyToRoots() {
    Sampler sampler = Sampler.parentBased(Sampler.traceIdRatioBased(0.2));
    ProbabilityBounds.assertKept(kept(sampler, "any"), TRACES, 0.2);
    for (int i = 0; i < TRACES; i++) {
      boolean isParentKept = random.nextBoolean();
      assertThat(stage.continues(sampler, isParentKept)).isEqualTo(isParentKept);
    }
  }

  @Test
  void eachRuleHasItsOwnRatio() {
    Sampler sampler =
        new ConsistentSampler(
            RulePolicy.parse(
                "raft.leader_election=0.9,mesh.*=0.02", new FixedProbabilityPolicy(0.3)));
    Map.of("raft.leader_election", 0.9, "mesh.route_calculation", 0.02, "dao.vote", 0.3)
        .forEach(
            (operation, share) ->
                ProbabilityBounds.assertKept(kept(sampler, operation), TRACES, share));
  }

  @Test
  void probabilitiesOfTheBackendAreReported(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("strategies.json"),
            """
            {"default_strategy": {"type": "probabilistic", "param": 0.05,
             "operation_strategies": [
               {"operation": "raft.leader_election", "type": "probabilistic", "param": 0.7}]}}
            """);
    BackendConfig config =
        BackendConfig.onFreePorts().withSampling(SamplingStrategies.ofFile(file));
    try (Backend backend = Backend.start(config);
        JaegerRemoteSampler sampler =
            JaegerRemoteSampler.builder()
                .setServiceName("shop")
                .setEndpoint("http://127.0.0.1:" + backend.ports().sampling())
                .setPollingInterval(Duration.ofMillis(100))
                .setInitialSampler(Sampler.alwaysOff())
                .build()) {
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> stage.keeps(sampler, "raft.leader_election"));
      ProbabilityBounds.assertKept(kept(sampler, "raft.leader_election"), TRACES, 0.7);
      ProbabilityBounds.assertKept(kept(sampler, "mesh.route_calculation"), TRACES, 0.05);
    }
  }

  @Test
  void rateLimitsReportTheirUseWithoutOperations() {
    RateLimitedSampler sampler = new RateLimitedSampler(10, stage::nanoTime);
    int kept = 0;
    int keptOfRare = 0;
    int seconds = 2_000;
    long end = stage.nanoTime() + seconds * 1_000_000_000L;
    while (stage.nanoTime() < end) {
      untilTheNext(200);
      boolean isRare = random.nextInt(10) == 0;
      if (stage.keeps(sampler, isRare ? "rare" : "often")) {
        kept++;
        keptOfRare += isRare ? 1 : 0;
      }
    }
    // Unused budget requires a second without a trace: e^-200 at this rate.
    assertThat(kept).isBetween(10 * seconds, 10 * (seconds + 1));
    ProbabilityBounds.assertKept(keptOfRare, kept, 0.1);
  }

  @Test
  void adaptiveProbabilitiesAreAppliedAndKeepTheBudget() {
    AdaptivePolicy policy = new AdaptivePolicy(50, stage::nanoTime);
    Sampler sampler = new ConsistentSampler(policy);
    double[] rates = {2_000, 200, 5, 0.2};
    double all = 2_205.2;
    int seconds = 600;
    long settled = stage.nanoTime() + 30_000_000_000L;
    double expected = 0;
    double variance = 0;
    double largest = 1;
    double scaled = 0;
    double varianceScaled = 0;
    int begun = 0;
    int kept = 0;
    while (stage.nanoTime() < settled + seconds * 1_000_000_000L) {
      untilTheNext(all);
      double which = random.nextDouble() * all;
      int operation = 0;
      while (which >= rates[operation]) {
        which -= rates[operation++];
      }
      String name = "operation-" + operation;
      double probability = policy.threshold(name).probability();
      boolean isKept = stage.keeps(sampler, name);
      if (stage.nanoTime() >= settled) {
        begun++;
        kept += isKept ? 1 : 0;
        expected += probability;
        variance += probability * (1 - probability);
        scaled += isKept ? 1 / probability : 0;
        varianceScaled += (1 - probability) / probability;
        largest = Math.max(largest, 1 / probability);
      }
    }
    ProbabilityBounds.assertOff(kept - expected, variance, 1);
    ProbabilityBounds.assertOff(scaled - begun, varianceScaled, largest);
    // The sum of the probabilities only depends on the arrivals.
    assertThat(expected / seconds).isCloseTo(50, within(2.5));
  }
}
