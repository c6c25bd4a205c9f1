package io.meshspan.sdk.otlp;

import java.time.Duration;

/**
 * Decodes the retry delay that a gRPC server requests: {@code google.rpc.RetryInfo} in the details
 * of a {@code google.rpc.Status}, from the trailer {@code grpc-status-details-bin}.
 */
public final class RetryInfo {
  private static final String TYPE = "/google.rpc.RetryInfo";
  private static final int STATUS_DETAILS = 3 << 3 | ProtobufWriter.BYTES;
  private static final int ANY_TYPE_URL = 1 << 3 | ProtobufWriter.BYTES;
  private static final int ANY_VALUE = 2 << 3 | ProtobufWriter.BYTES;
  private static final int RETRY_DELAY = 1 << 3 | ProtobufWriter.BYTES;
  private static final int SECONDS = 1 << 3 | ProtobufWriter.VARINT;
  private static final int NANOS = 2 << 3 | ProtobufWriter.VARINT;

  private RetryInfo() {}

  /** The delay; zero if there is none or if it is invalid. */
  public static Duration delay(byte[] status) {
    try {
      ProtobufReader in = new ProtobufReader(status);
      while (in.seek(STATUS_DETAILS)) {
        int outer = in.enter();
        byte[] value = retryInfo(in);
        in.leave(outer);
        if (value.length > 0) {
          return delayOf(new ProtobufReader(value));
        }
      }
    } catch (MalformedOtlpException | ArithmeticException e) {
      // Treated as absent.
    }
    return Duration.ZERO;
  }

  /** The content of an {@code Any} with a RetryInfo; empty for other types. */
  private static byte[] retryInfo(ProtobufReader in) throws MalformedOtlpException {
    String type = "";
    byte[] value = new byte[0];
    while (in.hasMore()) {
      int tag = in.tag();
      switch (tag) {
        case ANY_TYPE_URL -> type = in.text();
        case ANY_VALUE -> value = in.bytes();
        default -> in.skip(tag);
      }
    }
    return type.endsWith(TYPE) ? value : new byte[0];
  }

  private static Duration delayOf(ProtobufReader in) throws MalformedOtlpException {
    long seconds = 0;
    long nanos = 0;
    while (in.seek(RETRY_DELAY)) {
      int outer = in.enter();
      while (in.hasMore()) {
        int tag = in.tag();
        switch (tag) {
          case SECONDS -> seconds = in.varint();
          case NANOS -> nanos = in.varint();
          default -> in.skip(tag);
        }
      }
      in.leave(outer);
    }
    Duration delay = Duration.ofSeconds(seconds, nanos);
    return delay.isNegative() ? Duration.ZERO : delay;
  }
}
