package io.meshspan.store;

import java.util.Map;
import java.util.Optional;

/**
 * A small versioned key-value store for the backends that share a span store. The highest version
 * of a key wins. Every server holds a full copy, so one reachable server is enough. Sized for a few
 * thousand keys and a few writes per second.
 *
 * <p>Thread-safe. All methods throw {@link StoreUnavailableException} if no server answers.
 */
public interface SharedDocuments {
  /**
   * The newest version of a document.
   *
   * @param ageMillis the time since it was written, by the store's clock
   * @param body empty in a listing if it exceeds a few kilobytes
   */
  record Document(String key, long version, long ageMillis, Optional<String> body) {}

  /**
   * All documents that have not expired.
   *
   * @param shards the number of shards that are up
   */
  record Listing(Map<String, Document> byKey, int shards) {
    public Listing {
      byKey = Map.copyOf(byKey);
    }
  }

  /** Lists all documents, and copies them to servers that have missed a write. */
  Listing list();

  /** Reads a document with its body. */
  Optional<Document> read(String key);

  /**
   * Writes a document.
   *
   * @param keepMillis the time to live. It must not end before that of an earlier version, which
   *     would then reappear.
   */
  void write(String key, long version, String body, long keepMillis);
}
