package io.meshspan.mesh.node;

import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.mesh.autonomic.HealingAction;
import io.meshspan.mesh.autonomic.Reading;
import io.meshspan.mesh.autonomic.Reading.Quantity;
import io.meshspan.mesh.consensus.RaftState;
import io.meshspan.mesh.consensus.ReplicatedSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's progress in the Raft group. A leader that lags transfers leadership, since writes
 * wait until it has applied them. A follower that lags submits and votes on nothing ({@link
 * #isHeldBack}), since its transactions would have outdated nonces.
 */
final class ManagedRaft implements ManagedResource {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedRaft.class);
  private static final String SUBJECT = "raft";

  private final ReplicatedSettings settings;
  private final AtomicBoolean heldBack = new AtomicBoolean();

  ManagedRaft(ReplicatedSettings settings) {
    this.settings = settings;
  }

  @Override
  public List<Reading> read() {
    RaftState raft = settings.state();
    Quantity lag = raft.isLeader() ? Quantity.LEADER_LAG : Quantity.APPLY_LAG;
    return List.of(
        new Reading(Quantity.LEADER_KNOWN, SUBJECT, raft.leader().isPresent() ? 1 : 0),
        new Reading(lag, SUBJECT, raft.applyLag()));
  }

  @Override
  public Optional<ActionOutcome> execute(HealingAction action) {
    return switch (action.kind()) {
      case HAND_OVER -> Optional.of(transferLeadership());
      case HOLD_BACK -> Optional.of(ManagedResource.changed(heldBack.compareAndSet(false, true)));
      case GO_ON -> Optional.of(ManagedResource.changed(heldBack.compareAndSet(true, false)));
      default -> Optional.empty();
    };
  }

  private ActionOutcome transferLeadership() {
    if (!settings.state().isLeader()) {
      return ActionOutcome.SKIPPED;
    }
    try {
      settings.transferLeadership();
      return ActionOutcome.SUCCEEDED;
    } catch (IOException e) {
      LOG.warn("cannot transfer leadership: {}", e.getMessage());
      return ActionOutcome.FAILED;
    }
  }

  boolean isHeldBack() {
    return heldBack.get();
  }
}
