package io.meshspan.demo.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.fixture.kafka.BrokerPorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A TCP proxy in front of a broker's listener for other brokers, which delays and cuts links.
 *
 * <p>All connections come from 127.0.0.1, so the proxy tells the brokers apart by the client id in
 * the first request: {@code raft-client-2}, {@code broker-2-fetcher-0}, or {@code 2}.
 */
final class BrokerProxy {
  /** Size, API key, API version, correlation id, and the length of the client id. */
  private static final int HEADER_BYTES = 4 + 2 + 2 + 4 + 2;

  private static final Pattern CLIENT_ID =
      Pattern.compile("(?:raft-client-|broker-)?([0-9]{1,9})(?:-.*)?");
  private static final long POLL_MILLIS = 50;

  private final BrokerPorts.Listener ports;
  private final IntFunction<LinkState> linkFrom;

  /**
   * Creates a proxy that does not listen yet.
   *
   * @param linkFrom returns the current state of the link from the broker with an id
   */
  BrokerProxy(BrokerPorts.Listener ports, IntFunction<LinkState> linkFrom) {
    this.ports = ports;
    this.linkFrom = linkFrom;
  }

  /**
   * Listens from when the broker does until its process ends. A dead broker thus refuses
   * connections, as it does without a proxy. Does not block.
   */
  void serveUntil(CompletableFuture<?> brokerEnd) {
    Daemon.start(
        "proxy",
        () -> {
          while (!brokerEnd.isDone()) {
            if (BrokerPorts.isOpen(ports.bound())) {
              acceptUntil(brokerEnd);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
          }
        });
  }

  private void acceptUntil(CompletableFuture<?> brokerEnd) {
    try (ServerSocket server = new ServerSocket()) {
      server.setReuseAddress(true);
      server.bind(BrokerPorts.address(ports.advertised()));
      var unused = brokerEnd.thenRun(() -> Relay.closeQuietly(server));
      while (true) {
        Socket client = server.accept();
        Daemon.start("proxy", () -> connect(client));
      }
    } catch (IOException e) {
      // The broker has ended; or the port is not free yet, and the caller tries again.
    }
  }

  private void connect(Socket client) {
    Socket broker = new Socket();
    try {
      byte[] header = readHeader(new DataInputStream(client.getInputStream()));
      broker.connect(BrokerPorts.address(ports.bound()));
      client.setTcpNoDelay(true);
      broker.setTcpNoDelay(true);
      Supplier<LinkState> link = linkOf(header);
      Relay.start(client, broker, link, header);
      Relay.start(broker, client, link, new byte[0]);
    } catch (IOException e) {
      Relay.closeQuietly(client);
      Relay.closeQuietly(broker);
    }
  }

  /** Reads the first request up to the end of its client id. */
  private static byte[] readHeader(DataInputStream in) throws IOException {
    byte[] fixed = new byte[HEADER_BYTES];
    in.readFully(fixed);
    int idLength = Math.max(0, ByteBuffer.wrap(fixed).getShort(HEADER_BYTES - 2)); // -1: no id
    byte[] header = Arrays.copyOf(fixed, HEADER_BYTES + idLength);
    in.readFully(header, HEADER_BYTES, idLength);
    return header;
  }

  private Supplier<LinkState> linkOf(byte[] header) {
    Matcher id =
        CLIENT_ID.matcher(new String(header, HEADER_BYTES, header.length - HEADER_BYTES, UTF_8));
    if (!id.matches()) {
      return () -> LinkState.HEALTHY; // a tool
    }
    int source = Integer.parseInt(id.group(1));
    return () -> linkFrom.apply(source);
  }
}
