package io.meshspan.store.disk;

import java.util.List;

/**
 * The result of recovery when a store is opened.
 *
 * @param spans the number of recovered spans
 * @param skipped unreadable parts, in the order of the files
 */
public record Recovery(long spans, List<Skipped> skipped) {
  public Recovery {
    skipped = List.copyOf(skipped);
  }

  /**
   * An unreadable part of a file.
   *
   * @param file its name in the store's directory
   * @param position the offset of its first byte
   * @param bytes its length
   */
  public record Skipped(String file, long position, long bytes) {}
}
