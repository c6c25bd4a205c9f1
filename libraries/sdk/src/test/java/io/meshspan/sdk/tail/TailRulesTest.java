package io.meshspan.sdk.tail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TailRulesTest {
  @Test
  void parsesValidRules() {
    assertThat(TailRules.parse(" errors, slow ,contract.*[contract.call.outcome=reverted]", 0.5))
        .isEqualTo(
            new TailRules(
                true,
                true,
                List.of(
                    new KeepRule(
                        "contract.",
                        false,
                        Optional.of(new KeepRule.Value("contract.call.outcome", "reverted")))),
                0.5));
    assertThat(TailRules.parse("", 1)).isEqualTo(new TailRules(false, false, List.of(), 1));
  }

  @Test
  void theDefaultKeepsTheSpansThatInvariantsCompareButNotThoseWithoutTheValue() {
    List<KeepRule> rules = TailRules.parse(Settings.TAIL_KEEP.otherwise(), 0).rules();
    Map.of(
            "raft.commit", "raft.state.hash",
            "raft.vote_decision", "raft.candidate.id",
            "contract.call", "contract.result.hash",
            "fl.local_training", "fl.global_model.hash",
            "ledger.block_create", "ledger.block.hash",
            "crdt.status", "crdt.state.hash")
        .forEach(
            (name, key) -> assertThat(rules).as(name).anyMatch(it -> it.matches(span(name, key))));
    assertThat(rules).noneMatch(it -> it.matches(span("raft.commit", "raft.group.id")));
  }

  private static SpanData span(String name, String key) {
    return TestSpanData.builder()
        .setName(name)
        .setKind(SpanKind.INTERNAL)
        .setStatus(StatusData.unset())
        .setStartEpochNanos(1)
        .setEndEpochNanos(2)
        .setHasEnded(true)
        .setAttributes(Attributes.builder().put(key, "a1").build())
        .build();
  }

  @Test
  void aBoundKeepsOnlyGreaterNumbers() {
    KeepRule.Value value = KeepRule.parse("ebpf.*[ebpf.events.lost>0]").attribute().orElseThrow();

    assertThat(List.<Object>of(0L, 1L, 0.5, -1L, "1"))
        .filteredOn(value::accepts)
        .containsExactly(1L, 0.5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a*b", "[x=1]", "raft.commit[]", "raft.commit[a=1", "a=1", "*", "a[b>c]"})
  void errorsNameTheInvalidPart(String text) {
    assertThatThrownBy(() -> TailRules.parse("errors," + text, 0))
        .hasMessageStartingWith("\"" + text + "\" is invalid; use errors, slow,");
  }
}
