package io.meshspan.mesh.transport;

import io.meshspan.api.mesh.LinkReason;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links of one node to its neighbours.
 *
 * <pre>{@code
 * try (Transport transport = Transport.listen(self, topology, emulation, security, address)) {
 *   transport.start(addresses, (neighbour, frame) -> …);
 *   transport.send(neighbour, new Frame.Probe(1));
 * }
 * }</pre>
 *
 * <p>Thread-safe. No method blocks on a neighbour.
 */
public final class Transport implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Transport.class);
  private static final Duration REDIAL_AFTER = Duration.ofMillis(400);

  /** After a rejected certificate, one side needs time to get another. */
  private static final Duration REDIAL_AFTER_REJECTION = Duration.ofSeconds(2);

  /** A handshake takes milliseconds, but seconds if five JVMs start at once on two cores. */
  private static final int HANDSHAKE_TIMEOUT_MILLIS = 6_000;

  private final NodeId self;
  private final Topology topology;
  private final LinkEmulation emulation;
  private final LinkSecurity security;
  private final ServerSocket server;
  private final ConcurrentMap<NodeId, NeighbourConnection> connections = new ConcurrentHashMap<>();
  private final ConcurrentMap<NodeId, LinkFault> faults = new ConcurrentHashMap<>();
  private final ConcurrentMap<NodeId, LinkReason> failures = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile BiConsumer<NodeId, Frame> listener = (neighbour, frame) -> {};

  private Transport(
      NodeId self,
      Topology topology,
      LinkEmulation emulation,
      LinkSecurity security,
      ServerSocket server) {
    this.self = self;
    this.topology = topology;
    this.emulation = emulation;
    this.security = security;
    this.server = server;
  }

  /**
   * Opens the node's port.
   *
   * @param address to listen on; port 0 selects a free port
   * @throws IOException if the port is in use
   */
  public static Transport listen(
      NodeId self,
      Topology topology,
      LinkEmulation emulation,
      LinkSecurity security,
      InetSocketAddress address)
      throws IOException {
    ServerSocket server = new ServerSocket();
    server.setReuseAddress(true);
    server.bind(address);
    return new Transport(self, topology, emulation, security, server);
  }

  public int port() {
    return server.getLocalPort();
  }

  /**
   * Starts to accept and open connections.
   *
   * @param newListener gets the frames of all neighbours, on one thread for each. Its exceptions
   *     are logged.
   */
  public void start(NodeAddresses addresses, BiConsumer<NodeId, Frame> newListener) {
    listener = newListener;
    daemon(this::acceptAll, "link-accept").start();
    for (NodeId neighbour : topology.neighboursOf(self)) {
      if (neighbour.compareTo(self) < 0) {
        daemon(() -> keepDialling(neighbour, addresses), "link-dial-" + neighbour).start();
      }
    }
  }

  public SendOutcome send(NodeId neighbour, Frame frame) {
    NeighbourConnection connection = connections.get(neighbour);
    LinkFault fault = faultOf(neighbour);
    if (connection == null || fault.isCut()) {
      return SendOutcome.LINK_DOWN;
    }
    if (fault.loss() > 0 && ThreadLocalRandom.current().nextDouble() < fault.loss()) {
      return SendOutcome.ACCEPTED; // a sender does not notice loss
    }
    return connection.send(frame, fault.delay());
  }

  private LinkFault faultOf(NodeId neighbour) {
    return faults.getOrDefault(neighbour, LinkFault.NONE);
  }

  /**
   * Injects a fault into this node's end of a link; {@link LinkFault#NONE} ends it. Only a cut link
   * affects the frames of the other end.
   */
  public void injectFault(NodeId neighbour, LinkFault fault) {
    LinkFault previous = faults.put(neighbour, fault);
    if (!fault.equals(previous == null ? LinkFault.NONE : previous)) {
      LOG.info("fault on the link to {}: {}", neighbour, fault);
    }
    if (fault.isCut()) {
      reconnect(neighbour);
    }
  }

  /**
   * Why there is no connection to a neighbour. Only the side that dials learns more than CLOSED.
   */
  public LinkReason whyDown(NodeId neighbour) {
    return failures.getOrDefault(neighbour, LinkReason.CLOSED);
  }

  /** The neighbours with an open connection. */
  public Set<NodeId> connected() {
    return new TreeSet<>(connections.keySet());
  }

  /**
   * Closes the connection to a neighbour, if there is one, so that it is opened again.
   *
   * @return whether there was one
   */
  public boolean reconnect(NodeId neighbour) {
    NeighbourConnection connection = connections.get(neighbour);
    if (connection == null) {
      return false;
    }
    connection.close();
    return true;
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      server.close();
    } catch (IOException e) {
      LOG.debug("closing the listening socket", e);
    }
    connections.values().forEach(NeighbourConnection::close);
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  private void acceptAll() {
    while (!isClosed()) {
      try {
        Socket tcp = server.accept();
        daemon(() -> accept(tcp), "link-reader").start();
      } catch (IOException e) {
        if (!isClosed()) {
          LOG.warn("cannot accept a connection: {}", e.getMessage());
        }
      }
    }
  }

  private void accept(Socket tcp) {
    try (tcp) {
      prepare(tcp);
      serve(security.accepted(tcp, (secured, proven) -> greet(tcp, secured, proven)));
    } catch (SSLException | ProtocolException e) {
      LOG.warn("connection from {} rejected: {}", tcp.getRemoteSocketAddress(), e.getMessage());
    } catch (IOException e) {
      LOG.debug("connection ended: {}", e.toString());
    }
  }

  private void keepDialling(NodeId neighbour, NodeAddresses addresses) {
    try {
      Duration pause;
      do {
        pause = dial(neighbour, addresses);
      } while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Opens a connection and reads from it until it ends.
   *
   * @return the pause before the next attempt
   */
  private Duration dial(NodeId neighbour, NodeAddresses addresses) {
    if (faultOf(neighbour).isCut()) {
      return REDIAL_AFTER;
    }
    InetSocketAddress address =
        new InetSocketAddress(addresses.hostOf(neighbour), addresses.portOf(neighbour));
    try (Socket tcp = new Socket()) {
      tcp.connect(address, HANDSHAKE_TIMEOUT_MILLIS);
      prepare(tcp);
      NeighbourConnection made =
          security.dialled(tcp, neighbour, (secured, proven) -> greet(tcp, secured, proven));
      serve(made);
    } catch (SSLException | ProtocolException e) {
      LOG.warn("no link to {}: {}", neighbour, e.getMessage());
      failures.put(neighbour, reasonOf(e));
      return REDIAL_AFTER_REJECTION;
    } catch (IOException e) {
      LOG.debug("cannot connect to {}: {}", neighbour, e.getMessage());
      failures.put(neighbour, reasonOf(e));
    }
    return REDIAL_AFTER;
  }

  private static LinkReason reasonOf(IOException failure) {
    if (failure instanceof ConnectException) {
      return LinkReason.REFUSED;
    }
    if (failure instanceof SocketTimeoutException) {
      return LinkReason.TIMED_OUT;
    }
    return failure instanceof SSLHandshakeException && !(failure.getCause() instanceof IOException)
        ? LinkReason.IDENTITY
        : LinkReason.CLOSED;
  }

  private static void prepare(Socket tcp) throws IOException {
    tcp.setTcpNoDelay(true);
    tcp.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
  }

  private NeighbourConnection greet(Socket tcp, Socket secured, NodeId proven) throws IOException {
    if (faultOf(proven).isCut()) {
      throw new IOException("the link to " + proven + " is cut");
    }
    secured.getOutputStream().write(FrameCodec.encode(new Frame.Hello(self)));
    DataInputStream in = NeighbourConnection.inputOf(secured);
    requireGreeting(FrameCodec.read(in), proven);
    tcp.setSoTimeout(0);
    LinkDelay delay = emulation.delayOf(MeshLink.between(self, proven));
    return new NeighbourConnection(proven, tcp, in, secured.getOutputStream(), delay);
  }

  private static void requireGreeting(Frame first, NodeId proven) throws ProtocolException {
    if (!(first instanceof Frame.Hello hello)) {
      throw new ProtocolException("the first frame must be a hello");
    }
    if (!hello.node().equals(proven)) {
      throw new ProtocolException(
          "the certificate is of " + proven + ", but the hello of " + hello.node());
    }
  }

  private void serve(NeighbourConnection made) {
    try (NeighbourConnection connection = made) {
      readAll(connection);
    } catch (ProtocolException e) {
      LOG.warn("connection to {} closed: {}", made.neighbour(), e.getMessage());
    } catch (IOException e) {
      LOG.debug("connection to {} ended: {}", made.neighbour(), e.toString());
    }
  }

  private void readAll(NeighbourConnection connection) throws IOException {
    NodeId neighbour = connection.neighbour();
    NeighbourConnection previous = connections.put(neighbour, connection);
    if (previous != null) {
      previous.close(); // the neighbour has restarted, and its old connection has not timed out yet
    }
    failures.remove(neighbour);
    LOG.info("link to {} is up", neighbour);
    try {
      if (isClosed()) {
        return; // close() has already run and did not see this connection
      }
      while (true) {
        deliver(neighbour, connection.read());
      }
    } finally {
      connections.remove(neighbour, connection);
      LOG.info("link to {} is down", neighbour);
    }
  }

  private void deliver(NodeId neighbour, Frame frame) {
    try {
      listener.accept(neighbour, frame);
    } catch (RuntimeException e) {
      LOG.error("cannot handle a {} from {}", frame.getClass().getSimpleName(), neighbour, e);
    }
  }

  static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
