package io.meshspan.store.disk;

import java.time.Duration;

/**
 * How long spans are kept, from their arrival: until either limit is reached. The oldest segment is
 * deleted once its newest span has expired, so its oldest may be kept longer by an eighth of the
 * age and an hour. On Windows a segment's file stays until the JVM has unmapped it.
 *
 * @param age at least a minute
 * @param bytes the maximum size of all segments; above zero
 */
public record Retention(Duration age, long bytes) {
  public Retention {
    if (age.toMinutes() < 1) {
      throw new IllegalArgumentException("the retention age must be at least a minute, not " + age);
    }
    if (bytes < 1) {
      throw new IllegalArgumentException("the retention size must be above zero, not " + bytes);
    }
  }

  /** 14 days, 20 GiB. */
  public static Retention standard() {
    return new Retention(Duration.ofDays(14), 20L << 30);
  }
}
