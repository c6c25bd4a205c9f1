package io.meshspan.store.disk;

import io.meshspan.log.FrameReader;
import io.meshspan.log.FrameReader.Frame;
import io.meshspan.store.disk.Recovery.Skipped;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Replays the batches of a log. */
final class LogReader {
  private LogReader() {}

  /** Passes each readable batch to a consumer and returns the byte ranges that were skipped. */
  static List<Skipped> replay(Path path, Consumer<List<Span>> batches) throws IOException {
    List<Skipped> skipped = new ArrayList<>();
    String name = String.valueOf(path.getFileName());
    long readTo = 0;
    try (FrameReader reader = new FrameReader(WriteAheadLog.FORMAT, path)) {
      Optional<Frame> next = reader.next(0);
      while (next.isPresent()) {
        Frame frame = next.get();
        if (frame.body()[0] != BatchWriter.VERSION || frame.body()[1] != BatchWriter.CODEC) {
          throw new IOException(
              path + " was written by a newer Meshspan; open it with that version or a later one");
        }
        Optional<List<Span>> batch = BatchReader.read(frame.body());
        if (batch.isPresent()) {
          if (frame.position() > readTo) {
            skipped.add(new Skipped(name, readTo, frame.position() - readTo));
          }
          batches.accept(batch.get());
          readTo = frame.end();
        }
        next = reader.next(frame.end());
      }
      if (reader.length() > readTo) {
        skipped.add(new Skipped(name, readTo, reader.length() - readTo));
      }
    }
    return skipped;
  }
}
