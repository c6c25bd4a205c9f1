package io.meshspan.query.statistics;

import static java.util.Objects.requireNonNull;

import java.util.Optional;

/**
 * The state of the data directory.
 *
 * @param bytes size, with logs and archived traces
 * @param trouble the current error, in one line; empty if there is none
 */
public record DiskStatistics(long bytes, Optional<String> trouble) {
  public DiskStatistics {
    requireNonNull(trouble, "trouble");
  }
}
