package io.meshspan.mesh.consensus;

import io.meshspan.mesh.bytes.Bytes;
import java.util.OptionalLong;

/** Applies log entries that are not settings. Called by one thread at a time. */
@FunctionalInterface
public interface EntryReader {
  /**
   * Applies a committed entry. Called on every node in log order; after a restart, from the last
   * snapshot on.
   */
  void onEntry(long index, Bytes content);

  /**
   * Makes the effects of all applied entries durable, so that the log may drop them.
   *
   * @return the last entry that had an effect; empty if an effect still depends on later entries
   */
  default OptionalLong sync() {
    return OptionalLong.of(-1);
  }

  /**
   * The log starts after a snapshot, perhaps of another node. The reader has to get the effects up
   * to this entry elsewhere before it applies further entries.
   *
   * @param index the result of {@link #sync} when the snapshot was taken
   */
  default void startAfter(long index) {}
}
