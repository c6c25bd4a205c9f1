package io.meshspan.sdk.export;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Chooses among the addresses of a receiver's name: one that has failed is tried last (RFC 1123,
 * 2.3), and a connection is renewed so that a changed DNS answer takes effect. Thread-safe. Public
 * only for the agent.
 */
public final class ReceiverAddresses {
  /** Rare enough that a handshake costs nothing, and about the lifetime of a DNS record. */
  private static final Duration MAX_CONNECTION_AGE = Duration.ofMinutes(3);

  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final Resolver resolver;
  private final LongSupplier nanoClock;
  private final List<InetAddress> failed = new ArrayList<>(); // the latest is the last
  private List<InetAddress> resolved = List.of();
  private long renewedAt;

  /** Uses the JVM's resolver. */
  public ReceiverAddresses() {
    this(InetAddress::getAllByName, System::nanoTime);
  }

  ReceiverAddresses(Resolver resolver, LongSupplier nanoClock) {
    this.resolver = resolver;
    this.nanoClock = nanoClock;
    renewedAt = nanoClock.getAsLong();
  }

  /** The addresses for a new connection, in the order in which to try them. May block. */
  List<InetAddress> resolve(String host) throws UnknownHostException {
    List<InetAddress> all = new ArrayList<>(List.of(resolver.resolve(host)));
    synchronized (this) {
      resolved = List.copyOf(all);
      failed.retainAll(all);
      all.sort(Comparator.comparingInt(failed::indexOf));
    }
    return all;
  }

  /** True once in a few minutes: the caller then opens a new connection. */
  synchronized boolean claimRenewal() {
    long now = nanoClock.getAsLong();
    boolean isDue = now - renewedAt > MAX_CONNECTION_AGE.toNanos();
    renewedAt = isDue ? now : renewedAt;
    return isDue;
  }

  /** Records that a connection or a request to an address has failed. */
  public synchronized void failed(InetAddress address) {
    failed.remove(address);
    failed.add(address);
  }

  /** Whether the name has another address that has not failed. */
  public synchronized boolean hasOtherThan(InetAddress address) {
    for (InetAddress each : resolved) {
      if (!each.equals(address) && !failed.contains(each)) {
        return true;
      }
    }
    return false;
  }

  synchronized boolean hasSeveral() {
    return resolved.size() > 1;
  }
}
