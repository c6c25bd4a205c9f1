package io.meshspan.query.names;

import io.meshspan.model.CappedMap;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps network addresses to processes, learnt from server spans. Identifies called processes that
 * sent no span for a call. Thread-safe.
 */
public final class ServerAddresses {
  /** Attribute keys of an address and its port. The current conventions come first. */
  private record Keys(String address, String port) {}

  /**
   * The process that serves an address.
   *
   * @param hasReplicas whether other processes of the same service also serve it
   */
  public record Server(Resource process, boolean hasReplicas) {}

  private static final List<Keys> SERVERS =
      List.of(
          new Keys("server.address", "server.port"),
          new Keys("network.local.address", "network.local.port"),
          new Keys("net.host.name", "net.host.port"),
          new Keys("net.sock.host.addr", "net.sock.host.port"));
  private static final List<Keys> CLIENTS =
      List.of(
          new Keys("server.address", "server.port"),
          new Keys("network.peer.address", "network.peer.port"),
          new Keys("net.peer.name", "net.peer.port"),
          new Keys("net.sock.peer.addr", "net.sock.peer.port"));

  private final Map<String, Optional<Server>> instances;

  /** Creates an empty map that drops its oldest entries beyond this size. */
  public ServerAddresses(int capacity) {
    this.instances = CappedMap.fifo(capacity);
  }

  /** Learns the addresses of server spans. */
  public void observe(List<Span> batch) {
    for (Span span : batch) {
      for (String address : of(span)) {
        register(address, span.resource());
      }
    }
  }

  /** The addresses at which a span was served; none unless it is a server span. */
  public static List<String> of(Span span) {
    if (span.kind() != SpanKind.SERVER) {
      return List.of();
    }
    List<String> addresses = new ArrayList<>(2);
    for (Keys keys : SERVERS) {
      address(span, keys).ifPresent(addresses::add);
    }
    return addresses;
  }

  /** Records that a process serves one of the addresses that {@link #of} returns. */
  public synchronized void register(String address, Resource resource) {
    Optional<Server> known = instances.get(address);
    if (known == null) {
      instances.put(address, Optional.of(new Server(resource, false)));
    } else if (known.isPresent() && !isKnown(resource, known.get())) {
      // An address that several instances of one service share maps to that service. One that
      // several services share is a proxy and maps to nothing.
      Resource other = known.get().process();
      boolean isRestart =
          ProcessIdentity.of(other).key().equals(ProcessIdentity.of(resource).key());
      instances.put(
          address,
          other.service().equals(resource.service())
              ? Optional.of(new Server(resource, !isRestart))
              : Optional.empty());
    }
  }

  private static boolean isKnown(Resource resource, Server known) {
    return known.hasReplicas()
        ? known.process().service().equals(resource.service())
        : known.process().equals(resource);
  }

  /** Returns the process that a client span called, if its address is known. */
  public synchronized Optional<Server> calledBy(Span client) {
    for (Keys keys : CLIENTS) {
      Optional<Server> called =
          address(client, keys)
              .flatMap(address -> instances.getOrDefault(address, Optional.empty()));
      if (called.isPresent()) {
        return called;
      }
    }
    return Optional.empty();
  }

  /** Returns address and port, with the host name for loopback addresses. */
  private static Optional<String> address(Span span, Keys keys) {
    String address = "";
    String port = "";
    for (Attribute attribute : span.attributes()) {
      if (attribute.key().equals(keys.address())) {
        address = attribute.value().text();
      } else if (attribute.key().equals(keys.port())) {
        port = attribute.value().text();
      }
    }
    if (address.isEmpty() || port.isEmpty()) {
      return Optional.empty();
    }
    boolean isLoopback =
        address.startsWith("127.") || address.equals("localhost") || address.equals("::1");
    String host = isLoopback ? "@" + span.resource().text("host.name").orElse("") : "";
    return Optional.of(address + ":" + port + host);
  }
}
