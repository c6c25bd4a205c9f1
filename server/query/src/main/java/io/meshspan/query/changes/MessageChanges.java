package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.MessageReport;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.query.runtime.RuntimeScan;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.TraceId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the log messages that are new, or far more frequent than before. */
final class MessageChanges {
  /** A message is a change if it has this many times its usual events. */
  private static final int FACTOR = 3;

  /** With fewer earlier events, a message has no usual rate. */
  private static final int MIN_EARLIER = 3;

  private static final int MANY = 10;
  private static final int MAX_MESSAGES = 20_000;

  /** The agent reports an old series every 30 s. */
  private static final long PERIOD = 30 * Window.SECOND;

  private static final List<String> LEVELS = List.of("info", "warn", "error");

  private record Key(String id, Node node) {}

  private static final class Message {
    final Map<Integer, Long> counts = new HashMap<>();

    /** The events of the baseline, without those of a start. */
    long before;

    boolean isOfEarlierStart;

    // These are of the series that are recent.
    final Map<Long, Long> countBySeries = new HashMap<>();
    MessageReport first;
    String stack = "";
    TraceId trace;
    long lastAt;
    boolean isOnlyAtStart = true;
  }

  private final ChangeScan scan;
  private final Window window;
  private final Map<Key, Message> messages = new LinkedHashMap<>();

  MessageChanges(ChangeScan scan) {
    this.scan = scan;
    window = scan.window;
  }

  void add(Node node, SpanCursor span, SpanFields fields) {
    MessageReport report = MessageReport.read(span.startEpochNanos(), fields);
    Message message =
        messages.computeIfAbsent(
            new Key(report.id(), node),
            any -> scan.hasRoom(messages.size(), MAX_MESSAGES, "messages") ? new Message() : null);
    if (message == null) {
      return;
    }
    message.counts.merge(window.indexOf(report.lastAt()), report.count(), Long::sum);
    long uptime = fields.nanos(AttributeNames.RUNTIME_UPTIME);
    long started = span.startEpochNanos() - uptime;
    long since = report.series().since();
    boolean isAtStart =
        uptime >= 0
            && since - started < Launch.STARTING
            && report.lastAt() - started < 2 * Launch.STARTING;
    if (report.lastAt() >= window.start && window.isRecent(since)) {
      message.countBySeries.merge(
          Math.round((double) since / Window.SECOND), report.series().count(), Math::max);
      message.lastAt = Math.max(message.lastAt, report.lastAt());
      message.isOnlyAtStart &= isAtStart;
      if (message.first == null || report.lastAt() < message.first.lastAt()) {
        message.first = report;
        message.trace = span.traceId();
        message.stack = RuntimeScan.stack(fields, AttributeNames.EXCEPTION_STACKTRACE).intern();
      }
    } else if (isAtStart) {
      message.isOfEarlierStart |= window.isBaseline(report.lastAt());
    } else if (window.isBaseline(report.lastAt()) && !window.isRecent(since)) {
      message.before += report.count();
    }
  }

  void report() {
    // A new replica is judged by the baselines of the others.
    Map<String, Long> before = new HashMap<>();
    Set<String> ofStarts = new HashSet<>();
    messages.forEach(
        (key, each) -> {
          before.merge(key.id(), each.before, Math::max);
          if (each.isOfEarlierStart) {
            ofStarts.add(key.id());
          }
        });
    Set<String> unchanged = new HashSet<>(before.keySet());
    messages.forEach(
        (key, each) -> {
          long count = each.countBySeries.values().stream().mapToLong(it -> it).sum();
          if (count > 0
              && count > FACTOR * expected(each.first, before.get(key.id()))
              && !isOfRestart(key, each, ofStarts)) {
            unchanged.remove(key.id());
            report(key, each, count, before.get(key.id()));
          }
        });
    if (!messages.isEmpty()) {
      scan.observed(Source.MESSAGES, unchanged.size());
    }
  }

  /** Whether every start logs it, or it only informs about a start or a shutdown. */
  private boolean isOfRestart(Key key, Message message, Set<String> ofStarts) {
    boolean hasEnded = window.until(message.lastAt, 0).isPresent();
    return (message.isOnlyAtStart
            && (ofStarts.contains(key.id()) || (level(message.first) == 0 && hasEnded)))
        || (message.first.isRareInformation()
            && key.node().isAbsentAt(message.lastAt, Launch.STARTING / 4));
  }

  /** The events in a time as long as the range, by the baseline or by the process's whole life. */
  private double expected(MessageReport first, long before) {
    long earlier = first.total() - first.series().count();
    double lifeLong =
        earlier < MIN_EARLIER || first.firstAt() > window.from
            ? 0
            : (double) earlier
                * (double) (window.end - window.start)
                / (double) (window.start - first.firstAt());
    return Math.max(lifeLong, before == 0 ? 0 : Math.max(0.5, (double) before * window.ratio()));
  }

  private static int levelWithException(MessageReport report) {
    return level(report) + (report.text().hasException() ? 1 : 0);
  }

  private static int level(MessageReport report) {
    return LEVELS.indexOf(report.level());
  }

  private void report(Key key, Message message, long count, long before) {
    MessageReport first = message.first;
    boolean isDeath = first.origin().equals(EnumValues.RUNTIME_MESSAGE_ORIGIN_DEAD_THREAD);
    String frames = Words.frame(message.stack);
    String text =
        (isDeath
                ? "thread " + CodeNames.line(first.thread(), 60) + " died:"
                : CodeNames.line(first.level(), 8).toUpperCase(Locale.ROOT))
            + " "
            + first.quoted()
            + (frames.isEmpty() && !first.text().quoted().isEmpty() && !first.function().isEmpty()
                ? " in " + CodeNames.ofFunction(first.function())
                : frames)
            + (count > 1 ? ", " + Words.times((double) count) : "")
            + (before > 0 ? " (before: " + Words.times((double) before) + ")" : "");
    // Code that passes an exception on logs it at several call sites.
    Object same = first.text().exceptionKey().orElse(key.id());
    scan.add(ChangeType.LOGGED, same, key.node(), first.series().since(), text)
        .until(count > 1 ? window.until(message.lastAt, PERIOD) : Optional.of(message.lastAt))
        .chart(() -> window.chart("events", i -> (double) message.counts.getOrDefault(i, 0L)))
        .example(message.trace, message.stack)
        .source(SpanNames.RUNTIME_MESSAGE)
        .rank(isDeath ? Rank.CAUSE : rankOf(message, count, before))
        .weight(levelWithException(first) + Math.log10((double) count));
  }

  /** An exception counts as a level more, and so does a new warning that keeps coming. */
  private Rank rankOf(Message message, long count, long before) {
    int level = levelWithException(message.first);
    level += before == 0 && count >= MANY && level > 0 ? 1 : 0;
    level -= message.isOnlyAtStart && window.until(message.lastAt, 0).isPresent() ? 1 : 0;
    return level >= 2 ? Rank.HARM : level == 1 ? Rank.SIGN : Rank.MINOR;
  }
}
