package io.meshspan.sdk.export;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Double-entry accounting of spans by name and place: a span moves from one place to another and is
 * never in two. Not thread-safe.
 */
final class SpanAccounting {
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, Account> accounts = new HashMap<>();
  private final Account total = new Account();

  /** The name under which a span is counted. Idempotent. */
  String name(String spanName) {
    String start = SpanNames.start(spanName);
    String known = names.get(start);
    if (known != null) {
      return known;
    }
    if (names.size() >= SpanNames.MAX_NAMES) {
      return SpanNames.OTHERS;
    }
    String counted = SpanNames.counted(start);
    names.put(start, counted);
    names.put(counted, counted);
    return counted;
  }

  /** Adds spans that ended in this process and are waiting. */
  void ended(Map<String, Integer> spans) {
    spans.forEach(
        (name, count) -> {
          account(name).addEnded(SpanPlace.WAITING, count);
          total.addEnded(SpanPlace.WAITING, count);
        });
  }

  /** Adds spans that an earlier process left in the spool. */
  void found(Map<String, Integer> spans) {
    spans.forEach(
        (name, count) -> {
          account(name).found += count;
          account(name).add(SpanPlace.SPOOLED, count);
          total.found += count;
          total.add(SpanPlace.SPOOLED, count);
        });
  }

  void move(Map<String, Integer> spans, SpanPlace from, SpanPlace to) {
    spans.forEach(
        (name, count) -> {
          account(name).add(from, -count);
          account(name).add(to, count);
          total.add(from, -count);
          total.add(to, count);
        });
  }

  private Account account(String name) {
    return accounts.computeIfAbsent(name(name), each -> new Account());
  }

  /** A copy, to which spans that are only in the queue can be added. */
  Balance balance() {
    Balance balance = new Balance();
    accounts.forEach((name, account) -> balance.account(name).add(account));
    return balance;
  }

  /** A copy of the sum over all names. */
  Account total() {
    Account copy = new Account();
    copy.add(total);
    return copy;
  }

  static final class Account {
    private final Map<SpanPlace, Long> at = new EnumMap<>(SpanPlace.class);
    private long ended;
    private long found;

    void add(SpanPlace place, long spans) {
      at.merge(place, spans, Long::sum);
    }

    void addEnded(SpanPlace place, long spans) {
      ended += spans;
      add(place, spans);
    }

    void add(Account other) {
      ended += other.ended;
      found += other.found;
      other.at.forEach(this::add);
    }

    SpanCounts counts() {
      return new SpanCounts(ended, found, at);
    }
  }

  static final class Balance {
    private final Map<String, Account> accounts = new TreeMap<>();

    private Account account(String name) {
      return accounts.computeIfAbsent(name, each -> new Account());
    }

    void add(String name, SpanPlace place, long spans) {
      account(name).addEnded(place, spans);
    }

    Map<String, SpanCounts> byName() {
      Map<String, SpanCounts> counts = new TreeMap<>();
      accounts.forEach((name, account) -> counts.put(name, account.counts()));
      return counts;
    }

    SpanCounts total() {
      Account total = new Account();
      accounts.values().forEach(total::add);
      return total.counts();
    }
  }
}
