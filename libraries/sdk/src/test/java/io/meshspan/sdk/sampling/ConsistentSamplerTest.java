package io.meshspan.sdk.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConsistentSamplerTest {
  private static final int TRACES = 200_000;

  private final SamplerSimulation stage = new SamplerSimulation(4711);

  private static Sampler ratio(double share) {
    return new ConsistentSampler(new FixedProbabilityPolicy(share));
  }

  private static Sampler ruled(String rules, double otherwise) {
    return new ConsistentSampler(RulePolicy.parse(rules, new FixedProbabilityPolicy(otherwise)));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.001, 0.1, 0.5, 0.9, 1})
  void keepsTheConfiguredRatio(double share) {
    Sampler sampler = ratio(share);
    int kept = 0;
    for (int i = 0; i < TRACES; i++) {
      kept += stage.keeps(sampler, "any") ? 1 : 0;
    }
    double sixSigma = 6 * Math.sqrt(TRACES * share * (1 - share));
    assertThat((double) kept).isCloseTo(TRACES * share, within(sixSigma));
  }

  @Test
  void higherRatiosKeepAllTracesOfLowerOnes() {
    Sampler few = ratio(0.1);
    Sampler many = ratio(0.3);
    int keptByFew = 0;
    for (int i = 0; i < 10_000; i++) {
      String traceId = stage.traceId();
      if (SamplerSimulation.isKept(stage.root(few, traceId, "any"))) {
        keptByFew++;
        assertThat(SamplerSimulation.isKept(stage.root(many, traceId, "any"))).as(traceId).isTrue();
      }
    }
    assertThat(keptByFew).isPositive();
  }

  @Test
  void recordsTheThreshold() {
    TraceState others = TraceState.builder().put("vendor", "x").build();
    var kept = stage.root(ratio(1), "any");
    assertThat(kept.getUpdatedTraceState(TraceState.getDefault()).get("ot")).isEqualTo("th:0");
    assertThat(kept.getUpdatedTraceState(others).asMap())
        .containsEntry("vendor", "x")
        .containsEntry("ot", "th:0");

    Sampler quarter = ratio(0.25);
    String traceId = "0000000000000001" + "00" + "ffffffffffffff";
    assertThat(stage.root(quarter, traceId, "any").getUpdatedTraceState(TraceState.getDefault()))
        .extracting(state -> state.get("ot"))
        .isEqualTo("th:c");
  }

  @ParameterizedTest
  @CsvSource({"ffffffffffffff, true", "80000000000000, true", "7fffffffffffff, false"})
  void explicitRandomnessIsUsedAndPropagated(String randomness, boolean isKept) {
    TraceState given = TraceState.builder().put("ot", "rv:" + randomness + ";x:1").build();
    for (int i = 0; i < 100; i++) {
      var result = stage.root(ratio(0.5), given);
      assertThat(SamplerSimulation.isKept(result)).isEqualTo(isKept);
      assertThat(result.getUpdatedTraceState(given).get("ot"))
          .isEqualTo((isKept ? "th:8;" : "") + "rv:" + randomness + ";x:1");
    }
  }

  @Test
  void unusedRandomnessIsNotPropagatedWithTheThreshold() {
    TraceState given = TraceState.builder().put("ot", "rv:00000000000000;x:1").build();
    Span caller =
        Span.wrap(
            SpanContext.create(
                TraceId.getInvalid(), SpanId.getInvalid(), TraceFlags.getDefault(), given));
    try (SdkTracerProvider provider =
        SdkTracerProvider.builder()
            .setSampler(ratio(1))
            .addSpanProcessor(SimpleSpanProcessor.create(InMemorySpanExporter.create()))
            .build()) {
      SpanContext root =
          provider
              .get("test")
              .spanBuilder("any")
              .setParent(Context.root().with(caller))
              .startSpan()
              .getSpanContext();

      assertThat(root.getTraceState().get("ot")).isEqualTo("th:0;x:1");
    }
  }

  @Test
  void keptTracesExtrapolateToAllTraces() {
    // Estimates the number of all traces from the kept ones, with rules of different probabilities.
    Sampler sampler = ruled("often=0.01,seldom=0.5", 1);
    double scaled = 0;
    for (int i = 0; i < TRACES; i++) {
      String operation = i % 10 == 0 ? "seldom" : i % 10 == 1 ? "other" : "often";
      var result = stage.root(sampler, operation);
      if (SamplerSimulation.isKept(result)) {
        String th = result.getUpdatedTraceState(TraceState.getDefault()).get("ot").substring(3);
        long threshold = Long.parseLong((th + "0".repeat(14)).substring(0, 14), 16);
        scaled += 1 / (1 - threshold / (double) (1L << 56));
      }
    }
    // σ² = Σ (1 - p) / p over all traces
    double sigma = Math.sqrt(TRACES * (0.8 * 99 + 0.1 * 1));
    assertThat(scaled).isCloseTo(TRACES, within(6 * sigma));
  }

  @Test
  void childrenFollowTheirParent() {
    assertThat(stage.continues(ratio(0), true)).isTrue();
    assertThat(stage.continues(ratio(1), false)).isFalse();
  }

  @Test
  void theFirstMatchingRuleApplies() {
    Sampler sampler = ruled("raft.leader_election=1, raft.*=0, *=1", 0);
    assertThat(stage.keeps(sampler, "raft.leader_election")).isTrue();
    assertThat(stage.keeps(sampler, "raft.leader_election_2")).isFalse();
    assertThat(stage.keeps(sampler, "raft.commit")).isFalse();
    assertThat(stage.keeps(sampler, "mesh.routing")).isTrue();
    assertThat(stage.keeps(ruled("", 1), "raft.commit")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "raft|\"raft\" is invalid",
        "=1|\"=1\" is invalid",
        "raft.*.x=1|\"raft.*.x=1\" is invalid",
        "raft.*=2|\"raft.*=2\": the probability must be 0 to 1, got \"2\"",
        "raft.*=|\"raft.*=\": the probability must be 0 to 1, got \"\"",
        "a=1,b=NaN|\"b=NaN\": the probability must be 0 to 1, got \"NaN\""
      })
  void errorsNameTheInvalidRule(String rules, String message) {
    assertThatThrownBy(() -> ruled(rules, 1)).hasMessageStartingWith(message);
  }
}
