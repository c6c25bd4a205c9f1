package io.meshspan.sdk.spool;

import io.meshspan.log.FrameFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A queue of batches on disk with a bounded size. Not thread-safe.
 *
 * <pre>{@code
 * try (Spool spool = Spool.open(directory, 256 << 20, losses)) {
 *   spool.append(Map.of("raft.leader_election", 12), bytes);
 *   Optional<SpooledBatch> next = spool.head();      // the oldest batch, until it is released
 *   next.ifPresent(batch -> spool.release(batch));   // delivered
 * }
 * }</pre>
 */
public final class Spool implements AutoCloseable {
  /** The smallest {@code maxBytes}. */
  public static final long LEAST_BYTES = 1 << 16;

  private static final long MAX_SEGMENT_BYTES = 8 << 20;
  private static final int MIN_SEGMENTS = 8;

  private final long maxBytes;
  private final long maxSegmentBytes;
  private final SpoolLosses losses;
  private final List<SpoolDirectory> directories;
  private final SpoolSegmentWriter writer;
  private final Deque<SpoolSegment> segments = new ArrayDeque<>();
  private final List<SpoolSegment> undeleted = new ArrayList<>();
  private final Map<String, Integer> found = new HashMap<>();
  private long damagedBytes;
  private long bytes;

  private Spool(long maxBytes, SpoolLosses losses, List<SpoolDirectory> directories)
      throws IOException {
    this.maxBytes = maxBytes;
    this.maxSegmentBytes = Math.min(MAX_SEGMENT_BYTES, maxBytes / MIN_SEGMENTS);
    this.losses = losses;
    this.directories = directories;
    this.writer = new SpoolSegmentWriter(directories.get(0), maxSegmentBytes);
  }

  /**
   * Opens or creates a directory. Several processes and spools may share it.
   *
   * @param maxBytes the bound of this spool; at least {@link #LEAST_BYTES}
   * @throws IOException if the directory cannot be used
   */
  public static Spool open(Path directory, long maxBytes, SpoolLosses losses) throws IOException {
    if (maxBytes < LEAST_BYTES) {
      throw new IllegalArgumentException(
          "the bound of a spool is " + maxBytes + " bytes; set at least " + LEAST_BYTES);
    }
    List<SpoolDirectory> directories = SpoolDirectories.lock(directory);
    try {
      Spool spool = new Spool(maxBytes, losses, directories);
      spool.recover();
      return spool;
    } catch (IOException | RuntimeException | Error e) {
      for (SpoolDirectory each : directories) {
        each.close();
      }
      throw e;
    }
  }

  private void recover() throws IOException {
    for (SpoolDirectory directory : directories.subList(1, directories.size())) {
      read(directory);
    }
    read(directories.get(0));
    recount();
    makeRoom(0);
  }

  private void read(SpoolDirectory directory) throws IOException {
    for (SpoolSegment segment : directory.segments()) {
      damagedBytes += segment.count();
      if (segment.unreleased().isEmpty()) {
        delete(segment);
      } else {
        segments.add(segment);
        segment.unreleased().forEach((type, spans) -> found.merge(type, spans, Integer::sum));
      }
    }
  }

  /** The number of spans of each type that earlier processes left in the directory. */
  public Map<String, Integer> found() {
    return Map.copyOf(found);
  }

  /** How many bytes were unreadable when the spool was opened, torn frames included. */
  public long damagedBytes() {
    return damagedBytes;
  }

  /** The size on disk in bytes, including files that could not be deleted yet. */
  public long bytes() {
    return bytes + undeleted.stream().mapToLong(SpoolSegment::length).sum();
  }

  /** The maximum length of a payload in bytes. */
  public int mostPayloadBytes() {
    return (int) (maxSegmentBytes / 2);
  }

  /** Whether all batches were released. */
  public boolean isEmpty() {
    return segments.stream().allMatch(SpoolSegment::isReleased);
  }

  /**
   * Appends a batch; drops the oldest ones if the bound requires it.
   *
   * @return the batch in the spool
   * @throws IOException if the disk refuses it; it is then not in the spool
   */
  public SpooledBatch append(Map<String, Integer> spansByType, byte[] payload) throws IOException {
    if (payload.length > mostPayloadBytes()) {
      throw new IllegalArgumentException(
          "a batch has " + payload.length + " bytes; this spool takes " + mostPayloadBytes());
    }
    undeleted.removeIf(SpoolSegment::delete);
    byte[] body = new SpoolFrame(spansByType, payload).toBody();
    makeRoom(FrameFormat.HEADER_BYTES + body.length);
    SpoolSegment segment = writer.append(spansByType, body);
    if (segments.peekLast() != segment) {
      segments.add(segment);
    }
    recount();
    long position = segment.length() - body.length - FrameFormat.HEADER_BYTES;
    return new SpooledBatch(
        spansByType, new SpooledBatch.Place(segment, position, segment.length(), payload));
  }

  /** The oldest batch that was not released. */
  public Optional<SpooledBatch> head() throws IOException {
    while (!segments.isEmpty()) {
      SpoolSegment oldest = segments.getFirst();
      Optional<SpooledBatch> batch = oldest.next(oldest.offset());
      if (batch.isPresent()) {
        return batch;
      }
      dropReleased(oldest);
    }
    return Optional.empty();
  }

  /** The next readable batch in the same file. */
  public Optional<SpooledBatch> after(SpooledBatch batch) throws IOException {
    return batch.place().segment.next(batch.place().end);
  }

  /** Whether the batch is still in the spool: neither released nor dropped to make room. */
  public boolean holds(SpooledBatch batch) {
    SpooledBatch.Place place = batch.place();
    return segments.contains(place.segment) && place.segment.offset() <= place.position;
  }

  /** Removes the oldest batch and returns whether the spool still had it. */
  public boolean release(SpooledBatch batch) throws IOException {
    if (!holds(batch)) {
      return false;
    }
    SpoolSegment segment = batch.place().segment;
    segment.released(batch);
    segment.directory().progress(segment);
    if (segment.isReleased()) {
      dropReleased(segment);
    }
    return true;
  }

  /** Drops a segment without readable batches. */
  private void dropReleased(SpoolSegment segment) throws IOException {
    if (!segment.unreleased().isEmpty()) {
      losses.damaged(Map.copyOf(segment.unreleased()));
    }
    remove(segment);
  }

  private void remove(SpoolSegment segment) throws IOException {
    writer.release(segment);
    segments.remove(segment);
    recount();
    delete(segment);
  }

  /** Deletes a file. If the operating system refuses, the next append tries again. */
  private void delete(SpoolSegment segment) {
    if (!segment.delete()) {
      undeleted.add(segment);
    }
  }

  /** Drops the oldest segments, regardless of files that could not be deleted. */
  private void makeRoom(long newBytes) throws IOException {
    while (bytes + newBytes > maxBytes && !segments.isEmpty()) {
      SpoolSegment oldest = segments.getFirst();
      Map<String, Integer> dropped = Map.copyOf(oldest.unreleased());
      remove(oldest);
      losses.madeRoom(dropped);
    }
  }

  private void recount() {
    bytes = segments.stream().mapToLong(SpoolSegment::length).sum();
  }

  /** Closes the files. The next spool in this directory finds what was not released. */
  @Override
  public void close() throws IOException {
    try {
      writer.seal();
    } finally {
      for (SpoolDirectory each : directories) {
        each.close();
      }
    }
  }
}
