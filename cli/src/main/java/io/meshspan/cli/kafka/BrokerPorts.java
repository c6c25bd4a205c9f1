package io.meshspan.cli.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The ports of a broker, on 127.0.0.1.
 *
 * @param replication for the other brokers' fetches
 * @param controller for KRaft and the brokers' heartbeats
 */
public record BrokerPorts(int clients, Listener replication, Listener controller) {
  public static final String HOST = "127.0.0.1";

  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

  /**
   * A listener for other brokers.
   *
   * @param bound where the broker listens
   * @param advertised where the others connect; differs if a proxy listens there
   */
  public record Listener(int bound, int advertised) {}

  /** The value of {@code bootstrap.servers} for a cluster. */
  public static String bootstrapServers(List<BrokerPorts> cluster) {
    return cluster.stream().map(each -> HOST + ":" + each.clients).collect(Collectors.joining(","));
  }

  @SuppressWarnings("AddressSelection") // the JVM's loopback address may be ::1
  public static InetSocketAddress address(int port) {
    return new InetSocketAddress(HOST, port);
  }

  /** Whether a port accepts connections. */
  public static boolean isOpen(int port) {
    try (Socket probe = new Socket()) {
      probe.connect(address(port), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
