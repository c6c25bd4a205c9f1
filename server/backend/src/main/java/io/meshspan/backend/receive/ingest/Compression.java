package io.meshspan.backend.receive.ingest;

import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;
import io.meshspan.backend.receive.ingest.RejectedMessageException.Kind;
import io.meshspan.log.text.GzipInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Decompresses the encodings that the OpenTelemetry Collector's exporters use, up to a size limit.
 */
public final class Compression {
  /** The value of {@code Accept-Encoding} and {@code grpc-accept-encoding}. */
  public static final String ACCEPTED =
      "gzip,deflate,zlib,zstd,snappy,x-snappy-framed,lz4,identity";

  private Compression() {}

  /**
   * Decompresses a message.
   *
   * @param encoding the value of {@code Content-Encoding} or {@code grpc-encoding}
   * @param message may be modified
   */
  public static byte[] decompress(String encoding, byte[] message, Reservation reservation)
      throws RejectedMessageException {
    MessageBuffer out = new MessageBuffer(reservation, reservation.maxBytes());
    try {
      switch (encoding.toLowerCase(Locale.ROOT)) {
        case "", "identity" -> {
          return message;
        }
        case "gzip", "x-gzip" -> gzip(message, out);
        case "deflate", "zlib" -> zlib(message, out);
        case "zstd" -> ZstdFrames.decompress(new FrameInput(message), out);
        case "snappy", "x-snappy-framed" -> SnappyFrames.decompress(new FrameInput(message), out);
        case "lz4" -> Lz4Frames.decompress(new FrameInput(message), out);
        default ->
            throw new RejectedMessageException(
                Kind.UNSUPPORTED,
                "the compression \"%.40s\" is not supported: use one of %s"
                    .formatted(encoding, ACCEPTED.replace(",", ", ")));
      }
    } catch (IOException | RuntimeException e) { // the decoders throw several unchecked types
      throw RejectedMessageException.malformed(
          "the body is not "
              + encoding
              + ", or is damaged or incomplete: check the sender's compression setting");
    }
    return out.take();
  }

  private static void gzip(byte[] message, MessageBuffer out)
      throws IOException, RejectedMessageException {
    try (InputStream in = new GzipInput(new ByteArrayInputStream(message))) {
      out.append(in);
    }
  }

  private static void zlib(byte[] message, MessageBuffer out)
      throws IOException, RejectedMessageException {
    Inflater inflater = new Inflater();
    try {
      out.append(new InflaterInputStream(new ByteArrayInputStream(message), inflater, 8192));
      // A stream that needs a dictionary ends without an error.
      FrameInput.check(inflater.finished());
    } finally {
      inflater.end();
    }
  }
}
