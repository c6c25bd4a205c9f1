package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ledger.StateSyncSpan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.trace.SpanKind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Requests blocks and proofs from neighbours, and verifies them. Thread-safe. */
public final class LedgerClient {
  private final Ledger ledger;
  private final NeighbourRequests neighbours;
  private final Meshspan meshspan;

  public LedgerClient(Ledger ledger, NeighbourRequests neighbours, Meshspan meshspan) {
    this.ledger = ledger;
    this.neighbours = neighbours;
    this.meshspan = meshspan;
  }

  /**
   * Imports the blocks that a neighbour has beyond this ledger.
   *
   * @return the number of imported blocks
   * @throws IOException if the neighbour does not answer, or its response is malformed
   * @throws InvalidBlockException if it sends an invalid block; those before it are kept
   */
  public long catchUp(NodeId peer) throws IOException, InvalidBlockException {
    return catchUp(peer, ledger);
  }

  /**
   * Executes the newest blocks of a neighbour again, from the state before them, and compares them
   * with this ledger.
   *
   * @param depth number of blocks
   * @return the number of compared blocks
   * @throws IOException if the neighbour does not answer, or its response is malformed
   * @throws InvalidBlockException if it has an invalid block, or another than this ledger
   */
  public long audit(NodeId peer, int depth) throws IOException, InvalidBlockException {
    long from = Math.max(0, ledger.tip().height() - depth);
    Optional<Replica> earlier = ledger.replicaAt(from);
    if (earlier.isEmpty()) {
      return 0;
    }
    long compared = catchUp(peer, earlier.get());
    BlockHeader theirs = earlier.get().tip();
    Optional<LedgerBlock> ours = ledger.block(theirs.height());
    if (ours.isPresent() && !ours.get().header().equals(theirs)) {
      throw new InvalidBlockException(
          "block " + theirs.height() + " of " + peer + " differs from this node's");
    }
    return compared;
  }

  private long catchUp(NodeId peer, BlockImporter importer)
      throws IOException, InvalidBlockException {
    long from = importer.tip().height() + 1;
    Bytes request = new LedgerRequest.Tip().encode();
    Bytes response = neighbours.send(peer, request, TraceContext.current());
    long to = decode(peer, response, BlockCodec::decodeHeader).height();
    if (to < from) {
      return 0;
    }
    StateSyncSpan span = meshspan.ledger().as(SpanKind.CLIENT).stateSync(from, to);
    try (span) {
      return transfer(peer, importer, to, span.syncPeer(peer.toString()));
    }
  }

  private long transfer(NodeId peer, BlockImporter importer, long to, StateSyncSpan span)
      throws IOException, InvalidBlockException {
    long imported = 0;
    long bytes = 0;
    try {
      while (importer.tip().height() < to) {
        long next = importer.tip().height() + 1;
        Bytes request = new LedgerRequest.Blocks(next, to).encode();
        Bytes response = neighbours.send(peer, request, span.trace());
        List<LedgerBlock> blocks = decode(peer, response, ResponseCodec::decodeBlocks);
        if (blocks.isEmpty()) {
          throw new IOException(peer + " no longer has block " + next);
        }
        bytes += response.size();
        for (LedgerBlock block : blocks) {
          importer.importBlock(block);
          imported++;
        }
      }
      return imported;
    } catch (IOException | InvalidBlockException | RuntimeException e) {
      span.failed(e);
      throw e;
    } finally {
      span.syncBlocks(imported).syncSize(bytes);
    }
  }

  /**
   * Requests a proof that a transaction is in a block, and verifies it against this ledger's block
   * header.
   *
   * @return whether the proof is valid; empty if the neighbour does not have the transaction
   * @throws IOException if the neighbour does not answer, or its response is malformed
   */
  public Optional<Boolean> verifyInclusion(NodeId peer, Transaction transaction)
      throws IOException {
    Digest leaf = MerkleTree.leafHash(BlockCodec.encode(transaction));
    return meshspan
        .ledger()
        .merkleProof(leaf.toString())
        .call(
            span -> {
              Bytes request = new LedgerRequest.Proof(transaction.id()).encode();
              Bytes response = neighbours.send(peer, request, span.trace());
              Optional<ResponseCodec.InclusionProof> inclusion =
                  decode(peer, response, ResponseCodec::decodeProof);
              if (inclusion.isEmpty()) {
                span.failed("the neighbour does not have the transaction");
                return Optional.empty();
              }
              MerkleProof proof = inclusion.get().proof();
              boolean isValid =
                  proof.leaf().equals(leaf)
                      && ledger
                          .block(inclusion.get().height())
                          .filter(block -> proof.leadsTo(block.header().transactionsRoot()))
                          .isPresent();
              span.merkleDepth(proof.path().size()).merkleValid(isValid);
              if (!isValid) {
                span.failed("the proof does not lead to the root in the block's header");
              }
              return Optional.of(isValid);
            });
  }

  @FunctionalInterface
  private interface Decoder<T> {
    T decode(Bytes bytes) throws MalformedLedgerException;
  }

  private static <T> T decode(NodeId peer, Bytes response, Decoder<T> decoder) throws IOException {
    try {
      return decoder.decode(response);
    } catch (MalformedLedgerException e) {
      throw new IOException("malformed response from " + peer + ": " + e.getMessage(), e);
    }
  }
}
