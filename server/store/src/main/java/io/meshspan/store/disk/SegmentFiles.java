package io.meshspan.store.disk;

import io.meshspan.log.FileOutput;
import io.meshspan.store.disk.Recovery.Skipped;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.segment.DamagedSegmentException;
import io.meshspan.store.segment.Segment;
import io.meshspan.store.segment.SegmentLineage;
import io.meshspan.store.segment.SegmentWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Opens, writes and deletes the files of segments. Thread-safe. */
final class SegmentFiles {
  final Sidecars sidecars;
  private final StoreFiles files;
  private final FileOperations disk;
  private final PendingDeletes deletes;
  private final Clock clock;
  private final AtomicLong lastNumber;

  SegmentFiles(StoreFiles files, FileOperations disk, PendingDeletes deletes, Clock clock)
      throws IOException {
    this.files = files;
    this.disk = disk;
    this.deletes = deletes;
    this.clock = clock;
    this.sidecars = new Sidecars(disk, deletes);
    this.lastNumber = new AtomicLong(files.lastNumber());
  }

  /**
   * Opens all segments and deletes those that were merged into others.
   *
   * @param skipped receives the segments that cannot be read; their files stay, for repair
   */
  List<Segment> openAll(List<Skipped> skipped) throws IOException {
    List<Segment> all = new ArrayList<>();
    Set<Long> replaced = new HashSet<>();
    for (Path path : files.segments()) {
      try {
        Segment segment = Segment.open(path, StoreFiles.number(path));
        all.add(segment);
        replaced.addAll(segment.lineage().replaces());
      } catch (DamagedSegmentException e) {
        String name = path.getParent().getFileName() + "/" + path.getFileName();
        skipped.add(new Skipped(name, 0, Files.size(path)));
      }
    }
    all.stream().filter(segment -> replaced.contains(segment.number())).forEach(this::delete);
    all.removeIf(segment -> replaced.contains(segment.number()));
    sidecars.open(all, files.inHours());
    return all;
  }

  /** Flushes a memtable to a new segment and syncs it. */
  Segment write(MemTable memTable) throws IOException {
    return write(
        files.hour(clock.instant()),
        writer -> {
          for (TraceId trace : memTable.oldestFirst()) {
            writer.add(trace, memTable.spansOf(trace));
          }
          return new SegmentLineage(memTable.newTraces(), 0, List.of(), memTable.revisedTraces());
        });
  }

  /** Writes a segment to the directory of an hour. */
  Segment write(Path hour, Content content) throws IOException {
    long number = lastNumber.incrementAndGet();
    Path path = files.newSegment(hour, number);
    Path unfinished = StoreFiles.unfinished(path);
    try {
      try (FileOutput output = disk.create(unfinished);
          SegmentWriter writer = new SegmentWriter(output::write)) {
        writer.finish(content.writeTo(writer));
        output.sync();
      }
      StoreFiles.publish(path);
      Segment segment = Segment.open(path, number);
      sidecars.register(segment);
      return segment;
    } catch (IOException | RuntimeException | Error e) {
      deletes.delete(unfinished);
      deletes.delete(path); // its spans will be written again
      throw e;
    }
  }

  /** Adds traces to a segment. */
  interface Content {
    SegmentLineage writeTo(SegmentWriter writer) throws IOException;
  }

  /** The size of a segment with its sidecars. */
  long bytes(Segment segment) {
    return segment.bytes() + sidecars.bytes(segment);
  }

  void delete(Segment segment) {
    sidecars.delete(segment);
    deletes.delete(segment.path());
  }
}
