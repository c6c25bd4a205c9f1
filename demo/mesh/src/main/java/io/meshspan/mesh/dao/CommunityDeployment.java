package io.meshspan.mesh.dao;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.contract.Wallet;
import io.meshspan.mesh.ledger.Ledger;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys the community's contracts one by one. Runs on the leader. */
public final class CommunityDeployment {
  private static final Logger LOG = LoggerFactory.getLogger(CommunityDeployment.class);

  private final DeploymentSteps steps;
  private final Wallet wallet;
  private final EvmExecution evm;
  private final Ledger ledger;
  private final AtomicBoolean isPending = new AtomicBoolean();

  /**
   * @param wallet wallet of {@link DeploymentSteps#founder()}
   */
  public CommunityDeployment(
      DeploymentSteps steps, Wallet wallet, EvmExecution evm, Ledger ledger) {
    this.steps = steps;
    this.wallet = wallet;
    this.evm = evm;
    this.ledger = ledger;
  }

  /** Deploys the next contract, unless all are deployed or one is pending. */
  public void step() {
    if (steps.next(evm, ledger.tip()).isEmpty() || !isPending.compareAndSet(false, true)) {
      return;
    }
    // Another node's transaction may use the nonce before this one is signed.
    var unused =
        wallet
            .deploy(nonce -> steps.step(nonce).orElse(Bytes.empty()), DeploymentSteps.GAS)
            .whenComplete(
                (receipt, failure) -> {
                  isPending.set(false);
                  if (failure != null || !receipt.isCommitted()) {
                    String reason = failure == null ? receipt.reason() : failure.toString();
                    LOG.warn("the deployment of a contract failed: {}", reason);
                  }
                });
  }
}
