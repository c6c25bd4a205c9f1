package io.meshspan.sdk.export;

import io.meshspan.sdk.otlp.PartialSuccess;

/** The backend accepted a batch but rejected some of its spans, or added a warning. */
final class PartialSuccessException extends Exception {
  private final long rejectedSpans;

  PartialSuccessException(PartialSuccess response) {
    super(
        ReceiverText.printable(
            response.rejectedSpans() == 0
                ? response.message()
                : "the backend rejected "
                    + response.rejectedSpans()
                    + " of the spans"
                    + (response.message().isEmpty() ? "" : ": " + response.message())));
    this.rejectedSpans = response.rejectedSpans();
  }

  long rejectedSpans() {
    return rejectedSpans;
  }
}
