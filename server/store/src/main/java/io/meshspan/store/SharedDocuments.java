package io.meshspan.store;

import java.util.Map;
import java.util.Optional;

/**
 * Texts by key, which all processes of a shared store can read. Of two writes to a key, the higher
 * version wins. Every server has a copy, so one that answers is enough. Made for some thousand
 * keys, and a few writes a second.
 *
 * <p>Thread-safe. All methods throw {@link StoreUnavailableException} if no server answers.
 */
public interface SharedDocuments {
  /**
   * The newest version of a document.
   *
   * @param ageMillis since it was written, by the store's clock
   * @param body a listing leaves out those of more than a few kilobytes
   */
  record Document(String key, long version, long ageMillis, Optional<String> body) {}

  /**
   * All documents that have not expired.
   *
   * @param shards how many are up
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
   * @param keepMillis when it expires; not before an earlier version, which would then reappear
   */
  void write(String key, long version, String body, long keepMillis);
}
