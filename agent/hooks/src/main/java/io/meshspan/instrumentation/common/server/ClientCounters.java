package io.meshspan.instrumentation.common.server;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.runtime.CounterRole;
import io.meshspan.api.runtime.CounterSpan;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports {@code runtime.counter} for the clients whose requests or errors stand out. Thread-safe.
 */
public final class ClientCounters {
  private static final int MAX_TALLIES = 4096;
  private static final int MAX_IDLE_READINGS = 6;
  private static final int MAX_SPANS_PER_REPORT = 3;

  /** A busy client always has a few errors, and retries them. */
  private static final double MIN_ERROR_RATIO = 0.01;

  private record Key(String name, int family, InetAddress address) {}

  private final boolean isOn = ServerHost.current().isOn("meshspan.evidence.counters");
  private final Map<Key, Tally> tallies = new ConcurrentHashMap<>();
  private final Map<String, AtomicLong> totals = new ConcurrentHashMap<>();
  private final Interval interval = new Interval(5 * SECOND);
  private long readings;
  private long readAt;
  private double evictedWeight; // the most that a client without a tally may have had

  public ClientCounters(SpanReporter reporter) {
    reporter.everyRound(this::report);
  }

  /** Counts one request. The amount of a latency is in milliseconds. */
  public void add(ClientCounter counter, CountedClient client, long amount) {
    add(counter, client, RequestScope.NONE, amount);
  }

  /** A report names the most frequent scope, so ever new topics or users take no memory. */
  public void add(ClientCounter counter, CountedClient client, RequestScope scope, long amount) {
    if (isOn) {
      Key key = new Key(counter.name(), client.family(), client.address());
      Tally tally = tallies.get(key);
      if (tally == null && tallies.size() < MAX_TALLIES) {
        tally = tallies.computeIfAbsent(key, any -> new Tally(counter, client));
      }
      if (tally == null) {
        totalOf(counter).addAndGet(amount);
      } else {
        tally.add(client, scope, amount);
      }
    }
  }

  private AtomicLong totalOf(ClientCounter counter) {
    return totals.computeIfAbsent(counter.name(), any -> new AtomicLong());
  }

  private void report(NodeSpans spans) {
    if (!interval.isDue(spans.now())) {
      return;
    }
    tallies.values().forEach(Tally::takeAmount);
    tallies.values().removeIf(each -> !each.read(spans.now()));
    if (++readings % 2 == 0) {
      mostTelling().stream().limit(MAX_SPANS_PER_REPORT).forEach(each -> each.send(spans));
    } else if (readings % 12 == 5) {
      tallies.values().stream()
          .filter(each -> each.counter.role() == CounterRole.LOAD && each.baseline.value() > 0)
          .max(Comparator.comparingDouble(Tally::weight))
          .ifPresent(each -> each.send(spans));
    }
    evictedWeight *= 0.9;
    if (tallies.size() >= MAX_TALLIES) { // frequent senders are the first to take the free places
      double[] weights = tallies.values().stream().mapToDouble(Tally::weight).sorted().toArray();
      evictedWeight = weights[weights.length / 2];
      tallies.values().removeIf(each -> each.weight() <= evictedWeight);
    }
    totals.values().forEach(each -> each.set(0));
    readAt = spans.now();
  }

  /**
   * The worst harm and the heaviest work come first. A flood also raises its client's handshakes
   * and errors, which would otherwise take all places.
   */
  private Set<Tally> mostTelling() {
    List<Tally> unusual =
        tallies.values().stream()
            .filter(each -> each.baseline.standsOut() && each.idleReadings < 2)
            .map(each -> Map.entry(each, -each.rank()))
            .sorted(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .toList();
    Set<Tally> ordered = new LinkedHashSet<>();
    unusual.stream().filter(each -> each.counter.canAlert()).findFirst().ifPresent(ordered::add);
    unusual.stream()
        .filter(each -> each.counter.isWork())
        .max(Comparator.comparingDouble(each -> each.weight() * each.share()))
        .ifPresent(ordered::add);
    ordered.addAll(unusual);
    return ordered;
  }

  /** One counter of the clients with one address and similar ids. */
  private final class Tally {
    final ClientCounter counter;
    final Baseline baseline = new Baseline();
    final AtomicLong sum = new AtomicLong();
    final AtomicLong total;
    CountedClient candidate;
    RequestScope candidateScope = RequestScope.NONE;
    CountedClient named; // null until the first reading
    RequestScope namedScope;
    boolean isOneOfMany;
    int requests;
    int votes;
    int idleReadings;
    long amount;

    Tally(ClientCounter counter, CountedClient client) {
      this.counter = counter;
      total = totalOf(counter);
      candidate = client;
    }

    /** Boyer and Moore's majority vote finds the main sender. A race only loses a vote. */
    void add(CountedClient client, RequestScope scope, long added) {
      if (votes <= 0) {
        candidate = client;
        candidateScope = scope;
      }
      votes += client.equals(candidate) && scope.equals(candidateScope) ? 1 : -1;
      requests++;
      sum.addAndGet(added);
    }

    void takeAmount() {
      amount = sum.getAndSet(0);
      total.addAndGet(amount);
    }

    /** Whether these are errors of only a few of the client's requests. */
    boolean isNegligible() {
      Tally all =
          counter.partOf().isEmpty()
              ? null
              : tallies.get(new Key(counter.partOf(), candidate.family(), candidate.address()));
      return all != null && amount < MIN_ERROR_RATIO * all.amount;
    }

    /** Ends an interval, once all amounts are taken. Returns false if the client is gone. */
    boolean read(long now) {
      double per = counter.role() == CounterRole.LATENCY ? 1e3 * requests : (now - readAt) / 1e9;
      if (named != null && per > 0) { // the first interval is incomplete
        baseline.add(isNegligible() ? 0 : amount / per, readAt, now, counter.threshold() / 10);
      } else if (named == null && readings > 2 && counter.role() != CounterRole.LATENCY) {
        baseline.learn(evictedWeight * counter.threshold(), 10 * SECOND);
      }
      if (baseline.age(now) < 12 * SECOND) { // later, the subject identifies a finding
        named = candidate;
        namedScope = candidateScope;
        isOneOfMany = votes < requests / 2;
      } else if (baseline.age(now) > 600 * SECOND
          && (!counter.canAlert() || baseline.value() < counter.threshold())) {
        baseline.adopt();
      }
      idleReadings = requests == 0 ? idleReadings + 1 : 0;
      requests = 0;
      votes = 0;
      return idleReadings < MAX_IDLE_READINGS || counter.role() == CounterRole.LATENCY;
    }

    /** The latest rate, relative to the threshold. */
    double weight() {
      return amount / counter.threshold() / 5;
    }

    double share() {
      return (double) amount / Math.max(1, total.get());
    }

    /** What can be a finding comes first. */
    double rank() {
      int priority = counter.canAlert() ? 2 : 1;
      return (baseline.value() >= counter.threshold() ? priority : 0) + share();
    }

    void send(NodeSpans spans) {
      CounterSpan span = spans.runtime().counter(counter.name(), baseline.value()).declared(true);
      span = span.role(counter.role()).unit(counter.unit()).threshold(counter.threshold());
      if (named.address() != null) {
        span = named.cleaned().describe(span.share(share()), namedScope, isOneOfMany);
      }
      spans.end(baseline.describe(spans.now()).apply(span), spans.now());
    }
  }
}
