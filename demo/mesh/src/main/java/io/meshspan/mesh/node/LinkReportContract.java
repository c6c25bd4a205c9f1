package io.meshspan.mesh.node;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.contract.Address;
import io.meshspan.mesh.contract.CompiledContract;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.contract.RevertedException;
import io.meshspan.mesh.contract.Wallet;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.Receipt;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.MeshLink;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * This node's calls to the contract of link reports, and their failures. The call of a report is
 * named after its link, {@code report node-1--node-2}, since its success depends on that link.
 * Thread-safe.
 */
final class LinkReportContract {
  static final String SETTLE = "settle";

  private static final long REPORT_GAS = 200_000;
  private static final long CLEARING_GAS = 1_500_000;

  /** Enough for about thirty reports: reading one from cold storage costs 2,100. */
  private static final long SUM_GAS = 100_000;

  /** The maximum after {@link #raiseGas}. */
  private static final long MAX_SUM_GAS = 2 * SUM_GAS;

  /** Pays for the bytes of a report (about 22,000) and its reads, but not for its writes. */
  private static final long TOO_LITTLE_GAS = 35_000;

  private static final long CLEARED = 100;
  private static final String OUT_OF_GAS = "out of gas";
  private static final double MICROS_PER_MILLI = 1_000;
  private static final double PER_MILLE = 1_000;

  private final Wallet wallet;
  private final Address contract;
  private final EvmExecution evm;
  private final Ledger ledger;
  private final NodeFaults faults;
  private final CompiledContract reports = CompiledContract.load(CompiledContract.REPORTS);
  private final SortedMap<String, CallFailures> failures = new TreeMap<>();
  private final Map<String, Bytes> latest = new TreeMap<>();
  private final Set<String> held = new TreeSet<>();
  private volatile long sumGas = SUM_GAS;

  /**
   * The failures of one call since they were last taken.
   *
   * @param reverted number of reverts by the contract
   * @param outOfGas number of calls that ran out of gas
   */
  record CallFailures(int reverted, int outOfGas) {
    private CallFailures with(Receipt receipt) {
      if (receipt.isCommitted() || receipt.isRejected()) {
        return this;
      }
      return receipt.reason().startsWith(OUT_OF_GAS)
          ? new CallFailures(reverted, outOfGas + 1)
          : new CallFailures(reverted + 1, outOfGas);
    }
  }

  LinkReportContract(
      Wallet wallet, Address contract, EvmExecution evm, Ledger ledger, NodeFaults faults) {
    this.wallet = wallet;
    this.contract = contract;
    this.evm = evm;
    this.ledger = ledger;
    this.faults = faults;
  }

  static String nameOf(MeshLink link) {
    return "report " + link;
  }

  /** Updates the report of a link without submitting it, for {@link #wouldSucceed}. */
  synchronized void update(MeshLink link, LinkQuality quality) {
    latest.put(nameOf(link), callOf(link, quality));
  }

  CompletableFuture<Receipt> report(MeshLink link, LinkQuality quality) {
    update(link, quality);
    return call(nameOf(link), callOf(link, quality), REPORT_GAS);
  }

  private Bytes callOf(MeshLink link, LinkQuality quality) {
    Bytes name = Digest.sha256(Bytes.of(link.toString().getBytes(StandardCharsets.UTF_8))).bytes();
    BigInteger rtt = BigInteger.valueOf(Math.round(quality.rttMillis() * MICROS_PER_MILLI));
    BigInteger loss = BigInteger.valueOf(Math.round(quality.loss() * PER_MILLE));
    return reports.function("report").call(List.of(name, rtt, loss));
  }

  CompletableFuture<Receipt> settle() {
    return call(SETTLE, reports.function(SETTLE).call(List.of()), sumGas);
  }

  /** Deletes the latest reports, usually all, which makes {@code settle} cheap again. */
  CompletableFuture<Receipt> clear() {
    Bytes call = reports.function("clear").call(List.of(BigInteger.valueOf(CLEARED)));
    return call("clear", call, CLEARING_GAS).thenApply(this::resetGas);
  }

  private synchronized Receipt resetGas(Receipt cleared) {
    if (cleared.isCommitted()) {
      sumGas = SUM_GAS;
    }
    return cleared;
  }

  private CompletableFuture<Receipt> call(String name, Bytes call, long gas) {
    return wallet
        .call(contract, call, gasLimit(gas))
        .thenApply(receipt -> recordFailure(name, receipt));
  }

  private long gasLimit(long gas) {
    return faults.hits(NodeFault.OUT_OF_GAS) ? Math.min(gas, TOO_LITTLE_GAS) : gas;
  }

  private synchronized Receipt recordFailure(String name, Receipt receipt) {
    failures.put(name, failures.getOrDefault(name, new CallFailures(0, 0)).with(receipt));
    return receipt;
  }

  /** Returns and resets the failures, by call. */
  synchronized SortedMap<String, CallFailures> takeFailures() {
    SortedMap<String, CallFailures> taken = new TreeMap<>(failures);
    failures.clear();
    return taken;
  }

  /** Doubles the gas of {@code settle}; false for other calls and at the maximum. */
  synchronized boolean raiseGas(String call) {
    if (!call.equals(SETTLE) || sumGas >= MAX_SUM_GAS) {
      return false;
    }
    sumGas = Math.min(MAX_SUM_GAS, 2 * sumGas);
    return true;
  }

  /** Suspends a call; false if it was suspended. */
  synchronized boolean hold(String call) {
    return held.add(call);
  }

  /** Resumes a call; false if it was not suspended. */
  synchronized boolean resume(String call) {
    return held.remove(call);
  }

  synchronized Set<String> held() {
    return Set.copyOf(held);
  }

  synchronized boolean isHeld(MeshLink link) {
    return held.contains(nameOf(link));
  }

  /** Whether the call would succeed now, by a simulated execution. */
  boolean wouldSucceed(String name) {
    Bytes call;
    synchronized (this) {
      call = latest.get(name);
    }
    try {
      if (call != null) {
        evm.simulate(ledger.tip(), wallet.address(), contract, call);
      }
      return true;
    } catch (RevertedException e) {
      return false;
    }
  }
}
