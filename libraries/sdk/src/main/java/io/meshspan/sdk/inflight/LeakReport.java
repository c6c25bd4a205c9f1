package io.meshspan.sdk.inflight;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Counts leaks by kind and span name. Logs each once, and again when its location is known.
 * Thread-safe.
 */
final class LeakReport {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int MAX_NAMES = 100;
  private static final String OTHERS = "(others)";

  private final StartLocations locations;
  private final Map<Key, Account> accounts = new LinkedHashMap<>();
  private long nextLog = System.nanoTime();

  private record Key(Leak.Kind kind, String name) {}

  private static final class Account {
    private long times;
    private String thread = "";
    private String startedAt = "";
    private boolean isLogged;
  }

  LeakReport(StartLocations locations) {
    this.locations = locations;
  }

  synchronized void add(Leak.Kind kind, LeakCandidate<?> leak) {
    Key own = new Key(kind, leak.spanName);
    boolean isNamed = accounts.size() < MAX_NAMES || accounts.containsKey(own);
    Account account =
        accounts.computeIfAbsent(isNamed ? own : new Key(kind, OTHERS), each -> new Account());
    account.times++;
    account.thread = leak.thread;
    if (account.startedAt.isEmpty() && !leak.startedAt.isEmpty()) {
      account.startedAt = leak.startedAt;
      account.isLogged = false;
      locations.disable(leak.spanName);
    } else if (account.startedAt.isEmpty() && isNamed) {
      locations.enable(leak.spanName);
    }
  }

  /** Logs at most one leak every few seconds. */
  synchronized void log() {
    if (System.nanoTime() - nextLog < 0) {
      return;
    }
    for (Map.Entry<Key, Account> each : accounts.entrySet()) {
      if (!each.getValue().isLogged) {
        each.getValue().isLogged = true;
        nextLog = System.nanoTime() + LOG_INTERVAL_NANOS;
        log(each.getKey(), each.getValue());
        return;
      }
    }
  }

  private static void log(Key leak, Account account) {
    String location =
        account.startedAt.isEmpty()
            ? "If it happens again, the location will be logged."
            : "One was started at " + account.startedAt + ".";
    LOGGER.log(
        Level.WARNING,
        leak.kind() == Leak.Kind.SPAN_NEVER_ENDED
            ? "The span {0} was never ended and is not exported (thread {1}; {2} so far). Start it"
                + " in try-with-resources, or use run, call or callAsync. {3}"
            : "A scope of the span {0} was never closed: later spans of its thread {1} become"
                + " children of that span ({2} so far). Open it in try-with-resources. {3}",
        new Object[] {leak.name(), account.thread, account.times, location});
  }

  synchronized List<Leak> all() {
    List<Leak> all = new ArrayList<>();
    accounts.forEach(
        (key, account) ->
            all.add(
                new Leak(
                    key.kind(), key.name(), account.times, account.thread, account.startedAt)));
    return all;
  }
}
