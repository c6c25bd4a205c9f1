package io.meshspan.sdk.otlp;

/** Decodes the message of a {@code google.rpc.Status}, the body of an error in OTLP over HTTP. */
public final class StatusMessage {
  private static final int MESSAGE = 2 << 3 | ProtobufWriter.BYTES;

  private StatusMessage() {}

  /** The message; empty if there is none, or if the bytes are no status. */
  public static String read(byte[] status) {
    try {
      ProtobufReader in = new ProtobufReader(status);
      return in.seek(MESSAGE) ? in.text() : "";
    } catch (MalformedOtlpException e) {
      return "";
    }
  }
}
