package io.meshspan.backend.api.endpoint;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.grpc.GrpcMessage;
import io.meshspan.backend.grpc.GrpcResponse;
import io.meshspan.backend.grpc.GrpcStatusCode;
import io.meshspan.backend.grpc.GrpcStreamingResponse;
import io.meshspan.backend.http.BackpressuredResponse.Timeouts;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.limits.QueryClient;
import io.meshspan.query.limits.StoreWarnings;
import java.io.IOException;

/**
 * A unary or server-streaming gRPC method.
 *
 * @param <Q> the request message
 */
public final class GrpcMethod<Q extends MessageLite> implements HttpService {
  /** Health checks also run on the ports for spans, whose servers have no limit. */
  private static final int MAX_REQUEST_BYTES = 64 << 10;

  private final Parser<Q> parser;
  private final Handler<Q> handler;

  private GrpcMethod(Parser<Q> parser, Handler<Q> handler) {
    this.parser = parser;
    this.handler = handler;
  }

  /**
   * Adds a method to a server.
   *
   * @param path {@code /package.Service/Method}
   */
  public static <Q extends MessageLite> void mount(
      ServerBuilder server, String path, Parser<Q> parser, Handler<Q> handler) {
    server
        .route()
        .path(path)
        .maxRequestLength(MAX_REQUEST_BYTES)
        .build(new GrpcMethod<>(parser, handler));
  }

  /** Handles calls, on a thread that may block. */
  public interface Handler<Q> {
    /**
     * Sends any number of responses.
     *
     * @throws io.meshspan.backend.api.parameters.InvalidParameterException for INVALID_ARGUMENT
     * @throws NotFoundException for NOT_FOUND
     * @throws DeadlineExceededException for DEADLINE_EXCEEDED
     */
    void handle(Q request, Responses responses) throws IOException;
  }

  /** The responses to a call. */
  public record Responses(GrpcStreamingResponse stream, StoreWarnings warnings)
      implements QueryClient {
    /**
     * Sends a message and waits until the client has read it.
     *
     * @return whether the client still waits for more
     */
    public boolean send(MessageLite response) {
      return stream.send(response.toByteArray());
    }

    @Override
    public boolean isActive() {
      return stream.isOpen();
    }
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    if (!GrpcMessage.isCall(request)) {
      return GrpcResponse.notGrpc("This path speaks gRPC: POST, application/grpc, over HTTP/2.");
    }
    return HttpResponse.of(
        request
            .aggregate()
            .thenApply(all -> handle(all, context))
            .exceptionally(
                thrown -> {
                  ApiError error = ApiError.of(thrown, context);
                  return GrpcResponse.status(error.code(), error.message());
                }));
  }

  private HttpResponse handle(AggregatedHttpRequest call, ServiceRequestContext context) {
    Q request;
    try {
      GrpcMessage message = GrpcMessage.of(call);
      if (!message.encoding().equals("identity")) {
        return GrpcResponse.status(
            GrpcStatusCode.UNIMPLEMENTED,
            "compressed requests are not supported: send grpc-encoding identity");
      }
      request = parser.parseFrom(message.bytes());
    } catch (InvalidProtocolBufferException e) {
      return GrpcResponse.status(GrpcStatusCode.INVALID_ARGUMENT, e.getMessage());
    }
    GrpcStreamingResponse stream = new GrpcStreamingResponse(context);
    context.setRequestTimeout(TimeoutMode.SET_FROM_NOW, Timeouts.standard().whole());
    context.blockingTaskExecutor().execute(() -> handle(request, stream, context));
    return stream.response();
  }

  private void handle(Q request, GrpcStreamingResponse stream, ServiceRequestContext context) {
    StoreWarnings warnings = new StoreWarnings();
    try {
      handler.handle(request, new Responses(stream, warnings));
      stream.end(WarningHeaders.of(warnings.list()));
    } catch (IOException | RuntimeException e) {
      ApiError error = ApiError.of(e, context, warnings);
      stream.fail(error.code(), error.message(), WarningHeaders.of(warnings.list()));
    }
  }
}
