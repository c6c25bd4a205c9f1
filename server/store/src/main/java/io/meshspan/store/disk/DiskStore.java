package io.meshspan.store.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.log.DirectoryLock;
import io.meshspan.log.FileOutput;
import io.meshspan.store.AppendOutcome;
import io.meshspan.store.AppendOutcome.Reason;
import io.meshspan.store.StoreCounts;
import io.meshspan.store.disk.Recovery.Skipped;
import io.meshspan.store.memtable.ChunkPool;
import io.meshspan.store.model.Span;
import io.meshspan.store.segment.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The embedded, log-structured store. Acknowledged spans survive a kill of the process; only the
 * most recent spans are held in memory. Thread-safe.
 *
 * <pre>{@code
 * try (DiskStore store = DiskStore.open(directory, DiskStoreOptions.standard())) {
 *   store.append(batch); // durable once this returns Stored
 * }
 * }</pre>
 *
 * <p>Spans are visible once they are in the log. If the disk is full, batches are refused with
 * {@link Reason#FULL} and may be retried; queries still work.
 */
public final class DiskStore extends SnapshotQueries {
  /** A segment covers at most 1/{@code MIN_SEGMENTS} of the retention's size and age. */
  static final int MIN_SEGMENTS = 8;

  /** How long a batch waits for the flush of a memtable before it is refused. */
  private static final Duration MAX_FLUSH_WAIT = Duration.ofSeconds(2);

  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration SIDECAR_INTERVAL = Duration.ofSeconds(1);

  final Compaction compaction;
  final SidecarBuilder sidecarBuilder;
  private final DirectoryLock lock;
  private final PendingDeletes deletes;
  private final StoreFiles files;
  private final SegmentFiles segments;
  private final StoredCalls storedCalls;
  private final AtomicReference<Snapshot> snapshot = new AtomicReference<>();
  private final GroupCommit commits;
  private final Recovery recovery;
  private final Consumer<Throwable> onFlushFailure;
  private final BackgroundTasks tasks = new BackgroundTasks();
  private final ReentrantLock flushing = new ReentrantLock();

  private DiskStore(
      Path directory,
      DiskStoreOptions options,
      FileOperations disk,
      DirectoryLock lock,
      Clock clock,
      Duration maxFlushWait,
      Function<String, Consumer<Throwable>> monitors)
      throws IOException {
    this.lock = lock;
    onFlushFailure = monitors.apply("flush");
    deletes = new PendingDeletes(disk, clock);
    files = new StoreFiles(directory);
    files.leftovers().forEach(deletes::delete);
    segments = new SegmentFiles(files, disk, deletes, clock);
    List<Skipped> skipped = new ArrayList<>();
    List<Segment> found = segments.openAll(skipped);
    snapshot.set(
        Snapshot.of(
            new MemTable(options.spansPerTrace(), new ChunkPool()),
            found,
            SegmentOverlaps.read(found, segments.sidecars)));
    storedCalls = new StoredCalls(segments.sidecars);
    sidecarBuilder = new SidecarBuilder(snapshot, segments.sidecars, storedCalls);
    List<Long> logs = files.logs();
    for (long log : logs) {
      skipped.addAll(LogReader.replay(files.log(log), batch -> snapshot.get().append(batch)));
    }
    recovery = new Recovery(snapshot.get().spans(), skipped);
    long maxSegmentBytes = Math.max(1, options.retention().bytes() / MIN_SEGMENTS);
    compaction =
        new Compaction(
            snapshot,
            segments,
            options.retention(),
            clock,
            maxSegmentBytes,
            monitors.apply("merge"));
    commits =
        new GroupCommit(
            snapshot,
            options,
            Math.min(options.memTableBytes(), maxSegmentBytes),
            maxFlushWait,
            clock,
            new WriteAheadLog(files, disk, deletes, files.lastNumber()),
            files.logBytes(),
            logs.isEmpty()
                ? Instant.MAX
                : Files.getLastModifiedTime(files.log(logs.get(0))).toInstant(),
            () -> tasks.start(this::flush));
  }

  /**
   * Opens or creates a store, and replays its write-ahead logs.
   *
   * @throws IOException if another store has it open, if it cannot be read or written, or if a
   *     newer Meshspan wrote it
   */
  public static DiskStore open(Path directory, DiskStoreOptions options) throws IOException {
    return open(directory, options, task -> failure -> {});
  }

  /**
   * Like {@link #open(Path, DiskStoreOptions)}, and reports the failures of background tasks.
   *
   * @param monitors returns the receiver of a task's failures by the task's name; a receiver must
   *     not throw
   */
  public static DiskStore open(
      Path directory, DiskStoreOptions options, Function<String, Consumer<Throwable>> monitors)
      throws IOException {
    return open(
        directory, options, FileOutput::ofFile, Clock.systemUTC(), MAX_FLUSH_WAIT, monitors);
  }

  static DiskStore open(
      Path directory,
      DiskStoreOptions options,
      FileOperations disk,
      Clock clock,
      Duration maxFlushWait,
      Function<String, Consumer<Throwable>> monitors)
      throws IOException {
    Files.createDirectories(directory);
    DirectoryLock lock = lock(directory);
    try {
      DiskStore store =
          new DiskStore(directory, options, disk, lock, clock, maxFlushWait, monitors);
      if (options.durability() instanceof Durability.Interval interval) {
        store.tasks.repeat(
            "syncing the log", interval.every(), store.commits::sync, monitors.apply("sync"));
      }
      store.tasks.repeat(
          "maintenance", MAINTENANCE_INTERVAL, store::maintain, monitors.apply("maintenance"));
      store.tasks.repeat(
          "indexing segments",
          SIDECAR_INTERVAL,
          store.sidecarBuilder::run,
          monitors.apply("index"));
      store.commits.freezeIfFull();
      return store;
    } catch (IOException | RuntimeException | Error e) {
      lock.close();
      throw e;
    }
  }

  private static DirectoryLock lock(Path directory) throws IOException {
    Path owner = directory.resolve("owner");
    Optional<DirectoryLock> lock = DirectoryLock.tryLock(directory, "io.meshspan.store.disk");
    if (lock.isEmpty()) {
      String name = Files.exists(owner) ? Files.readString(owner, UTF_8).strip() : "a process";
      throw new StoreInUseException(
          "the store %s is in use by %s; end that process or choose another directory"
              .formatted(directory, name));
    }
    try {
      Files.writeString(
          owner, "process " + ProcessHandle.current().pid() + " since " + Instant.now() + "\n");
      return lock.get();
    } catch (IOException e) {
      lock.get().close();
      throw e;
    }
  }

  /** The result of recovery when the store was opened. */
  public Recovery recovery() {
    return recovery;
  }

  /** The current error of logging, flushing or compaction; empty if there is none. */
  public Optional<String> writeError() {
    return Stream.of(commits.error(), compaction.error())
        .filter(error -> !error.isEmpty())
        .findFirst();
  }

  /**
   * A problem with stored files that does not prevent writing: a damaged part of a segment,
   * unneeded files that cannot be deleted, a failing background task, or a merge that was given up.
   */
  public Optional<String> fileWarning() {
    for (Segment segment : snapshot().segments()) {
      for (Segment.DamagedBlock block : segment.damagedBlocks()) {
        return Optional.of(
            "segment %s: %d bytes from byte %d on are damaged; queries skip the spans in them"
                .formatted(segment.path(), block.length(), block.offset()));
      }
    }
    return deletes.warning().or(tasks::error).or(compaction::warning);
  }

  /** The size of all segments and their sidecars in bytes, without the logs. */
  public long segmentBytes() {
    return snapshot().segments().stream().mapToLong(segments::bytes).sum();
  }

  /**
   * The size of all segments and logs in bytes, including files that could not be deleted yet.
   *
   * @throws IOException if the directory cannot be read
   */
  public long bytes() throws IOException {
    return segmentBytes() + files.logBytes() + deletes.bytes();
  }

  /** The number of spans in segments, without those that are only in memory and logs. */
  public long segmentSpans() {
    return snapshot().segments().stream().mapToLong(Segment::spans).sum();
  }

  @Override
  Snapshot snapshot() {
    return snapshot.get();
  }

  @Override
  StoredCalls storedCalls() {
    return storedCalls;
  }

  @Override
  Sidecars sidecars() {
    return segments.sidecars;
  }

  @Override
  public AppendOutcome append(List<Span> batch) {
    return commits.append(List.copyOf(batch));
  }

  /** Writes frozen memtables as segments and deletes their logs. */
  private void flush() {
    // Rechecked after the lock is released: another memtable may have been frozen meanwhile.
    while (!snapshot().frozen().isEmpty() && flushing.tryLock()) {
      String error = "";
      try {
        MemTable frozen = snapshot().frozen().get(0);
        long lastLog = commits.lastFrozenLog();
        List<Segment> written = segments.write(frozen);
        synchronized (snapshot) {
          snapshot.updateAndGet(current -> current.flushed(written));
        }
        frozen.release();
        for (long log : files.logs()) {
          if (log <= lastLog) {
            deletes.delete(files.log(log));
          }
        }
      } catch (IOException | RuntimeException | Error e) {
        // The logs stay, and maintenance tries again.
        onFlushFailure.accept(e);
        error = "no segment can be written: " + e;
      } finally {
        flushing.unlock();
      }
      commits.flushed(error);
      if (!error.isEmpty()) {
        return;
      }
    }
    compaction.run();
  }

  /**
   * Periodic maintenance: retries failed deletes and writes, flushes an old memtable, and compacts.
   */
  void maintain() {
    deletes.retry();
    commits.maintain();
    if (!snapshot().frozen().isEmpty()) {
      tasks.start(this::flush);
    }
    compaction.run();
  }

  @Override
  public StoreCounts counts() {
    Snapshot now = snapshot();
    return new StoreCounts(
        now.spans(), now.traces(), now.spansDropped(), now.records(), now.recordsDropped());
  }

  @Override
  public void close() {
    compaction.stop(); // first, because a flush triggers merges
    sidecarBuilder.stop();
    if (commits.close()) {
      tasks.close();
      try {
        sidecarBuilder.writeOverlaps();
      } catch (UncheckedIOException e) {
        // They are computed again after the next start.
      }
      try {
        lock.close();
      } catch (IOException e) {
        // The operating system releases it with the process.
      }
    }
  }
}
