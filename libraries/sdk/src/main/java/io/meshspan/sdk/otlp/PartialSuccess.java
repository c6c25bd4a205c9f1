package io.meshspan.sdk.otlp;

/**
 * The {@code partial_success} of a backend's response.
 *
 * @param rejectedSpans 0 if all were accepted
 * @param message the reason, or a warning; may be empty
 */
public record PartialSuccess(long rejectedSpans, String message) {
  private static final int PARTIAL_SUCCESS = 1 << 3 | ProtobufWriter.BYTES;
  private static final int REJECTED_SPANS = 1 << 3 | ProtobufWriter.VARINT;
  private static final int ERROR_MESSAGE = 2 << 3 | ProtobufWriter.BYTES;

  /** Decodes an {@code ExportTraceServiceResponse}, which may be empty. */
  public static PartialSuccess read(byte[] response) throws MalformedOtlpException {
    long rejected = 0;
    String message = "";
    ProtobufReader in = new ProtobufReader(response);
    while (in.seek(PARTIAL_SUCCESS)) {
      int outer = in.enter();
      while (in.hasMore()) {
        int tag = in.tag();
        switch (tag) {
          case REJECTED_SPANS -> rejected = in.varint();
          case ERROR_MESSAGE -> message = in.text();
          default -> in.skip(tag);
        }
      }
      in.leave(outer);
    }
    return new PartialSuccess(rejected, message);
  }
}
