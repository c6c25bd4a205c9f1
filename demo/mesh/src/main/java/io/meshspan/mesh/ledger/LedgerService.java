package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Answers requests of neighbours about the ledger. Thread-safe. */
public final class LedgerService {
  /** Fits a frame together with its header. */
  static final int MAX_RESPONSE_BYTES = 31 * 1024;

  private final Ledger ledger;
  private final BooleanSupplier forgesProof;
  private final Meshspan meshspan;

  /**
   * @param forgesProof fault injection: whether a proof is made as if the block had one more
   *     transaction
   */
  public LedgerService(Ledger ledger, BooleanSupplier forgesProof, Meshspan meshspan) {
    this.ledger = ledger;
    this.forgesProof = forgesProof;
    this.meshspan = meshspan;
  }

  /**
   * Answers a request.
   *
   * @param trace context of the requesting span
   * @throws MalformedLedgerException if the request cannot be decoded
   */
  public Bytes answer(NodeId sender, Bytes request, TraceContext trace)
      throws MalformedLedgerException {
    LedgerRequest decoded = LedgerRequest.decode(request);
    if (decoded instanceof LedgerRequest.Blocks range) {
      return serve(sender, range, trace);
    }
    return decoded instanceof LedgerRequest.Proof proof
        ? prove(proof.transactionId(), trace)
        : BlockCodec.encode(ledger.tip());
  }

  private Bytes serve(NodeId sender, LedgerRequest.Blocks range, TraceContext trace) {
    return meshspan
        .ledger()
        .continuing(trace)
        .as(SpanKind.SERVER)
        .stateSync(range.from(), range.to())
        .call(
            span -> {
              List<LedgerBlock> blocks = blocks(range);
              Bytes response = ResponseCodec.encodeBlocks(blocks);
              span.syncPeer(sender.toString()).syncBlocks(blocks.size()).syncSize(response.size());
              return response;
            });
  }

  private List<LedgerBlock> blocks(LedgerRequest.Blocks range) {
    List<LedgerBlock> blocks = new ArrayList<>();
    int bytes = 0;
    for (long height = range.from(); height <= range.to(); height++) {
      Optional<LedgerBlock> block = ledger.block(height);
      int size = block.map(each -> BlockCodec.encode(each).size()).orElse(0);
      if (block.isEmpty() || bytes + size > MAX_RESPONSE_BYTES) {
        break;
      }
      blocks.add(block.get());
      bytes += size + Integer.BYTES;
    }
    return blocks;
  }

  private Bytes prove(Digest transactionId, TraceContext trace) {
    return ResponseCodec.encodeProof(
        ledger.blockOf(transactionId).map(block -> prove(block, transactionId, trace)));
  }

  private ResponseCodec.InclusionProof prove(
      LedgerBlock block, Digest transactionId, TraceContext trace) {
    List<Transaction> transactions = new ArrayList<>(block.transactions());
    if (forgesProof.getAsBoolean()) {
      transactions.add(transactions.get(0));
    }
    int index = transactions.stream().map(Transaction::id).toList().indexOf(transactionId);
    MerkleProof proof = MerkleTree.ofTransactions(transactions).proof(index);
    return meshspan
        .ledger()
        .continuing(trace)
        .merkleProof(proof.leaf().toString())
        .call(
            span -> {
              boolean isValid = proof.leadsTo(block.header().transactionsRoot());
              span.merkleDepth(proof.path().size()).merkleValid(isValid);
              return new ResponseCodec.InclusionProof(block.height(), proof);
            });
  }
}
