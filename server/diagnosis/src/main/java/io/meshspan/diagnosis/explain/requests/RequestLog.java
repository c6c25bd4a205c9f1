package io.meshspan.diagnosis.explain.requests;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.requests.faults.ServiceFault;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.measure.ScoredRequest;
import io.meshspan.diagnosis.support.BoundedMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The latest requests of all services. Older ones are summed into baselines of their load. */
final class RequestLog {
  /** Longer than detection takes, so that a fault's first requests stay out of the baselines. */
  static final long RETENTION = 45 * SECOND;

  /** About half a minute at the most spans that are examined. */
  private static final int MAX_SPANS = 100_000;

  private static final int MAX_SERVICES = 2_000;
  private static final int MAX_HOLDERS = 50_000;

  /** The time constant of a baseline, in seconds. It follows the traffic of the day. */
  private static final double MEMORY = 300;

  /** A shorter baseline, in seconds, is mostly chance. */
  private static final double MIN_BASELINE = 15;

  /** A load may begin this long before the first bad request. */
  private static final long BUILD_UP = 15 * SECOND;

  private final Deque<ScoredRequest> recent = new ArrayDeque<>();
  private final BoundedMap<TracedService, Clock> clocks =
      new BoundedMap<>(MAX_SERVICES, each -> each.at, () -> {});
  private final BoundedMap<Use.Holder, Totals> totals =
      new BoundedMap<>(MAX_HOLDERS, each -> each.usedAt, () -> {});
  private Map<TracedService, List<ScoredRequest>> byService;
  private int spans;
  private long startedAt = NEVER;
  private long learntUntil = NEVER;

  /** Uses per second, and the seconds that they take per second. */
  record Load(double rate, double busy) {}

  /** Counts the seconds of a service's baseline. It is paused during an incident. */
  private static final class Clock {
    double seconds;
    long at;
    long pausedFrom = NEVER;
    long pausedUntil = NEVER;

    Clock(long at) {
      this.at = at;
    }

    boolean advance(long time) {
      boolean isPaused = time >= pausedFrom && time <= pausedUntil;
      seconds += (double) Math.max(0, Math.min(time, isPaused ? pausedFrom : time) - at) / SECOND;
      at = Math.max(at, time);
      return !isPaused;
    }
  }

  private static final class Totals {
    double count;
    double busy;
    double seconds;
    long usedAt;

    void decayTo(double now) {
      double kept = Math.exp(Math.min(0, seconds - now) / MEMORY);
      count *= kept;
      busy *= kept;
      seconds = now;
    }
  }

  void add(ScoredRequest request) {
    startedAt = startedAt == NEVER ? request.scoredAt() : startedAt;
    recent.addLast(request);
    spans += 1 + request.calls().size();
    byService = null;
    expire(request.scoredAt());
  }

  void expire(long now) {
    while (spans > MAX_SPANS
        || (!recent.isEmpty() && Math.abs(now - recent.getFirst().scoredAt()) > RETENTION)) {
      ScoredRequest oldest = recent.removeFirst();
      spans -= 1 + oldest.calls().size();
      byService = null;
      learntUntil = oldest.scoredAt();
      Clock clock = clockOf(oldest.process().service);
      if (clock.advance(learntUntil)) {
        learn(Use.of(oldest), clock);
        oldest.calls().forEach(call -> learn(Use.of(oldest, call), clock));
      }
    }
  }

  private Clock clockOf(TracedService service) {
    return clocks.getOrAdd(
        service, any -> new Clock(Math.max(startedAt, service.firstSeenAt)), learntUntil);
  }

  private void learn(Use use, Clock clock) {
    Totals own = totals.getOrAdd(use.holder(), any -> new Totals(), learntUntil);
    own.decayTo(clock.seconds);
    own.count += use.request().weight();
    own.busy += use.busy();
    own.usedAt = learntUntil;
  }

  /**
   * The log has every examined request that ended after this time, by the clock of a fault's spans.
   */
  long completeSince(ServiceFault fault) {
    return fault.spanTime(learntUntil);
  }

  /** Returns a service's requests, and keeps those since a fault began out of its baseline. */
  List<ScoredRequest> during(ServiceFault fault, TracedService service, long now) {
    Clock clock = clockOf(service);
    long from = fault.since - BUILD_UP;
    clock.pausedFrom = clock.pausedUntil >= from ? Math.min(clock.pausedFrom, from) : from;
    clock.pausedUntil = now;
    return byService().getOrDefault(service, List.of());
  }

  Set<TracedService> services() {
    return byService().keySet();
  }

  private Map<TracedService, List<ScoredRequest>> byService() {
    if (byService == null) {
      byService =
          recent.stream()
              .collect(
                  Collectors.groupingBy(
                      each -> each.process().service, LinkedHashMap::new, Collectors.toList()));
    }
    return byService;
  }

  /** Returns a holder's load before the fault; empty if the backend has not seen that time. */
  Optional<Load> baseline(Use.Holder holder) {
    Clock clock = clockOf(holder.service());
    var unused = clock.advance(learntUntil);
    if (clock.seconds < MIN_BASELINE) {
      boolean isNewService = holder.service().firstSeenAt - startedAt > MINUTE;
      return isNewService ? Optional.of(new Load(0, 0)) : Optional.empty();
    }
    Totals own = Objects.requireNonNullElseGet(totals.get(holder), Totals::new);
    own.decayTo(clock.seconds);
    double seconds = MEMORY * (1 - Math.exp(-clock.seconds / MEMORY));
    return Optional.of(new Load(own.count / seconds, own.busy / seconds));
  }
}
