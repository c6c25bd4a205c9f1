package io.meshspan.sdk.export;

import io.opentelemetry.sdk.common.export.Compressor;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okio.BufferedSink;

/** The body of an export request, with gRPC framing where needed. For one request. */
final class MessageBody extends RequestBody {
  static final MediaType GRPC = MediaType.get("application/grpc");
  private static final int FRAME_HEADER_BYTES = 5;

  private final MessageWriter message;
  private final MediaType type;
  private final boolean isGrpc;
  private final String encoding;
  private volatile boolean isWritten;

  private MessageBody(MessageWriter message, MediaType type, String encoding) {
    this.message = message;
    this.type = type;
    this.isGrpc = type.equals(GRPC);
    this.encoding = encoding;
  }

  /** The message is compressed unless the compressor is null. */
  static MessageBody of(MessageWriter message, Compressor compressor, MediaType type)
      throws IOException {
    return compressor == null
        ? new MessageBody(message, type, "")
        : new MessageBody(new Compressed(message, compressor), type, compressor.getEncoding());
  }

  /** Adds the headers that describe the encoding. */
  void describe(Request.Builder request) {
    if (isGrpc) {
      request.header("te", "trailers");
    }
    if (!encoding.isEmpty()) {
      request.header(isGrpc ? "grpc-encoding" : "Content-Encoding", encoding);
    }
  }

  /** Whether the whole body was sent, so that the backend may have received it. */
  boolean isWritten() {
    return isWritten;
  }

  @Override
  public MediaType contentType() {
    return type;
  }

  @Override
  public long contentLength() {
    return (long) message.getContentLength() + (isGrpc ? FRAME_HEADER_BYTES : 0);
  }

  @Override
  public void writeTo(BufferedSink out) throws IOException {
    isWritten = false;
    if (isGrpc) {
      out.writeByte(encoding.isEmpty() ? 0 : 1);
      out.writeInt(message.getContentLength());
    }
    message.writeMessage(out.outputStream());
    isWritten = true;
  }

  /** Compressed in memory: the length must be known, and a retry writes the body again. */
  static final class Compressed implements MessageWriter {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Compressed(MessageWriter message, Compressor compressor) throws IOException {
      try (OutputStream out = compressor.compress(bytes)) {
        message.writeMessage(out);
      }
    }

    @Override
    public void writeMessage(OutputStream out) throws IOException {
      bytes.writeTo(out);
    }

    @Override
    public int getContentLength() {
      return bytes.size();
    }
  }
}
