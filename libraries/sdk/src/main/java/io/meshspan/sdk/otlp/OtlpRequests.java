package io.meshspan.sdk.otlp;

import io.opentelemetry.sdk.common.export.MessageWriter;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicReference;

/** Encodes requests and reuses their buffer, of up to a megabyte. Thread-safe. */
public final class OtlpRequests {
  private static final int MAX_REUSED_BYTES = 1 << 20;

  private final AtomicReference<ProtobufWriter> spare = new AtomicReference<>();

  /** Creates an encoder without a buffer. */
  public OtlpRequests() {}

  /** Encodes spans. Close the request when it will not be sent again. Never throws. */
  public Request of(Collection<SpanData> spans) {
    ProtobufWriter out = spare.getAndSet(null);
    if (out == null) { // the first request, or another is still in use
      out = OtlpWriter.writerOf(spans.size());
    }
    OtlpWriter.write(spans, out);
    return new Request(out);
  }

  /** An encoded {@code ExportTraceServiceRequest}. */
  public final class Request implements MessageWriter, AutoCloseable {
    private final AtomicReference<ProtobufWriter> bytes;
    private final int length;

    private Request(ProtobufWriter written) {
      bytes = new AtomicReference<>(written);
      length = written.length();
    }

    /**
     * Writes the request. Can be called repeatedly.
     *
     * @throws IOException if the request is closed, or if {@code to} throws it
     */
    @Override
    public void writeMessage(OutputStream to) throws IOException {
      ProtobufWriter written = bytes.get();
      if (written == null) {
        throw new IOException("the request is closed");
      }
      written.writeTo(to);
    }

    @Override
    public int getContentLength() {
      return length;
    }

    /** Releases the buffer for the next request. */
    @Override
    public void close() {
      ProtobufWriter written = bytes.getAndSet(null);
      if (written != null && written.capacity() <= MAX_REUSED_BYTES) {
        written.clear();
        spare.set(written);
      }
    }
  }
}
