package io.meshspan.mesh.node;

import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.dao.Parameter;
import io.meshspan.mesh.dao.ParameterChange;
import io.meshspan.mesh.dao.VotingPolicy;
import io.meshspan.mesh.link.LinkQuality;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Votes by the quality of the node's own links: it ignores the weight of loss if it has none, and
 * rejects a limit below its slowest link.
 */
record MemberPreference(
    Supplier<Collection<LinkQuality>> links, Supplier<Map<Parameter, Long>> inForce)
    implements VotingPolicy {
  private static final double NOTABLE_LOSS = 0.01;
  private static final double MICROS_PER_MILLI = 1_000;
  private static final long LOW_WEIGHT = 1_000;
  private static final long HIGH_WEIGHT = 2_000;
  private static final long TIGHT_MICROS = 60_000;
  private static final long LOOSE_MICROS = 250_000;

  @Override
  public VoteChoice choose(ParameterChange change) {
    return switch (change.parameter()) {
      case LOSS_WEIGHT -> onLossWeight(change.value());
      case RTT_LIMIT -> slowestMicros() > change.value() ? VoteChoice.AGAINST : VoteChoice.FOR;
    };
  }

  private VoteChoice onLossWeight(long proposed) {
    boolean raised = proposed > inForce.get().getOrDefault(Parameter.LOSS_WEIGHT, LOW_WEIGHT);
    boolean lossy = links.get().stream().anyMatch(link -> link.loss() > NOTABLE_LOSS);
    if (raised) {
      return lossy ? VoteChoice.FOR : VoteChoice.ABSTAIN;
    }
    return lossy ? VoteChoice.AGAINST : VoteChoice.FOR;
  }

  private double slowestMicros() {
    return links.get().stream().mapToDouble(LinkQuality::rttMillis).max().orElse(0)
        * MICROS_PER_MILLI;
  }

  /** Alternates between both parameters and two values of each, to try them out. */
  @Override
  public ParameterChange nextProposal(long number, Map<Parameter, Long> now) {
    if (number % 2 == 0) {
      return new ParameterChange(
          Parameter.LOSS_WEIGHT,
          now.getOrDefault(Parameter.LOSS_WEIGHT, LOW_WEIGHT) > LOW_WEIGHT
              ? LOW_WEIGHT
              : HIGH_WEIGHT);
    }
    boolean loose = now.getOrDefault(Parameter.RTT_LIMIT, LOOSE_MICROS) > TIGHT_MICROS;
    return new ParameterChange(Parameter.RTT_LIMIT, loose ? TIGHT_MICROS : LOOSE_MICROS);
  }
}
