package io.meshspan.mesh.dao;

import io.meshspan.api.dao.VoteChoice;
import java.math.BigInteger;
import java.util.Map;

/**
 * Announcements of votes before they are in a block. They do not count; members without a
 * preference follow them. Thread-safe.
 */
public interface StrawPoll {
  /**
   * Announces this member's choice.
   *
   * @param weight voting power of this member, above 0
   */
  void announce(BigInteger proposal, VoteChoice choice, double weight);

  /** Returns the voting power announced for each choice, including this member's. */
  Map<VoteChoice, Double> announced(BigInteger proposal);

  /** Withdraws this member's announcement after the vote. */
  void withdraw(BigInteger proposal);
}
