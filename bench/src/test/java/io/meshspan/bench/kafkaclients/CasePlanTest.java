package io.meshspan.bench.kafkaclients;

import static io.meshspan.bench.faults.TestFindings.finding;
import static io.meshspan.bench.faults.TestFindings.reported;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.junit.jupiter.api.Test;

class CasePlanTest {
  private final List<CasePlan> plans = draw(1);
  private final CasePlan stuck = planOf(ClientCase.STUCK_PARTITION);

  @Test
  void theSeedDecidesThePlansAndNoTwoCasesShareAName() {
    assertThat(plans).isEqualTo(draw(1)).isNotEqualTo(draw(2));
    assertThat(plans).extracting(CasePlan::topic).doesNotHaveDuplicates();
    assertThat(plans).extracting(plan -> plan.group().name()).doesNotHaveDuplicates();
  }

  @Test
  void expectsACauseWithTheKindTheSubjectAndTheDetail() {
    String group = stuck.group().name();
    assertThat(reported(about(group))).allMatch(stuck.expected()::matches);
    assertThat(
            reported(
                about(group).put("kind", "lagging-group"),
                about(group).put("sentence", stuck.topic() + "-0"),
                about(group).put("cause", 7),
                about(group).put("withdrawn", true),
                about(planOf(ClientCase.SLOW_GROUP).group().name())))
        .noneMatch(stuck.expected()::matches);
  }

  private ObjectNode about(String group) {
    return finding("stuck-consumer", group, 130).put("sentence", stuck.detail());
  }

  private static List<CasePlan> draw(long seed) {
    return CasePlan.draw(ClientCase.drawn(), List.of(GroupProtocol.CLASSIC), seed);
  }

  private CasePlan planOf(ClientCase type) {
    return plans.stream().filter(plan -> plan.type() == type).findFirst().orElseThrow();
  }
}
