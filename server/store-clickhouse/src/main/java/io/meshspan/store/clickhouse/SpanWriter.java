package io.meshspan.store.clickhouse;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/**
 * Collects the batches of many requests into few inserts, since each insert makes a part that
 * ClickHouse must merge. The servers take turns. Thread-safe.
 */
final class SpanWriter implements AutoCloseable {
  /** After this time a server gets the entries of the catalog again, which would expire. */
  static final Duration CATALOG_RENEWAL = Duration.ofHours(1);

  /**
   * The least time between two inserts. An SDK waits for each batch of 512, so it can send 3,900
   * spans a second.
   */
  private static final long PAUSE_NANOS = Duration.ofMillis(130).toNanos();

  /** How often a writer looks whether its server is up again. */
  private static final long RECHECK_NANOS = Duration.ofMillis(200).toNanos();

  /** Senders retry within this time. A later copy is stored, since the first may be gone. */
  private static final long RESEND_NANOS = Duration.ofMinutes(5).toNanos();

  private static final int MAX_INSERT_BYTES = 32 << 20;
  private static final int MAX_KNOWN_ENTRIES = 200_000;
  private static final int MAX_FINGERPRINTS = 20_000;

  private final Servers servers;
  private final Tables tables;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<Request> queue = new ArrayDeque<>();

  /** Writers without an insert; the one that has waited longest is first. */
  private final Set<Server> idle = new LinkedHashSet<>();

  private final Map<Long, Sent> recent = new LinkedHashMap<>();
  private final Map<Thread, Long> waitingSince = new ConcurrentHashMap<>();
  private long nextInsertNanos = System.nanoTime();
  private boolean isClosed;

  /** Why the last batch was refused, until one is stored. */
  private volatile Optional<Refusal> refusal = Optional.empty();

  private record Sent(CompletableFuture<Boolean> isStored, long atNanos) {
    boolean covers(long nowNanos) {
      return isStored.getNow(true) && nowNanos - atNanos < RESEND_NANOS;
    }
  }

  private record Refusal(String message, long atNanos) {}

  private record Request(
      EncodedBatch batch, Set<Server> tried, CompletableFuture<Boolean> isStored) {}

  /** What became of a batch. */
  enum Outcome {
    STORED,
    /** This process has recently stored the same batch. */
    DUPLICATE,
    UNAVAILABLE,
    CLOSED
  }

  SpanWriter(Servers servers, Tables tables) {
    this.servers = servers;
    this.tables = tables;
    servers.all().forEach(server -> servers.threads().execute(new Writer(server)));
  }

  /** Returns once a server has the batch, or all have failed. */
  Outcome write(EncodedBatch batch) {
    long fingerprint = batch.fingerprint();
    CompletableFuture<Boolean> isStored;
    boolean isDuplicate;
    lock.lock();
    try {
      if (isClosed) {
        return Outcome.CLOSED;
      }
      Sent earlier = recent.get(fingerprint);
      isDuplicate = earlier != null && earlier.covers(System.nanoTime());
      isStored = isDuplicate ? earlier.isStored() : new CompletableFuture<>();
      if (!isDuplicate) {
        recent.put(fingerprint, new Sent(isStored, System.nanoTime()));
        if (recent.size() > MAX_FINGERPRINTS) {
          recent.remove(recent.keySet().iterator().next());
        }
        queue.add(new Request(batch, new HashSet<>(), isStored));
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (!await(isStored)) {
      return Outcome.UNAVAILABLE;
    }
    return isDuplicate ? Outcome.DUPLICATE : Outcome.STORED;
  }

  private boolean await(CompletableFuture<Boolean> isStored) {
    waitingSince.put(Thread.currentThread(), System.nanoTime());
    try {
      return isStored.join();
    } finally {
      waitingSince.remove(Thread.currentThread());
    }
  }

  /** For how long the oldest batch that is not yet stored has waited. */
  Duration delay() {
    long now = System.nanoTime();
    return Duration.ofNanos(
        waitingSince.values().stream().mapToLong(since -> now - since).max().orElse(0));
  }

  /** Why batches are refused although a server answers, such as a full disk. */
  Optional<String> error() {
    // It lapses, since a load balancer sends nothing that could succeed to a process with an error.
    return refusal
        .filter(last -> System.nanoTime() - last.atNanos() < Duration.ofSeconds(10).toNanos())
        .map(Refusal::message);
  }

  /** Refuses the requests that no server is left for. */
  private void refuseHopeless() {
    queue.removeIf(
        request ->
            servers.all().stream().noneMatch(each -> each.isUp() && !request.tried().contains(each))
                && request.isStored().complete(false));
  }

  private boolean hasWork(Server server) {
    return server.isUp() && queue.stream().anyMatch(request -> !request.tried().contains(server));
  }

  /** Waits for this server's turn. Returns no request once the store is closed. */
  private List<Request> take(Server server) throws InterruptedException {
    lock.lock();
    try {
      idle.add(server);
      while (true) {
        refuseHopeless();
        long wait = nextInsertNanos - System.nanoTime();
        boolean isNext =
            idle.stream().filter(this::hasWork).findFirst().equals(Optional.of(server));
        if (isClosed && queue.isEmpty()) {
          return List.of();
        } else if (isNext && wait <= 0) {
          break;
        }
        changed.awaitNanos(isNext ? wait : RECHECK_NANOS);
      }
      idle.remove(server);
      nextInsertNanos = System.nanoTime() + PAUSE_NANOS;
      List<Request> taken = new ArrayList<>();
      long bytes = 0;
      for (Iterator<Request> all = queue.iterator(); all.hasNext() && bytes < MAX_INSERT_BYTES; ) {
        Request request = all.next();
        if (request.tried().add(server)) {
          all.remove();
          taken.add(request);
          bytes += request.batch().rows().length;
        }
      }
      changed.signalAll();
      return taken;
    } finally {
      lock.unlock();
    }
  }

  private void retry(List<Request> failed, String message) {
    lock.lock();
    try {
      failed.forEach(queue::addFirst);
      nextInsertNanos = System.nanoTime();
      refuseHopeless();
      // Other writers may have ended.
      queue.removeIf(request -> isClosed && request.isStored().complete(false));
      if (failed.get(0).isStored().isDone()) {
        refusal = Optional.of(new Refusal(message, System.nanoTime()));
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Refuses new batches; those that wait are still written. */
  @Override
  public void close() {
    lock.lock();
    try {
      isClosed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** The thread of one server. */
  private final class Writer implements Runnable {
    private final Server server;
    private final Set<CatalogEntry> known = new HashSet<>();
    private long knownSinceNanos = System.nanoTime();
    private int starts;

    Writer(Server server) {
      this.server = server;
    }

    @Override
    public void run() {
      try {
        for (List<Request> taken = take(server); !taken.isEmpty(); taken = take(server)) {
          insert(taken);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private void insert(List<Request> requests) {
      try {
        insertEntries(requests);
        server.insert(
            tables.spans() + " (" + SpanEncoder.COLUMNS + ")",
            requests.stream().map(each -> each.batch().rows()).toList());
        refusal = Optional.empty();
        requests.forEach(each -> each.isStored().complete(true));
      } catch (ClickHouseException e) {
        server.report(e);
        retry(requests, e.getMessage());
      } catch (RuntimeException | Error e) {
        retry(requests, "an insert into ClickHouse at " + server.url() + " has failed: " + e);
      }
    }

    private void insertEntries(List<Request> requests) {
      if (starts != server.starts()
          || known.size() > MAX_KNOWN_ENTRIES
          || System.nanoTime() - knownSinceNanos > CATALOG_RENEWAL.toNanos()) {
        known.clear();
        knownSinceNanos = System.nanoTime();
        starts = server.starts();
      }
      Set<CatalogEntry> missing =
          requests.stream()
              .flatMap(each -> each.batch().entries().stream())
              .filter(each -> !known.contains(each))
              .collect(Collectors.toSet());
      if (!missing.isEmpty()) {
        RowWriter rows = new RowWriter();
        missing.forEach(each -> each.write(rows));
        server.insert(
            tables.catalog() + " (" + CatalogEntry.COLUMNS + ")", List.of(rows.toBytes()));
        known.addAll(missing);
      }
    }
  }
}
