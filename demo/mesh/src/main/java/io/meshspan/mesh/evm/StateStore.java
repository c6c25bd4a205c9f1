package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.bytes.RecordFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest states of a chain, in memory and in a file. The file starts with a snapshot, followed
 * by the changes of each later block. When the changes outgrow the snapshot, the file is replaced
 * by a new one that starts at the oldest state in memory. Thread-safe.
 */
public final class StateStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StateStore.class);

  /** Number of states in memory, as in geth. */
  static final int STATES = 128;

  private static final int SMALLEST_LOG = 4 << 20;
  private static final byte SNAPSHOT = 0;
  private static final byte BLOCK = 1;

  private final WorldState genesis;
  private final Digest genesisRoot;
  private final Path path;
  private final int smallestLog;
  private final Map<Digest, Version> newest = new LinkedHashMap<>();
  private RecordFile file;
  private long snapshotSize;

  /** A state, and the record that derives it from its parent. */
  private record Version(WorldState state, Bytes record) {}

  private StateStore(Path path, WorldState genesis, int smallestLog) throws IOException {
    this.path = path;
    this.genesis = genesis;
    this.genesisRoot = genesis.root();
    this.smallestLog = smallestLog;
    this.file = RecordFile.open(path);
  }

  /**
   * Opens the file, or creates it. Truncates an incomplete record, whose block must be executed
   * again.
   *
   * @param genesis state before the first block; always available
   * @throws IOException if the file cannot be read or written
   */
  public static StateStore open(Path path, WorldState genesis) throws IOException {
    return open(path, genesis, SMALLEST_LOG);
  }

  /**
   * @param smallestLog bytes of changes below which no snapshot is written
   */
  static StateStore open(Path path, WorldState genesis, int smallestLog) throws IOException {
    StateStore store = new StateStore(path, genesis, smallestLog);
    store.restore();
    return store;
  }

  private void restore() throws IOException {
    long position = 0;
    Optional<Bytes> record = file.read(position);
    while (record.isPresent()) {
      restore(record.get());
      position = RecordFile.after(position, record.get());
      record = file.read(position);
    }
    boolean isSound =
        newest.entrySet().stream()
            .allMatch(each -> each.getValue().state.root().equals(each.getKey()));
    if (!isSound) {
      LOG.warn("the states in {} differ from their roots; the blocks are executed again", path);
      newest.clear();
      snapshotSize = 0;
      position = 0;
    }
    file.truncate(position);
  }

  private void restore(Bytes record) {
    ByteBuffer in = ByteBuffer.wrap(record.toArray());
    byte type = in.get();
    Digest root = digest(in);
    if (type == SNAPSHOT) {
      snapshotSize = record.size();
      keep(root, new Version(StateSnapshot.read(in), Bytes.empty()));
      return;
    }
    Optional<WorldState> parent = get(digest(in));
    if (parent.isPresent()) { // a side branch may start before the snapshot
      WorldState state = parent.get();
      while (in.hasRemaining()) {
        state = state.after(in);
      }
      keep(root, new Version(state, record));
    }
  }

  private static Digest digest(ByteBuffer in) {
    return new Digest(Bytes.of(WorldState.read(in, Digest.SIZE)));
  }

  private void keep(Digest root, Version version) {
    newest.put(root, version);
    if (newest.size() > STATES) {
      Iterator<Digest> oldest = newest.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
  }

  /** Returns the state root before the first block. */
  public Digest genesis() {
    return genesisRoot;
  }

  /** Returns the state with this root; empty if it is unknown or too old. */
  public synchronized Optional<WorldState> get(Digest root) {
    return root.equals(genesisRoot)
        ? Optional.of(genesis)
        : Optional.ofNullable(newest.get(root)).map(Version::state);
  }

  /**
   * Stores the state after a block.
   *
   * @param parent root of the previous state
   * @param changes changes of each transaction, in order
   * @return the state's root
   * @throws IOException if the file cannot be written
   */
  public synchronized Digest add(Digest parent, WorldState state, List<Bytes> changes)
      throws IOException {
    Digest root = state.root();
    if (get(root).isEmpty()) {
      int size = changes.stream().mapToInt(Bytes::size).sum();
      ByteBuffer out = ByteBuffer.allocate(1 + 2 * Digest.SIZE + size).put(BLOCK);
      out.put(root.bytes().toArray()).put(parent.bytes().toArray());
      changes.forEach(each -> out.put(each.toArray()));
      Bytes record = Bytes.of(out.array());
      file.append(record);
      keep(root, new Version(state, record));
      if (file.size() - snapshotSize > Math.max(smallestLog, snapshotSize)) {
        writeSnapshot();
      }
    }
    return root;
  }

  private void writeSnapshot() throws IOException {
    Path next = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(next);
    try (RecordFile written = RecordFile.open(next)) {
      boolean isOldest = true;
      for (Map.Entry<Digest, Version> each : newest.entrySet()) {
        Version version = each.getValue();
        written.append(isOldest ? snapshot(each.getKey(), version.state) : version.record);
        snapshotSize = isOldest ? written.size() : snapshotSize;
        isOldest = false;
      }
    }
    file.close(); // Windows cannot replace an open file
    Files.move(next, path, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    file = RecordFile.open(path);
  }

  private static Bytes snapshot(Digest root, WorldState state) {
    return Bytes.of(new byte[] {SNAPSHOT}).concat(root.bytes()).concat(StateSnapshot.write(state));
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
