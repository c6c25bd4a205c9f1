package io.meshspan.sdk;

import io.meshspan.sdk.otlp.MalformedOtlpException;
import io.meshspan.sdk.otlp.OtlpReader;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.BitSet;

/** The terms of received elections, out of millions. Thread-safe. */
final class ReceivedTerms {
  private static final AttributeKey<Long> TERM = AttributeKey.longKey("raft.term");

  private final BitSet received = new BitSet();
  private int twice;

  /** Adds the spans of an OTLP request. */
  synchronized void take(byte[] request) {
    try {
      for (SpanData span : OtlpReader.spans(request)) {
        int term = Math.toIntExact(span.getAttributes().get(TERM));
        twice += received.get(term) ? 1 : 0;
        received.set(term);
      }
    } catch (MalformedOtlpException e) {
      throw new AssertionError(e);
    }
  }

  synchronized int count() {
    return received.cardinality();
  }

  /** The number of duplicates. */
  synchronized int twice() {
    return twice;
  }

  /** The number of missing terms in this range. */
  synchronized int missing(int first, int last) {
    return last - first + 1 - received.get(first, last + 1).cardinality();
  }
}
