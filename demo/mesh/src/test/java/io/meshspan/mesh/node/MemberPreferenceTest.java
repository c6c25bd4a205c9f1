package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.dao.Parameter;
import io.meshspan.mesh.dao.ParameterChange;
import io.meshspan.mesh.link.LinkQuality;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberPreferenceTest {
  private static final Map<Parameter, Long> IN_FORCE =
      Map.of(Parameter.LOSS_WEIGHT, 1000L, Parameter.RTT_LIMIT, 250_000L);
  private static final ParameterChange RAISED = new ParameterChange(Parameter.LOSS_WEIGHT, 2000);
  private static final ParameterChange LOWERED = new ParameterChange(Parameter.LOSS_WEIGHT, 500);
  private static final ParameterChange TIGHT = new ParameterChange(Parameter.RTT_LIMIT, 60_000);

  @Test
  void aNodeWithoutLossAbstainsFromAHigherWeightAndVotesForALowerOne() {
    MemberPreference node = with(new LinkQuality(4, 1, 0));
    assertThat(node.choose(RAISED)).isEqualTo(VoteChoice.ABSTAIN);
    assertThat(node.choose(LOWERED)).isEqualTo(VoteChoice.FOR);
  }

  @Test
  void aNodeWithLossVotesForAHigherWeight() {
    MemberPreference node = with(new LinkQuality(4, 1, 0), new LinkQuality(4, 1, 0.2));
    assertThat(node.choose(RAISED)).isEqualTo(VoteChoice.FOR);
    assertThat(node.choose(LOWERED)).isEqualTo(VoteChoice.AGAINST);
  }

  @Test
  void aNodeVotesAgainstALimitBelowItsSlowestLink() {
    assertThat(with(new LinkQuality(4, 1, 0)).choose(TIGHT)).isEqualTo(VoteChoice.FOR);
    assertThat(with(new LinkQuality(4, 1, 0), new LinkQuality(92, 1, 0)).choose(TIGHT))
        .isEqualTo(VoteChoice.AGAINST);
  }

  @Test
  void proposalsAlternateBetweenParametersAndValues() {
    MemberPreference node = with();
    assertThat(node.nextProposal(0, IN_FORCE)).isEqualTo(RAISED);
    assertThat(node.nextProposal(2, Map.of(Parameter.LOSS_WEIGHT, 2000L)))
        .isEqualTo(new ParameterChange(Parameter.LOSS_WEIGHT, 1000));
    assertThat(node.nextProposal(1, IN_FORCE)).isEqualTo(TIGHT);
    assertThat(node.nextProposal(3, Map.of(Parameter.RTT_LIMIT, 60_000L)))
        .isEqualTo(new ParameterChange(Parameter.RTT_LIMIT, 250_000));
  }

  private static MemberPreference with(LinkQuality... links) {
    return new MemberPreference(() -> List.of(links), () -> IN_FORCE);
  }
}
