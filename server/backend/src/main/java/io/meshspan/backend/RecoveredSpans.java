package io.meshspan.backend;

import io.meshspan.store.disk.Recovery;
import java.util.List;

/**
 * The result of opening a data directory.
 *
 * @param spans in the store
 * @param unreadable a sentence for each unreadable part of a file
 */
public record RecoveredSpans(long spans, List<String> unreadable) {
  public RecoveredSpans {
    unreadable = List.copyOf(unreadable);
  }

  static RecoveredSpans of(Recovery recovery) {
    return new RecoveredSpans(
        recovery.spans(), recovery.skipped().stream().map(RecoveredSpans::sentence).toList());
  }

  private static String sentence(Recovery.Skipped skipped) {
    return "%s: skipped %d unreadable bytes at byte %d."
        .formatted(skipped.file(), skipped.bytes(), skipped.position());
  }
}
