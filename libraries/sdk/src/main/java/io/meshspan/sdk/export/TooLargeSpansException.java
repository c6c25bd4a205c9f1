package io.meshspan.sdk.export;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;

/**
 * An exporter left out spans that are too large for its protocol; it sent the rest of the batch.
 */
public final class TooLargeSpansException extends Exception {
  private final transient List<SpanData> spans;

  /**
   * Creates an exception for these spans.
   *
   * @param mostBytes the maximum size of a span
   */
  public TooLargeSpansException(List<SpanData> spans, int mostBytes) {
    super("a span exceeds the protocol's limit of " + mostBytes + " bytes");
    this.spans = List.copyOf(spans);
  }

  /** The spans that were not sent. */
  public List<SpanData> spans() {
    return spans;
  }
}
