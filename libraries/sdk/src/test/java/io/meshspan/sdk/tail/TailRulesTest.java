package io.meshspan.sdk.tail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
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
  void aBoundKeepsOnlyGreaterNumbers() {
    KeepRule.Value value = KeepRule.parse("ebpf.*[ebpf.events.lost>0]").attribute().orElseThrow();

    assertThat(List.<Object>of(0L, 1L, 0.5, -1L, "1"))
        .filteredOn(value::accepts)
        .containsExactly(1L, 0.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a*b", "[x=1]", "raft.commit[term]", "raft.commit[a=1", "a=1", "*", "a[b>c]"})
  void errorsNameTheInvalidPart(String text) {
    assertThatThrownBy(() -> TailRules.parse("errors," + text, 0))
        .hasMessageStartingWith("\"" + text + "\" is invalid; use errors, slow,");
  }
}
