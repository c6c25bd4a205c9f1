package io.meshspan.agent.evidence.tcp;

import io.meshspan.agent.evidence.tcp.TcpSocket.Endpoint;
import io.meshspan.api.runtime.TcpSign;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows the process's outbound connections, and finds the peers to which they stall. */
final class Peers {
  private static final int MAX_PEERS = 2_000;

  /** The timeout doubles from 200 ms, so these take over a second. A lost packet needs one. */
  private static final int MIN_RETRIES = 3;

  /** By how many seconds two readings of one timer may disagree, since a reading takes time. */
  private static final double TIMER_TOLERANCE = 0.5;

  /** OTLP's ports. A report about them would arrive only after the fault. */
  private static final Set<Integer> TELEMETRY_PORTS = Set.of(4317, 4318);

  /** Linux gives clients the ports from here on, and other systems higher ones. */
  private static final int FIRST_CLIENT_PORT = 32768;

  /** The peers that were once reached, the least recently seen first. */
  private final Map<Endpoint, Peer> peers = new LinkedHashMap<>(16, 0.75f, true);

  private Map<Connection, Reading> previous = Map.of();
  private long readAt;

  private record Connection(Endpoint local, Endpoint remote) {}

  private record Reading(TcpSocket socket, boolean isStalled) {}

  private static final class Peer {
    /** False while it may be a client of a listening socket that no reading has seen. */
    boolean isServer;

    TcpStall stall;
  }

  /** Returns the stalls that this reading shows. */
  List<TcpStall> update(SocketTable table, Listeners listeners, long now) {
    Map<Connection, Reading> current = new HashMap<>();
    Map<Peer, TcpStall> stalled = new HashMap<>();
    Set<Peer> responding = new HashSet<>();
    Set<Endpoint> cutOff = new HashSet<>();
    table.sockets().stream()
        .filter(it -> it.state() == TcpSocket.ESTABLISHED && it.retries() >= MIN_RETRIES)
        .filter(it -> !table.isOwn(it))
        .forEach(it -> cutOff.add(it.remote()));
    for (TcpSocket socket : table.sockets()) {
      Connection connection = new Connection(socket.local(), socket.remote());
      Reading before = previous.get(connection);
      // After a timeout the process closes its socket, but the kernel goes on retransmitting.
      boolean isOwn = table.isOwn(socket) || (socket.inode() == 0 && before != null);
      Peer peer = isOwn && !listeners.hasServed(socket) ? peerOf(socket) : null;
      if (peer == null) {
        continue;
      }
      Optional<TcpSign> sign = signOf(socket, before, (now - readAt) / 1e9);
      // A sidecar acknowledges in the peer's name. Only its own socket shows that packets are lost.
      if (sign.equals(Optional.of(TcpSign.ZERO_WINDOW)) && cutOff.contains(socket.remote())) {
        sign = Optional.of(TcpSign.UNACKNOWLEDGED);
      }
      current.put(connection, new Reading(socket, sign.isPresent()));
      if (sign.isPresent() && peer.isServer) {
        TcpStall one = TcpStall.of(socket.remote().text(), sign.get(), 1, now);
        stalled.merge(peer, one, TcpStall::plus);
      } else if (sign.isEmpty()
          && socket.state() == TcpSocket.ESTABLISHED
          && (before == null || before.isStalled)) {
        responding.add(peer); // an idle connection proves nothing, but a new or recovered one does
      }
    }
    previous = current;
    readAt = now;

    for (Peer peer : peers.values()) {
      TcpStall seen = stalled.get(peer);
      if (responding.contains(peer)
          || (seen == null && peer.stall != null && peer.stall.isOver(now))) {
        peer.stall = null;
      } else if (seen != null) {
        peer.stall = peer.stall == null ? seen : peer.stall.continuedBy(seen);
      }
    }
    return stalled.keySet().stream().map(it -> it.stall).filter(it -> it != null).toList();
  }

  /** The addresses to which the process has connected, the most recently seen last. */
  List<Endpoint> servers() {
    return peers.entrySet().stream()
        .filter(it -> it.getValue().isServer)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns null for an address that was never reached, such as a seed that does not exist. */
  private Peer peerOf(TcpSocket socket) {
    Endpoint remote = socket.remote();
    Peer peer = peers.get(remote);
    if (peer == null
        && socket.state() == TcpSocket.ESTABLISHED
        && !TELEMETRY_PORTS.contains(remote.port())) {
      peer = new Peer();
      peers.put(remote, peer);
      if (peers.size() > MAX_PEERS) {
        peers.remove(peers.keySet().iterator().next());
      }
    }
    if (peer != null) {
      peer.isServer |= remote.port() < FIRST_CLIENT_PORT || socket.state() == TcpSocket.SYN_SENT;
    }
    return peer;
  }

  private static Optional<TcpSign> signOf(TcpSocket socket, Reading before, double elapsed) {
    if (socket.state() == TcpSocket.SYN_SENT) {
      return Optional.of(TcpSign.CONNECTING).filter(any -> socket.retries() > 0);
    } else if (socket.retries() >= MIN_RETRIES) {
      return Optional.of(TcpSign.UNACKNOWLEDGED).filter(any -> !socket.isOnlyClosing());
    } else if (before == null || socket.inode() == 0 || socket.unsent() < before.socket.unsent()) {
      return Optional.empty();
    }
    // A slow reader's window is mostly closed too. But each opening restarts the probe timer, whose
    // interval is about as long as the window has been closed.
    double expected = before.socket.probeIn() - elapsed;
    boolean stayedClosed =
        socket.probeIn() >= elapsed || Math.abs(socket.probeIn() - expected) < TIMER_TOLERANCE;
    return Optional.of(TcpSign.ZERO_WINDOW).filter(any -> stayedClosed);
  }
}
