package io.meshspan.mesh.identity.service;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.meshspan.mesh.identity.service.IdentityOptions.Sockets;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The service's endpoints, one per node, served by one thread. */
final class Endpoints implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Endpoints.class);

  /** Longest path of a Unix domain socket on all systems (sun_path in unix(7)). */
  private static final int LONGEST_PATH = 103;

  private final IdentityOptions options;
  private final boolean unix;
  private final EventLoopGroup thread;
  private final Class<? extends ServerChannel> channel;

  private Endpoints(IdentityOptions options, boolean unix) {
    this.options = options;
    this.unix = unix;
    this.thread =
        new MultiThreadIoEventLoopGroup(
            1, unix ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    this.channel = unix ? EpollServerDomainSocketChannel.class : NioServerSocketChannel.class;
  }

  static Endpoints of(IdentityOptions options) {
    boolean unix = options.sockets() == Sockets.UNIX && unixIsPossible(options);
    if (!unix) {
      LOG.warn(
          "listening on loopback ports: any user of this machine can get the identity of any node");
    }
    return new Endpoints(options, unix);
  }

  private static boolean unixIsPossible(IdentityOptions options) {
    if (!Epoll.isAvailable()) {
      LOG.warn(
          "Unix domain sockets are not available: {}", Epoll.unavailabilityCause().getMessage());
      return false;
    }
    Path socket = options.socketOf(new NodeId(options.nodes()));
    String longest = socket.toString();
    if (longest.getBytes(StandardCharsets.UTF_8).length > LONGEST_PATH) {
      LOG.warn("{} is too long for a Unix domain socket; choose a shorter --data", longest);
      return false;
    }
    if (!socket.toUri().getRawPath().equals(longest)) { // java-spiffe's gRPC parses it as a URI
      LOG.warn(
          "{} has characters that gRPC does not support in a socket's path; choose another --data",
          longest);
      return false;
    }
    return true;
  }

  /** Returns the address for the node's {@code --identity}. */
  String addressOf(NodeId node) {
    return unix ? "unix:" + options.socketOf(node) : "tcp://127.0.0.1:" + options.portOf(node);
  }

  /**
   * Starts the endpoint of a node.
   *
   * @throws IOException if the address is in use
   */
  Server serve(NodeId node, BindableService api) throws IOException {
    Path socket = options.socketOf(node);
    removeLeftover(socket);
    SocketAddress address =
        unix
            ? new DomainSocketAddress(socket.toFile())
            : new InetSocketAddress(InetAddress.getLoopbackAddress(), options.portOf(node));
    try {
      if (!unix) { // so that a path to the socket works on every system
        Files.writeString(socket, addressOf(node));
      }
      return NettyServerBuilder.forAddress(address)
          .channelType(channel)
          .bossEventLoopGroup(thread)
          .workerEventLoopGroup(thread)
          .directExecutor() // no handler blocks
          .intercept(new SecurityHeader())
          .addService(api)
          .build()
          .start();
    } catch (IOException e) {
      throw new IOException(
          "cannot listen at " + addressOf(node) + "; choose another --data or --port-offset", e);
    }
  }

  /** Deletes the socket or address file of an earlier process. */
  private static void removeLeftover(Path socket) throws IOException {
    if (!Files.exists(socket)) {
      return;
    }
    if (!Files.isRegularFile(socket) && isAnswered(socket)) {
      throw new IOException(
          "another identity service listens at " + socket + "; choose another --data");
    }
    Files.delete(socket);
  }

  private static boolean isAnswered(Path socket) throws IOException {
    try (SocketChannel probe = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      return probe.isConnected();
    } catch (ConnectException e) {
      return false;
    }
  }

  @Override
  public void close() {
    thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
  }
}
