package io.meshspan.agent.evidence.tcp;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.EvidenceSource;
import io.meshspan.agent.evidence.tcp.TcpSocket.Endpoint;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Reads the socket table as often as its cost allows, and reports the stalls that have lasted. */
public final class TcpSource implements EvidenceSource {
  private static final long SECOND = 1_000_000_000;

  /** The nearest poll to five seconds. */
  private static final long PERIOD = 9 * SECOND / 2;

  /** The kernel takes milliseconds even for an empty table, so it is read rarely if all is well. */
  private static final long CALM_PERIOD = 30 * SECOND;

  /** Readings take at most 1 % of the time. */
  private static final int REST_FACTOR = 100;

  /** A larger table would be read too rarely to tell a stall, and take megabytes of heap. */
  static final int MAX_ROWS = 10_000;

  private static final long REST_AFTER_LIMIT = 600 * SECOND;

  /** Three readings, so that short packet loss sends nothing. */
  private static final long MIN_AGE = 2 * PERIOD;

  /** A node that loses its network must not flood the queue of reports. */
  private static final int MAX_REPORTS = 16;

  /** A process with more may be a proxy or a crawler, whose peers are chosen by its users. */
  private static final int MAX_OWN_PEERS = 256;

  private final Path process;
  private final LongSupplier nanoTime;
  private final Consumer<String> ownAddresses;
  private final Listeners listeners = new Listeners();
  private final Peers peers = new Peers();
  private volatile List<String> addresses = List.of();
  private Long dueAt;
  private long calmUntil;
  private TcpCounters counters;
  private long lastCost;
  private boolean isRefused;
  private boolean isSuspended;

  /**
   * Reads a folder such as {@code /proc/self}. The clock measures the cost of that.
   *
   * @param ownAddresses takes those at which the process listens, or to which it has connected
   */
  public TcpSource(Path process, LongSupplier nanoTime, Consumer<String> ownAddresses) {
    this.ownAddresses = ownAddresses;
    this.nanoTime = nanoTime;
    this.process = process;
  }

  /** Where the process accepts connections, such as {@code 10.2.0.14:7800}. Thread-safe. */
  public List<String> addresses() {
    return addresses;
  }

  /** Whether its last reading has failed, so that a lack of reports says nothing. */
  public boolean isSuspended() {
    return isSuspended;
  }

  @Override
  public void poll(long now, Consumer<EvidenceReport> reports) {
    dueAt = dueAt == null ? now + PERIOD : dueAt; // a short-lived process reads nothing
    if (isRefused || now - dueAt < 0) {
      return;
    }
    dueAt = now + REST_AFTER_LIMIT; // also if the reading throws
    isSuspended = true;
    try {
      isSuspended = !read(now, reports);
    } catch (SecurityException e) {
      isRefused = true; // a sandbox may log each refusal
    }
  }

  /** Returns false if the table is too large. */
  private boolean read(long now, Consumer<EvidenceReport> reports) {
    TcpCounters before = counters;
    counters = TcpCounters.read(process);
    if (counters.equals(before) && now - calmUntil < 0) {
      dueAt = now + PERIOD;
      return true;
    }
    long start = nanoTime.getAsLong();
    SocketTable table = SocketTable.read(process, MAX_ROWS);
    List<TcpStall> full = listeners.update(table, counters, now);
    // Peers would blame the network for a full accept queue that this process cannot report.
    addresses = table.isComplete() ? listeners.addresses() : List.of();
    if (!table.isComplete()) {
      return false;
    }
    List<TcpStall> stalls = peers.update(table, listeners, now);
    List<Endpoint> servers = peers.servers();
    if (servers.size() <= MAX_OWN_PEERS) {
      servers.forEach(each -> ownAddresses.accept(each.text()));
    }
    addresses.forEach(ownAddresses);
    calmUntil = stalls.isEmpty() ? now + CALM_PERIOD : now; // retransmissions become rare
    Stream.concat(full.stream(), stalls.stream())
        .filter(each -> now - each.since() >= MIN_AGE)
        .sorted(Comparator.comparing(TcpStall::sign).thenComparing(TcpStall::address))
        .limit(MAX_REPORTS)
        .forEach(each -> reports.accept(each.toReport()));

    // One slow reading may have met a GC pause.
    long cost = nanoTime.getAsLong() - start;
    dueAt = now + Math.max(PERIOD, REST_FACTOR * Math.min(cost, lastCost));
    lastCost = cost;
    return true;
  }
}
