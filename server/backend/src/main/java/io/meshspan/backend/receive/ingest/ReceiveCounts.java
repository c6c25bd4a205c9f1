package io.meshspan.backend.receive.ingest;

import java.util.Map;

/**
 * Spans received over all protocols.
 *
 * @param received stored spans, including duplicates
 * @param rejected by the text of the reason
 */
public record ReceiveCounts(long received, Map<String, Long> rejected) {
  public ReceiveCounts {
    rejected = Map.copyOf(rejected);
  }
}
