package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.SharedDocuments;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the documents of a speaker. Their versions begin with its term, so a speaker that has not
 * noticed its successor overwrites nothing. Thread-safe.
 */
final class TermDocuments {
  private static final String PREFIX = "speaker/";
  static final String FINDINGS = PREFIX + "findings";
  static final String ALERTS = PREFIX + "alerts";
  static final String BASELINES = PREFIX + "baselines";
  static final String NODES = PREFIX + "nodes";
  static final String PROCESSES = PREFIX + "processes";
  static final String NEW_PROCESSES = PREFIX + "new-processes";

  private static final int SEQUENCE_BITS = 31;
  private static final Duration KEPT = Duration.ofDays(3_650);

  private final Documents documents;
  private final AtomicLong version;

  TermDocuments(Documents documents, long term) {
    this.documents = documents;
    this.version = new AtomicLong(term << SEQUENCE_BITS);
  }

  /** The latest term in which a speaker has written. */
  static long highestTerm(SharedDocuments.Listing listing) {
    return Documents.below(PREFIX, listing)
        .mapToLong(each -> each.version() >>> SEQUENCE_BITS)
        .max()
        .orElse(0);
  }

  void write(String key, ObjectNode json) {
    write(key, Documents.text(json));
  }

  void write(String key, String text) {
    documents.write(key, version.incrementAndGet(), text, KEPT);
  }
}
