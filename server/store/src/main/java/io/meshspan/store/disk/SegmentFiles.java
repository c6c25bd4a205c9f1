package io.meshspan.store.disk;

import io.meshspan.log.FileOutput;
import io.meshspan.store.disk.Recovery.Skipped;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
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

  /**
   * Flushes a memtable to a segment of spans and one of log records, and syncs them. Writes no
   * empty segment, and none if it throws.
   */
  List<Segment> write(MemTable memTable) throws IOException {
    List<Segment> written = new ArrayList<>();
    try {
      for (boolean ofRecords : List.of(false, true)) {
        List<TraceId> traces = memTable.oldestFirst(ofRecords);
        Content content =
            writer -> {
              writer.useSmallBlocks(); // searches mostly find recent traces
              for (TraceId id : traces) {
                List<Span> all = memTable.spansOf(id);
                writer.add(
                    id,
                    ofRecords
                        ? all.stream().filter(LogSpans::isLog).toList()
                        : LogSpans.without(all));
              }
              long newTraces = ofRecords ? 0 : memTable.newTraces();
              return new SegmentLineage(newTraces, 0, List.of(), memTable.revisedTraces());
            };
        if (!traces.isEmpty()) {
          written.add(write(files.hour(clock.instant()), ofRecords, content));
        }
      }
      return written;
    } catch (IOException | RuntimeException | Error e) {
      written.forEach(this::delete);
      throw e;
    }
  }

  /** Writes a segment to the directory of an hour. */
  Segment write(Path hour, boolean ofRecords, Content content) throws IOException {
    long number = lastNumber.incrementAndGet();
    Path path = files.newSegment(hour, number, ofRecords);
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
