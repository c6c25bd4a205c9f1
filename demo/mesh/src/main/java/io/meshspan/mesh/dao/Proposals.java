package io.meshspan.mesh.dao;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.contract.ContractCall;
import io.meshspan.mesh.contract.RevertedException;
import io.meshspan.mesh.ledger.BlockHeader;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.LedgerBlock;
import io.meshspan.mesh.ledger.Receipt;
import io.meshspan.mesh.ledger.Transaction;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds proposals in blocks. Thread-safe. */
final class Proposals {
  /** More than a voting period. */
  private static final long RECENT_BLOCKS = 200;

  private static final int CAPACITY = 50;

  private final GovernorContract governor;
  private final Deque<Proposal> found = new ArrayDeque<>();
  private Instant latest = Instant.EPOCH;
  private long count;

  Proposals(GovernorContract governor) {
    this.governor = governor;
  }

  void findRecent(Ledger ledger) {
    BlockHeader tip = ledger.tip();
    for (long height = Math.max(1, tip.height() - RECENT_BLOCKS);
        height <= tip.height();
        height++) {
      ledger.block(height).ifPresent(block -> find(block, tip, Map.of()));
    }
  }

  void find(LedgerBlock block, Map<Digest, Receipt> receipts) {
    find(block, block.header(), receipts);
  }

  private void find(LedgerBlock block, BlockHeader state, Map<Digest, Receipt> receipts) {
    for (Transaction transaction : block.transactions()) {
      Receipt receipt = receipts.get(transaction.id());
      if (receipt == null || receipt.isCommitted()) {
        decode(transaction, state).ifPresent(proposal -> add(proposal, block.header().time()));
      }
    }
  }

  /** Returns a proposal that changes one parameter; other proposals are ignored. */
  private Optional<Proposal> decode(Transaction transaction, BlockHeader state) {
    try {
      List<Object> arguments =
          ContractCall.of(transaction)
              .filter(call -> call.contract().equals(governor.address()))
              .flatMap(call -> governor.argumentsOfProposal(call.call()))
              .orElse(List.of());
      if (arguments.isEmpty() || ((List<?>) arguments.get(2)).size() != 1) {
        return Optional.empty();
      }
      BigInteger id = governor.idOf(state, arguments);
      governor.stateOf(state, id); // throws if the proposal was not created
      return governor
          .changeOf((Bytes) ((List<?>) arguments.get(2)).get(0))
          .map(change -> new Proposal(id, change, transaction.trace(), arguments));
    } catch (RevertedException | RuntimeException e) {
      return Optional.empty();
    }
  }

  private synchronized void add(Proposal proposal, Instant at) {
    found.add(proposal);
    count++;
    latest = at;
    if (found.size() > CAPACITY) {
      found.remove();
    }
  }

  synchronized List<Proposal> all() {
    return List.copyOf(found);
  }

  synchronized long count() {
    return count;
  }

  /** Returns the time of the latest proposal's block. */
  synchronized Instant latest() {
    return latest;
  }
}
