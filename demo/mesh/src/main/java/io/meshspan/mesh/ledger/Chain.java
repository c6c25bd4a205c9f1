package io.meshspan.mesh.ledger;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.bytes.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The blocks in a file, with an index of their positions in another, so that long chains open
 * quickly. An incomplete or damaged block is truncated, as the log or a neighbour has its
 * transactions. Not thread-safe.
 */
final class Chain implements AutoCloseable {
  /** Number of newest transactions that can be found by ID. */
  private static final int RECENT = 5_000;

  private final RecordFile blocks;
  private final PositionFile positions;
  private final Map<Digest, Long> heights =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Digest, Long> eldest) {
          return size() > RECENT;
        }
      };

  private Chain(RecordFile blocks, PositionFile positions) {
    this.blocks = blocks;
    this.positions = positions;
  }

  /**
   * Opens the files, or creates them. Blocks that do not follow each other are truncated.
   *
   * @param first header of the first block, which is not in the file
   * @throws IOException if the files cannot be read or written
   */
  static Chain open(Path path, BlockHeader first) throws IOException {
    RecordFile blocks = RecordFile.open(path);
    Path index = path.resolveSibling(path.getFileName() + ".index");
    Chain chain = new Chain(blocks, new PositionFile(index));
    chain.restore(first);
    return chain;
  }

  private void restore(BlockHeader first) throws IOException {
    long known = positions.count();
    while (known > 0 && !isAt(positions.get(known - 1), known)) {
      known--; // after a power failure the index may be ahead of the blocks
    }
    boolean isOurs = readAt(0).filter(block -> block.header().follows(first)).isPresent();
    known = isOurs ? known : 0;
    positions.truncate(known);
    BlockHeader last = known == 0 ? first : block(known).header();
    long position = known == 0 ? 0 : after(positions.get(known - 1), block(known));
    Optional<LedgerBlock> next = readAt(position);
    while (next.isPresent() && next.get().header().follows(last)) {
      positions.add(position);
      last = next.get().header();
      position = after(position, next.get());
      next = readAt(position);
    }
    blocks.truncate(position);
    for (long height = Math.max(1, height() - RECENT); height <= height(); height++) {
      Optional<LedgerBlock> block = readAt(positions.get(height - 1));
      if (block.isEmpty()) {
        truncate(height - 1); // damaged; it is made again with later ones
        return;
      }
      index(block.get());
    }
  }

  private boolean isAt(long position, long height) throws IOException {
    return readAt(position).filter(block -> block.height() == height).isPresent();
  }

  /** Returns empty if there is no valid block. */
  private Optional<LedgerBlock> readAt(long position) throws IOException {
    Optional<Bytes> record = blocks.read(position);
    try {
      return record.isEmpty()
          ? Optional.empty()
          : Optional.of(BlockCodec.decodeBlock(record.get()));
    } catch (MalformedLedgerException e) {
      return Optional.empty();
    }
  }

  private static long after(long position, LedgerBlock block) {
    return RecordFile.after(position, BlockCodec.encode(block));
  }

  void append(LedgerBlock block) {
    try {
      positions.add(blocks.append(BlockCodec.encode(block)));
      index(block);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write block " + block.height(), e);
    }
  }

  private void index(LedgerBlock block) {
    block.transactions().forEach(transaction -> heights.put(transaction.id(), block.height()));
  }

  void sync() {
    try {
      blocks.sync();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the ledger's blocks", e);
    }
  }

  /** Removes the blocks above a height. */
  void truncate(long height) throws IOException {
    blocks.truncate(positions.get(height));
    positions.truncate(height);
    heights.values().removeIf(each -> each > height);
  }

  /** Returns the height of the newest block. */
  long height() {
    return positions.count();
  }

  /** Returns the block at a height from 1 on. */
  LedgerBlock block(long height) {
    try {
      return readAt(positions.get(height - 1))
          .orElseThrow(() -> new IOException("the block is damaged"));
    } catch (IOException e) {
      throw new IllegalStateException("cannot read block " + height, e);
    }
  }

  /** Returns the height of the block with a recent transaction. */
  Optional<Long> heightOf(Digest transactionId) {
    return Optional.ofNullable(heights.get(transactionId));
  }

  @Override
  public void close() throws IOException {
    blocks.close();
    positions.close();
  }
}
