package io.meshspan.agent.evidence.log;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.ClassFiles;
import io.meshspan.api.runtime.MessageLevel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** A bounded, lock-free table of messages, whose reports share a token bucket. */
final class MessageTable {
  private static final int RETAINED = 300;
  private static final int CAPACITY = 400;
  private static final int CAPACITY_FOR_ERRORS = 450;
  private static final int BURST = 20;
  private static final int WAITING_STACKS = 32;

  /** One call site must not fill the table. Its further codes count as one message. */
  private static final int MAX_CODES_OF_SITE = 24;

  private static final String AFTER_ALL_CODES = String.valueOf(Character.MAX_VALUE);

  /** After this time without an event or a report, the table is read only once in as long. */
  private static final long QUIET_NANOS = 30_000_000_000L;

  /** A start or a shutdown logs information at many call sites, for up to this long. */
  private static final long BURST_NANOS = 60_000_000_000L;

  private final NavigableMap<MessageKey, LogMessage> messages =
      new ConcurrentSkipListMap<>(MessageKey.ORDER);
  private final double reportsPerSecond;
  private final ClassFiles files;
  private double tokens = BURST;
  private long polledAt;
  private long turn;
  private long steadyAt;
  private volatile long usedAt;

  MessageTable(double reportsPerSecond, ClassFiles files, long now) {
    this.files = files;
    this.reportsPerSecond = reportsPerSecond;
    usedAt = now;
    polledAt = now;
    expectBurst(now);
  }

  /** For a while, reports only the information that repeats. */
  void expectBurst(long now) {
    steadyAt = now + BURST_NANOS;
  }

  void refill() {
    tokens = BURST;
  }

  /** Finds or adds a message. Returns null if the table is full. */
  LogMessage get(MessageKey key, long now) {
    usedAt = now;
    if (!key.codes().isEmpty()
        && !messages.containsKey(key)
        && messages.subMap(key.withCodes(""), key.withCodes(AFTER_ALL_CODES)).size()
            >= MAX_CODES_OF_SITE) {
      return get(key.withCodes(""), now);
    }
    int capacity = key.level() == MessageLevel.ERROR ? CAPACITY_FOR_ERRORS : CAPACITY;
    return messages.computeIfAbsent(
        key, absent -> messages.size() < capacity ? new LogMessage(key, now) : null);
  }

  void poll(long now, TextFilter filter, Consumer<EvidenceReport> reports) {
    if (polledAt - usedAt > QUIET_NANOS && now - polledAt < QUIET_NANOS) {
      return;
    }
    tokens = Math.min(BURST, tokens + Math.max(0, now - polledAt) / 1e9 * reportsPerSecond);
    polledAt = now;
    List<LogMessage> due = new ArrayList<>();
    List<LogMessage> idle = new ArrayList<>();
    for (LogMessage message : messages.values()) {
      boolean hasEvents = message.collect();
      if (message.isDue(now, steadyAt) && message.canReport()) {
        due.add(message);
      } else if (hasEvents) {
        message.sample = null;
      } else if (message.sample == null) {
        idle.add(message);
      }
    }
    if (messages.size() > RETAINED) {
      idle.sort(Comparator.comparingLong(LogMessage::lastAt));
      idle.stream().limit(messages.size() - RETAINED).forEach(old -> messages.remove(old.key));
    }
    if (!due.isEmpty()) {
      usedAt = now;
      report(due, now, filter, reports);
    }
  }

  private void report(
      List<LogMessage> due, long now, TextFilter filter, Consumer<EvidenceReport> reports) {
    Comparator<LogMessage> byWait = Comparator.comparingLong(LogMessage::reportedAt);
    due.sort(Comparator.<LogMessage>comparingInt(each -> each.rank(now)).thenComparing(byWait));
    for (; tokens >= 1 && !due.isEmpty(); tokens--) {
      // Every fourth report ignores the rank, so that no message starves.
      LogMessage next = ++turn % 4 == 0 ? Collections.min(due, byWait) : due.get(0);
      due.remove(next);
      next.describe(filter, files, true);
      reports.accept(next.report(now));
    }
    for (int i = 0; i < due.size(); i++) {
      LogMessage waiting = due.get(i);
      if (!waiting.isSeriesDescribed()) {
        waiting.describe(filter, files, i < WAITING_STACKS);
      }
      waiting.sample = null;
    }
  }
}
