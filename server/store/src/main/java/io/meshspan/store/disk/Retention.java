package io.meshspan.store.disk;

import java.time.Duration;

/**
 * The retention limits, by age since arrival and by size. Whole segments are deleted, once their
 * newest span has expired. A span may therefore outlive the age by an eighth of it plus an hour. On
 * Windows a segment's file stays until the JVM has unmapped it.
 *
 * @param age at least a minute
 * @param bytes the maximum size of all segments of spans; above zero. Log records get a share in
 *     addition.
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
