package io.meshspan.backend;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A gRPC client for tests. */
public final class GrpcClient implements AutoCloseable {
  private static final int WINDOW_BYTES = 64 << 10;
  private static final Duration SOON = Duration.ofSeconds(20);

  private final ManagedChannel channel;
  private final Duration deadline;

  /** Waits 20 s for responses. */
  public GrpcClient(int port) {
    this(port, SOON);
  }

  public GrpcClient(int port, Duration deadline) {
    this.deadline = deadline;
    channel =
        NettyChannelBuilder.forAddress("localhost", port)
            .usePlaintext()
            .flowControlWindow(WINDOW_BYTES)
            .build();
  }

  /** All responses of a streaming call. */
  public <A extends MessageLite> List<A> all(
      String method, MessageLite request, Parser<A> responses) {
    List<A> all = new ArrayList<>();
    CallOptions soon =
        CallOptions.DEFAULT.withDeadlineAfter(deadline.toSeconds(), TimeUnit.SECONDS);
    ClientCalls.blockingServerStreamingCall(channel, descriptor(method, responses), soon, request)
        .forEachRemaining(all::add);
    return all;
  }

  /** The response of a unary call. */
  public <A extends MessageLite> A one(String method, MessageLite request, Parser<A> responses) {
    CallOptions soon =
        CallOptions.DEFAULT.withDeadlineAfter(deadline.toSeconds(), TimeUnit.SECONDS);
    return ClientCalls.blockingUnaryCall(channel, descriptor(method, responses), soon, request);
  }

  /** A call that the test controls. */
  public <A extends MessageLite> ClientCall<MessageLite, A> call(
      String method, Parser<A> responses) {
    return channel.newCall(descriptor(method, responses), CallOptions.DEFAULT);
  }

  private static <A extends MessageLite> MethodDescriptor<MessageLite, A> descriptor(
      String method, Parser<A> responses) {
    return MethodDescriptor.<MessageLite, A>newBuilder()
        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
        .setFullMethodName(method)
        .setRequestMarshaller(new Marshaller<>(null))
        .setResponseMarshaller(new Marshaller<>(responses))
        .build();
  }

  private record Marshaller<M extends MessageLite>(Parser<? extends M> parser)
      implements MethodDescriptor.Marshaller<M> {
    @Override
    public InputStream stream(M message) {
      return new ByteArrayInputStream(message.toByteArray());
    }

    @Override
    public M parse(InputStream stream) {
      try {
        return parser.parseFrom(stream);
      } catch (InvalidProtocolBufferException e) {
        throw new UncheckedIOException(new IOException(e));
      }
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
