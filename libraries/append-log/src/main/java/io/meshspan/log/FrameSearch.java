package io.meshspan.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * Finds the valid frames behind damage in one pass over a log. Text may repeat the start of a frame
 * at every few bytes, and each of these candidates may seem to end far behind it. So their bodies
 * are not read one by one: a checksum of the log so far, taken where a candidate starts and where
 * it ends, tells whether it is valid.
 */
final class FrameSearch {
  /** Bounds the memory; the log is read again for those beyond. */
  private static final int MAX_CANDIDATES = 1 << 20;

  private final FrameFormat format;
  private final RandomAccessFile file;
  private final long length;
  private final TreeSet<Long> valid = new TreeSet<>();
  private long searchedTo;

  FrameSearch(FrameFormat format, RandomAccessFile file, long length) {
    this.format = format;
    this.file = file;
    this.length = length;
  }

  /**
   * The position of the first valid frame that starts at a position or behind it.
   *
   * @param from ascends from call to call
   */
  OptionalLong next(long from) throws IOException {
    valid.headSet(from).clear();
    searchedTo = Math.max(searchedTo, from);
    while (valid.isEmpty() && searchedTo < length) {
      search();
    }
    return valid.isEmpty() ? OptionalLong.empty() : OptionalLong.of(valid.first());
  }

  /** Whether a search has passed this position. */
  boolean hasChecked(long position) {
    return position < searchedTo;
  }

  /** Adds valid frames until there is one and all candidates before it are checked. */
  private void search() throws IOException {
    PriorityQueue<Candidate> candidates =
        new PriorityQueue<>(Comparator.comparingLong(Candidate::end));
    CRC32C checksum = new CRC32C(); // from the start of this search
    ByteBuffer window = ByteBuffer.allocate((int) Math.min(1 << 13, length - searchedTo)).limit(0);
    long windowStart = searchedTo;
    boolean isFull = false;
    for (long position = searchedTo; ; position++) {
      int at = (int) (position - windowStart);
      if (at + FrameFormat.HEADER_BYTES > window.limit() && windowStart + window.limit() < length) {
        checksum.update(window.limit(at));
        windowStart = position;
        at = 0;
        window.clear().limit((int) Math.min(window.capacity(), length - position));
        file.seek(position);
        file.readFully(window.array(), 0, window.limit());
      }
      while (!candidates.isEmpty() && candidates.peek().end() == position) {
        Candidate ended = candidates.remove();
        if (ended.checksumAtEnd() == upTo(at, window, checksum)) {
          valid.add(ended.position());
        }
      }
      boolean isDone = candidates.isEmpty() && (isFull || !valid.isEmpty());
      if (isDone || position == length) {
        searchedTo = isFull ? searchedTo : position;
        return;
      }
      int bodyBytes = isFull ? 0 : format.bodyBytes(window, at, length - position);
      if (bodyBytes > 0) {
        candidates.add(candidate(position, bodyBytes, window, at, upTo(at, window, checksum)));
        isFull = candidates.size() == MAX_CANDIDATES;
        searchedTo = position + 1;
      }
    }
  }

  private static int upTo(int at, ByteBuffer window, CRC32C checksum) {
    int limit = window.limit();
    checksum.update(window.limit(at));
    window.limit(limit);
    return (int) checksum.getValue();
  }

  private Candidate candidate(
      long position, int bodyBytes, ByteBuffer window, int at, int checksum) {
    int header = Crc32c.of(window.slice(at, FrameFormat.HEADER_BYTES));
    int bodyStart = Crc32c.combine(checksum, header, FrameFormat.HEADER_BYTES);
    int beforeBody = (int) format.checksum(position, bodyBytes).getValue();
    // combine(beforeBody, crc, bodyBytes) is the checksum that the body alone must have, and would
    // be
    // combined with bodyStart; the operation is linear, so one step does both.
    return new Candidate(
        position,
        position + FrameFormat.HEADER_BYTES + bodyBytes,
        Crc32c.combine(bodyStart ^ beforeBody, format.crc(window, at), bodyBytes));
  }

  /**
   * What looks like the start of a frame.
   *
   * @param checksumAtEnd of the log up to its end, if it is valid
   */
  private record Candidate(long position, long end, int checksumAtEnd) {}
}
