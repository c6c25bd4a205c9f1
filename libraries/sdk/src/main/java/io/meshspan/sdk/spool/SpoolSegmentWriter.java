package io.meshspan.sdk.spool;

import io.meshspan.log.FileOutput;
import io.meshspan.log.FrameFormat;
import io.meshspan.log.FrameWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Writes the newest segment. */
final class SpoolSegmentWriter {
  private final SpoolDirectory directory;
  private final long maxSegmentBytes;
  private long nextNumber;
  private SpoolSegment segment; // null until the next frame
  private FrameWriter frames;

  SpoolSegmentWriter(SpoolDirectory directory, long maxSegmentBytes) throws IOException {
    this.directory = directory;
    this.maxSegmentBytes = maxSegmentBytes;
    this.nextNumber = directory.nextNumber();
  }

  /** Returns the segment that now ends with the frame. After an exception none has it. */
  SpoolSegment append(Map<String, Integer> spansByType, byte[] body) throws IOException {
    if (segment != null
        && segment.length() + FrameFormat.HEADER_BYTES + body.length > maxSegmentBytes) {
      seal();
    }
    if (segment == null) {
      SpoolSegment next = new SpoolSegment(directory, nextNumber++, 0);
      frames = new FrameWriter(SpoolFrame.FORMAT, next.path(), FileOutput.ofFile(next.path()));
      segment = next;
    }
    SpoolSegment current = segment;
    try {
      frames.append(List.of(body));
    } catch (IOException | RuntimeException | Error e) {
      segment = null;
      frames.abandon(current.length());
      if (current.length() == 0) {
        current.delete(); // a full disk would leave many
      }
      throw e;
    }
    current.appended(spansByType, frames.length());
    return current;
  }

  /** Completes the segment; the next frame starts another one. */
  void seal() throws IOException {
    if (segment != null) {
      segment = null;
      try (FrameWriter complete = frames) {
        complete.sync();
      }
    }
  }

  /** Closes a segment that is about to be deleted, if it is the newest one. */
  void release(SpoolSegment deleted) throws IOException {
    if (segment == deleted) {
      segment = null;
      frames.close();
    }
  }
}
