package io.meshspan.backend;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.armeria.common.util.BlockingTaskExecutor;
import com.linecorp.armeria.server.RequestTimeoutException;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServerErrorHandler;
import com.linecorp.armeria.server.ServiceConfig;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.Guard;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/** Builds and starts servers, each with its guard and limits. */
final class GuardedServer {
  /** For queries, which have small requests or none. */
  private static final int MAX_QUERY_BYTES = 64 << 10;

  /** A JWT with many groups, and a proxy's cookies, exceed the usual 8 KiB. */
  private static final int MAX_SIGN_ON_HEADER_BYTES = 64 << 10;

  private GuardedServer() {}

  static Server build(Access access, Guard guard, ServerSpec spec, BlockingTaskExecutor threads) {
    InetSocketAddress address = new InetSocketAddress(access.address(), spec.port());
    PendingRequestsShutdown shutdown = new PendingRequestsShutdown();
    ServerBuilder builder =
        Server.builder()
            .port(
                address,
                access.certificate().isPresent() ? SessionProtocol.HTTPS : SessionProtocol.HTTP)
            // Receivers enforce their own limit, to respond in the client's protocol.
            .maxRequestLength(spec.work() == ServerSpec.Work.RECEIVE ? 0 : MAX_QUERY_BYTES)
            .requestTimeout(Duration.ofSeconds(30))
            .maxNumConnections(1_000)
            // The default registry is shared by all servers of the JVM.
            .meterRegistry(new CompositeMeterRegistry())
            .blockingTaskExecutor(threads, false)
            .bossGroupFactory(AcceptorEventLoops::new)
            .disableServerHeader()
            .gracefulShutdown(shutdown)
            .errorHandler(new PlainErrors());
    access
        .certificate()
        .ifPresentOrElse(
            builder::tlsProvider,
            () -> builder.childChannelPipelineCustomizer(H2cUpgradeRemover::addTo));
    if (access.signOn().isPresent()) {
      builder
          .http1MaxHeaderSize(MAX_SIGN_ON_HEADER_BYTES)
          .http2MaxHeaderListSize(MAX_SIGN_ON_HEADER_BYTES);
    }
    spec.mount().accept(builder);
    builder.decorator(
        (delegate, context, request) -> {
          context.setAdditionalResponseHeader(HttpHeaderNames.X_CONTENT_TYPE_OPTIONS, "nosniff");
          context.setAdditionalResponseHeader(Ports.HEADER, spec.purpose());
          return guard.serve(delegate, context, request);
        });
    Server server = builder.build();
    shutdown.watch(server);
    return server;
  }

  /**
   * Starts a server.
   *
   * @throws PortInUseException when its port is in use
   * @throws AccessException when this machine does not have the address
   */
  static void start(Server server, Access access, ServerSpec spec) {
    try {
      server.start().join();
    } catch (CompletionException e) {
      server.close();
      if (hasMessage(e, "Address already in use")) {
        throw new PortInUseException(spec.port(), spec.purpose(), e.getCause());
      }
      if (hasMessage(e, "assign requested address")) {
        throw new AccessException(
            "--listen: this machine has no address " + access.address().getHostAddress(), e);
      }
      throw new IllegalStateException(
          "Port "
              + spec.port()
              + " ("
              + spec.purpose()
              + ") cannot be opened: "
              + e.getCause().getMessage(),
          e);
    }
  }

  // The exception types of native transports differ, but not the texts of the operating system.
  private static boolean hasMessage(Throwable thrown, String text) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException && String.valueOf(cause.getMessage()).contains(text)) {
        return true;
      }
    }
    return false;
  }

  /** Renders errors outside of services as one line, without a stack trace. */
  private static final class PlainErrors implements ServerErrorHandler {
    @Override
    public HttpResponse onServiceException(ServiceRequestContext context, Throwable cause) {
      return null; // Armeria maps its own exceptions to a status
    }

    @Override
    public AggregatedHttpResponse renderStatus(
        ServiceRequestContext context,
        ServiceConfig config,
        RequestHeaders headers,
        HttpStatus status,
        String description,
        Throwable cause) {
      String reason =
          cause instanceof RequestTimeoutException
              ? ": the request timed out. The backend may be busy; retry, or choose a shorter time range."
              : "";
      return AggregatedHttpResponse.of(
          ResponseHeaders.builder(status)
              .contentType(MediaType.PLAIN_TEXT_UTF_8)
              .add(HttpHeaderNames.X_CONTENT_TYPE_OPTIONS, "nosniff")
              .build(),
          HttpData.ofUtf8(status + reason + "\n"));
    }
  }
}
