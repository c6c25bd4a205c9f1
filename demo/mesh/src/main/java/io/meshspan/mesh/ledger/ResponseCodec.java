package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;
import java.util.List;
import java.util.Optional;

/** Encodes responses to {@link LedgerRequest}s. */
final class ResponseCodec {
  private ResponseCodec() {}

  static Bytes encodeBlocks(List<LedgerBlock> blocks) {
    return new LedgerWriter()
        .list(blocks, (out, block) -> out.bytes(BlockCodec.encode(block)))
        .toBytes();
  }

  static List<LedgerBlock> decodeBlocks(Bytes bytes) throws MalformedLedgerException {
    return LedgerReader.read(
        bytes, "answer", in -> in.list(each -> BlockCodec.decodeBlock(each.bytes())));
  }

  /**
   * A proof that a block contains a transaction.
   *
   * @param height height of the block
   */
  record InclusionProof(long height, MerkleProof proof) {}

  static Bytes encodeProof(Optional<InclusionProof> inclusion) {
    if (inclusion.isEmpty()) {
      return Bytes.empty();
    }
    MerkleProof proof = inclusion.get().proof();
    return new LedgerWriter()
        .int64(inclusion.get().height())
        .digest(proof.leaf())
        .uint16(proof.index())
        .uint16(proof.size())
        .list(proof.path(), LedgerWriter::digest)
        .toBytes();
  }

  static Optional<InclusionProof> decodeProof(Bytes bytes) throws MalformedLedgerException {
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    return LedgerReader.read(
        bytes,
        "proof",
        in -> {
          long height = in.int64();
          MerkleProof proof =
              new MerkleProof(in.digest(), in.uint16(), in.uint16(), in.list(LedgerReader::digest));
          return Optional.of(new InclusionProof(height, proof));
        });
  }
}
