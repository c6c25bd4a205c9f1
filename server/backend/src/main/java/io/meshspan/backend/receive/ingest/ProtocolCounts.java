package io.meshspan.backend.receive.ingest;

import java.util.Map;

/**
 * The counters of one protocol.
 *
 * @param spans stored, including duplicates
 * @param rejectedSpans by reason, such as {@code own_parent}; reasons that did not occur have 0
 * @param bytes received over the network
 * @param messages stored completely or in part
 * @param rejectedMessages by reason; reasons that did not occur have 0
 */
public record ProtocolCounts(
    long spans,
    Map<String, Long> rejectedSpans,
    long bytes,
    long messages,
    Map<String, Long> rejectedMessages) {
  public ProtocolCounts {
    rejectedSpans = Map.copyOf(rejectedSpans);
    rejectedMessages = Map.copyOf(rejectedMessages);
  }
}
