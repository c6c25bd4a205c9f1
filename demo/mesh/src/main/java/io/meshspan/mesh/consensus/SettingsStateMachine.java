package io.meshspan.mesh.consensus;

import io.meshspan.instrumentation.ratis.RatisTracing;
import io.meshspan.mesh.bytes.Bytes;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;

/**
 * The replicated settings. Ratis takes snapshots of them, truncates the log, and starts from the
 * latest snapshot after a restart.
 */
final class SettingsStateMachine extends BaseStateMachine {
  /** Prefix of entries for {@link EntryReader}; no key of a setting starts with it. */
  private static final Bytes READER_PREFIX = Bytes.of(new byte[] {0});

  /** The entry that reads the register. It has no {@code =}, so it is not a write. */
  static final Bytes READ_REGISTER = Bytes.of(new byte[] {'?'});

  /** Entries from one hash of the settings to the next: a few seconds of an idle mesh. */
  private static final int HASH_EVERY = 5;

  private final Map<String, String> settings = new ConcurrentSkipListMap<>();
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
  private final EntryReader reader;
  private final LogObserver observer;
  private final Supplier<RaftFault> fault;
  private volatile LifeCycle.State state = LifeCycle.State.RUNNING;
  private final DataApi data =
      new DataApi() {
        /**
         * The state machine has no data of its own to flush; this call precedes the sync of the
         * log.
         */
        @Override
        public CompletableFuture<Void> flush(long index) {
          observer.beforeSync(index);
          long delay = fault.get().syncDelay().toMillis();
          return delay == 0
              ? CompletableFuture.completedFuture(null)
              : new CompletableFuture<Void>().completeOnTimeout(null, delay, TimeUnit.MILLISECONDS);
        }
      };

  SettingsStateMachine(EntryReader reader, LogObserver observer, Supplier<RaftFault> fault) {
    this.reader = reader;
    this.observer = observer;
    this.fault = fault;
  }

  @Override
  public DataApi data() {
    return data;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage directory)
      throws IOException {
    super.initialize(server, group, directory);
    storage.init(directory);
    load(storage.getLatestSnapshot());
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public long takeSnapshot() throws IOException {
    OptionalLong lastReaderIndex = reader.sync();
    if (lastReaderIndex.isEmpty()) {
      return RaftLog.INVALID_LOG_INDEX; // Ratis tries again after the next entry
    }
    TermIndex last = getLastAppliedTermIndex();
    new SettingsSnapshot(settings(), lastReaderIndex.getAsLong()).write(storage, last);
    return last.getIndex();
  }

  private void load(SingleFileSnapshotInfo snapshot) throws IOException {
    if (snapshot != null) {
      SettingsSnapshot read = SettingsSnapshot.read(snapshot.getFile().getPath());
      settings.clear();
      settings.putAll(read.settings());
      setLastAppliedTermIndex(snapshot.getTermIndex());
      reader.startAfter(read.lastReaderIndex());
    }
  }

  /**
   * Called before a snapshot of the leader is installed, if the leader's log no longer has the
   * entries that this node needs.
   */
  @Override
  public void pause() {
    state = LifeCycle.State.PAUSED;
  }

  @Override
  public void reinitialize() throws IOException {
    load(storage.loadLatestSnapshot());
    state = LifeCycle.State.RUNNING;
  }

  @Override
  public LifeCycle.State getLifeCycleState() {
    return state;
  }

  static byte[] forReader(Bytes content) {
    return READER_PREFIX.concat(content).toArray();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    Bytes content = Bytes.of(entry.getStateMachineLogEntry().getLogData().toByteArray());
    Message reply = Message.EMPTY;
    if (content.startsWith(READER_PREFIX)) {
      reader.onEntry(entry.getIndex(), content.slice(READER_PREFIX.size(), content.size()));
    } else {
      SettingWrite.decode(content.toArray())
          .filter(write -> !write.key().equals(fault.get().skippedKey()))
          .ifPresent(write -> apply(write, entry.getIndex()));
      reply = Message.valueOf(register());
    }
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    observer.applied(entry.getIndex(), RatisTracing.requestOf(transaction));
    return CompletableFuture.completedFuture(reply);
  }

  private void apply(SettingWrite write, long index) {
    boolean isRegister = write.key().equals(RegisterState.KEY);
    settings.put(
        write.key(), isRegister ? RegisterState.encode(index, write.value()) : write.value());
  }

  /** The encoded {@link RegisterState}. */
  String register() {
    return settings.getOrDefault(RegisterState.KEY, RegisterState.EMPTY);
  }

  /** Returns the hash of the settings, or null if none is due at this index. */
  String hashAt(long index) {
    return index % HASH_EVERY == 0 ? "%08x".formatted(settings.toString().hashCode()) : null;
  }

  Map<String, String> settings() {
    return new TreeMap<>(settings);
  }
}
