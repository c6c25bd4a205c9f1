package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.http.BackpressuredResponse;
import io.meshspan.backend.http.BackpressuredResponse.Timeouts;
import io.meshspan.query.limits.StoreWarnings;
import io.meshspan.store.StoreWarning;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * The body of a response. One that fits into a chunk is sent with its length; a larger one is
 * streamed chunk by chunk, each after the client has read the previous one. The store's warnings
 * are headers, or trailers if they arise after the first chunk.
 */
final class ChunkedOutput extends OutputStream {
  static final int CHUNK_BYTES = 64 << 10;
  private static final int INITIAL_BYTES = 2 << 10;

  private final ServiceRequestContext context;
  private final Timeouts timeouts;
  private final CompletableFuture<HttpResponse> response;
  private final StoreWarnings warnings;
  private int warningsSent;
  private byte[] buffer = new byte[INITIAL_BYTES];
  private int used;
  private MediaType type = MediaType.OCTET_STREAM;
  private BackpressuredResponse stream; // null until the first chunk is full

  ChunkedOutput(
      ServiceRequestContext context,
      Timeouts timeouts,
      CompletableFuture<HttpResponse> response,
      StoreWarnings warnings) {
    this.context = context;
    this.timeouts = timeouts;
    this.response = response;
    this.warnings = warnings;
  }

  void contentType(MediaType contentType) {
    type = contentType;
  }

  @Override
  public void write(int one) {
    write(new byte[] {(byte) one}, 0, 1);
  }

  /**
   * Buffers bytes, and blocks when a chunk is full.
   *
   * @throws CancellationException when the client has disconnected
   */
  @Override
  public void write(byte[] bytes, int offset, int length) {
    int from = offset;
    int left = length;
    while (left > 0) {
      if (used == CHUNK_BYTES) {
        sendChunk();
      }
      int count = Math.min(left, CHUNK_BYTES - used);
      if (used + count > buffer.length) {
        buffer = Arrays.copyOf(buffer, Math.min(CHUNK_BYTES, Math.max(used + count, 2 * used)));
      }
      System.arraycopy(bytes, from, buffer, used, count);
      used += count;
      from += count;
      left -= count;
    }
  }

  /** Whether a part has been sent, so that an error response is no longer possible. */
  boolean isStreaming() {
    return stream != null;
  }

  private void sendChunk() {
    boolean isConnected = true;
    if (stream == null) {
      stream = new BackpressuredResponse(context, timeouts);
      response.complete(stream.response());
      isConnected = stream.send(headers());
    }
    if (!isConnected || !stream.send(HttpData.copyOf(buffer, 0, used))) {
      throw new CancellationException("the client has disconnected");
    }
    used = 0;
  }

  private ResponseHeaders headers() {
    return ResponseHeaders.builder(HttpStatus.OK).contentType(type).add(newWarnings()).build();
  }

  private HttpHeaders newWarnings() {
    List<StoreWarning> all = warnings.list();
    HttpHeaders headers = WarningHeaders.of(all.subList(warningsSent, all.size()));
    warningsSent = all.size();
    return headers;
  }

  /** Sends the rest and completes the response. */
  void end() {
    HttpData rest = HttpData.copyOf(buffer, 0, used);
    if (stream == null) {
      response.complete(HttpResponse.of(headers(), rest));
    } else if (warnings.list().size() > warningsSent) {
      if (stream.send(rest)) {
        stream.end(newWarnings());
      }
    } else if (used == 0) {
      stream.end();
    } else {
      stream.end(rest);
    }
  }

  void abort(Throwable cause) {
    stream.abort(cause);
  }
}
