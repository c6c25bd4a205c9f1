package io.meshspan.sdk.spool;

import java.util.Map;

/**
 * A batch in the spool.
 *
 * @param spansByType the number of spans of each type, above zero
 * @param place where the spool has it
 */
public record SpooledBatch(Map<String, Integer> spansByType, Place place) {
  /** Copies the map. */
  public SpooledBatch {
    spansByType = Map.copyOf(spansByType);
  }

  /** Where a batch is; only the spool reads it. */
  public static final class Place {
    final SpoolSegment segment;
    final long position;
    final long end;
    final byte[] payload;

    Place(SpoolSegment segment, long position, long end, byte[] payload) {
      this.segment = segment;
      this.position = position;
      this.end = end;
      this.payload = payload;
    }
  }

  /** The number of spans. */
  public int spans() {
    return spansByType.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** The appended bytes, not copied. */
  public byte[] payload() {
    return place.payload;
  }
}
