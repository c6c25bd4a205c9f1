package io.meshspan.backend.grpc;

import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.http.BackpressuredResponse;
import io.meshspan.backend.http.BackpressuredResponse.Timeouts;

/**
 * A streamed response to a gRPC call. {@link #send} blocks until the client has read the message.
 *
 * <p>Not thread-safe.
 */
public final class GrpcStreamingResponse {
  private final BackpressuredResponse stream;
  private boolean started;

  public GrpcStreamingResponse(ServiceRequestContext context) {
    this.stream = new BackpressuredResponse(context, Timeouts.standard());
  }

  public HttpResponse response() {
    return stream.response();
  }

  /** Sends a message; returns whether the client is still connected. */
  public boolean send(byte[] message) {
    return start() && stream.send(GrpcMessage.framed(message));
  }

  public boolean isOpen() {
    return stream.isOpen();
  }

  public void end(HttpHeaders metadata) {
    if (start()) {
      stream.end(GrpcResponse.trailers(GrpcStatusCode.OK).toBuilder().add(metadata).build());
    }
  }

  public void fail(GrpcStatusCode code, String message, HttpHeaders metadata) {
    if (start()) {
      stream.end(GrpcResponse.trailers(code, message).toBuilder().add(metadata).build());
    }
  }

  private boolean start() {
    if (started) {
      return stream.isOpen();
    }
    started = true;
    return stream.send(GrpcResponse.headers().build());
  }
}
