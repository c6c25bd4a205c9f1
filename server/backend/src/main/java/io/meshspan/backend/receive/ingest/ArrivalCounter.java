package io.meshspan.backend.receive.ingest;

import io.meshspan.model.Arrivals;
import io.meshspan.model.CappedMap;
import io.meshspan.store.model.Span;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts received and refused spans by service. Thread-safe. */
public final class ArrivalCounter {
  /** Beyond these, the service that has been silent for the longest time is forgotten. */
  static final int MAX_SERVICES = 1_000;

  /** The sender chooses the name, so its length must not decide how much memory this takes. */
  private static final int MAX_NAME_CHARS = 256;

  private static final long MINUTE = 60_000_000_000L;

  /** Exporters send a batch about every five seconds. A shorter time would inflate the rate. */
  private static final long MIN_RATE_NANOS = 5_000_000_000L;

  private final Map<String, Counts> byService = CappedMap.lru(MAX_SERVICES);
  private final InstantSource clock;

  private static final class Counts {
    final Map<String, Long> refused = new TreeMap<>();
    long received;
    long firstAt;
    long lastAt;
    long lastSpan;
    long minute;
    long inMinute;
    long inMinuteBefore;

    void add(long now, long spans, long latestStart) {
      advance(now);
      firstAt = received == 0 ? now : firstAt;
      lastSpan = now == lastAt ? Math.max(lastSpan, latestStart) : latestStart;
      lastAt = now;
      received += spans;
      inMinute += spans;
    }

    private void advance(long now) {
      if (now / MINUTE > minute) {
        inMinuteBefore = now / MINUTE == minute + 1 ? inMinute : 0;
        inMinute = 0;
        minute = now / MINUTE;
      }
    }

    Arrivals toArrivals(String service, long now) {
      advance(now);
      long nanos = Math.max(MIN_RATE_NANOS, now - Math.max(firstAt, (minute - 1) * MINUTE));
      return new Arrivals(
          service,
          received,
          new TreeMap<>(refused),
          (double) (inMinute + inMinuteBefore) * 1e9 / (double) nanos,
          Optional.of(lastAt).filter(any -> received > 0),
          Optional.of(lastSpan).filter(any -> received > 0));
    }
  }

  public ArrivalCounter(InstantSource clock) {
    this.clock = clock;
  }

  /** Counts a stored batch. The lock is taken once for each run of spans of one service. */
  void add(DecodedBatch batch) {
    long now = now();
    List<Span> spans = batch.spans();
    int next = 0;
    while (next < spans.size()) {
      int first = next;
      String service = spans.get(first).resource().service();
      long latestStart = 0;
      while (next < spans.size() && spans.get(next).resource().service().equals(service)) {
        latestStart = Math.max(latestStart, spans.get(next++).startEpochNanos());
      }
      addReceived(service, now, next - first, latestStart);
    }
    batch.rejectedByService().forEach(this::addRefused);
  }

  private synchronized void addReceived(String service, long now, long spans, long latestStart) {
    countsOf(service).add(now, spans, latestStart);
  }

  private synchronized void addRefused(String service, Map<RejectReason, Long> spans) {
    Map<String, Long> refused = countsOf(service).refused;
    spans.forEach((reason, count) -> refused.merge(reason.text(), count, Long::sum));
  }

  private Counts countsOf(String service) {
    String name = service.substring(0, Math.min(service.length(), MAX_NAME_CHARS));
    return byService.computeIfAbsent(name, any -> new Counts());
  }

  /** Sorted by service. */
  public synchronized List<Arrivals> arrivals() {
    long now = now();
    return byService.entrySet().stream()
        .map(each -> each.getValue().toArrivals(each.getKey(), now))
        .sorted(Comparator.comparing(Arrivals::service))
        .toList();
  }

  private long now() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }
}
