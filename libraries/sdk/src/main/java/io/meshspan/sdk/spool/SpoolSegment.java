package io.meshspan.sdk.spool;

import io.meshspan.log.FrameReader;
import io.meshspan.log.FrameReader.Frame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** One file of frames, and how many of its spans were not released. */
final class SpoolSegment {
  private final SpoolDirectory directory;
  private final long number;
  private final Path path;
  private final Map<String, Integer> unreleased = new HashMap<>();
  private final Map<Long, Long> endsOfDamage = new HashMap<>();
  private long length;
  private long offset;

  /**
   * A segment without known content.
   *
   * @param offset of the first frame that was not released
   */
  SpoolSegment(SpoolDirectory directory, long number, long offset) {
    this.directory = directory;
    this.number = number;
    this.path = directory.segment(number);
    this.offset = offset;
  }

  SpoolDirectory directory() {
    return directory;
  }

  long number() {
    return number;
  }

  Path path() {
    return path;
  }

  long length() {
    return length;
  }

  long offset() {
    return offset;
  }

  Map<String, Integer> unreleased() {
    return unreleased;
  }

  boolean isReleased() {
    return offset >= length;
  }

  void appended(Map<String, Integer> spansByType, long newLength) {
    spansByType.forEach((type, spans) -> unreleased.merge(type, spans, Integer::sum));
    length = newLength;
  }

  void released(SpooledBatch batch) {
    batch
        .spansByType()
        .forEach(
            (type, spans) ->
                unreleased.computeIfPresent(type, (t, n) -> n > spans ? n - spans : null));
    offset = batch.place().end;
  }

  /** Counts the spans in a file of an earlier process, and returns how many bytes are damaged. */
  long count() throws IOException {
    try (FrameReader reader = new FrameReader(SpoolFrame.FORMAT, path)) {
      length = reader.length();
      long damaged = Math.max(0, length - offset);
      Optional<SpooledBatch> batch = next(reader, offset);
      while (batch.isPresent()) {
        SpooledBatch.Place place = batch.get().place();
        appended(batch.get().spansByType(), length);
        damaged -= place.end - place.position;
        batch = next(reader, place.end);
      }
      return damaged;
    }
  }

  /** The first readable batch that starts at a position or behind it. */
  Optional<SpooledBatch> next(long position) throws IOException {
    if (position >= length) {
      return Optional.empty();
    }
    try (FrameReader reader = new FrameReader(SpoolFrame.FORMAT, path)) {
      return next(reader, position);
    }
  }

  private Optional<SpooledBatch> next(FrameReader reader, long from) throws IOException {
    Optional<Frame> frame = reader.next(endsOfDamage.getOrDefault(from, from));
    while (frame.isPresent()) {
      long position = frame.get().position();
      long end = frame.get().end();
      Optional<SpoolFrame> content = SpoolFrame.of(frame.get().body());
      if (content.isPresent()) {
        if (position > from) {
          endsOfDamage.put(from, position);
        }
        return content.map(
            batch ->
                new SpooledBatch(
                    batch.spansByType(),
                    new SpooledBatch.Place(this, position, end, batch.payload())));
      }
      frame = reader.next(end);
    }
    return Optional.empty();
  }

  /** Returns whether the file is gone. Windows refuses to delete one that a program has open. */
  boolean delete() {
    try {
      Files.deleteIfExists(path);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
