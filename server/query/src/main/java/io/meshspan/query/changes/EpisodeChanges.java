package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.CounterReport;
import io.meshspan.model.runtime.ShortageReport;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.model.runtime.StallReport;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.query.runtime.RuntimeScan;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.TraceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the conditions that the agent reports repeatedly: blocked threads, shortages, stalled
 * connections, unusual counters and unfinished spans.
 */
final class EpisodeChanges {
  /** What the baseline had too is a change if it is this many times as long or as high. */
  private static final int FACTOR = 3;

  /** The agent finds the counters without a role by itself, and many of them have short bursts. */
  private static final int MIN_GUESSED_INTERVALS = 3;

  private static final int GUESSED_FACTOR = 20;
  private static final int MAX_EPISODES = 10_000;
  private static final int MAX_UNFINISHED = 20;

  /** A report is overdue after this time. */
  private static final long PERIOD = 30 * Window.SECOND;

  /**
   * One report.
   *
   * @param isSevere whether it is listed even if it began long ago
   */
  private record Reading(
      ChangeType type,
      String key,
      long since,
      double value,
      String measure,
      boolean isSevere,
      Rank rank) {
    Reading(ChangeType type, String key, long since, double value, String measure) {
      this(type, key, since, value, measure, false, type.rank);
    }
  }

  private record Key(ChangeType type, String key, Node node) {}

  private static final class Episode {
    final Map<Integer, Double> values = new HashMap<>();
    long longestBefore = -1;
    double peakBefore;

    // These are of the range.
    long since = Long.MAX_VALUE;
    long lastAt;
    Reading peak;
    long peakAt;
    String text;
    String source;
    String stack = "";
    TraceId trace;
  }

  private final ChangeScan scan;
  private final Window window;
  private final Map<Key, Episode> episodes = new LinkedHashMap<>();

  EpisodeChanges(ChangeScan scan) {
    this.scan = scan;
    window = scan.window;
  }

  void addStall(Node node, SpanCursor span, SpanFields fields) {
    StallReport stall = StallReport.read(span.startEpochNanos(), fields);
    String stack = RuntimeScan.stack(fields, AttributeNames.CODE_STACKTRACE);
    boolean isDeadlock = stall.activity().equals(EnumValues.RUNTIME_STALL_ACTIVITY_DEADLOCK);
    String thread = CodeNames.line(stall.thread(), 60);
    String threads =
        stall.threads() == 1
            ? "thread " + thread
            : (stall.isWholePool() ? "all " : "") + stall.threads() + " threads like " + thread;
    add(
        node,
        span,
        new Reading(
            ChangeType.BLOCKED,
            stall.place(),
            stall.since(),
            (double) stall.threads(),
            "threads",
            isDeadlock,
            Rank.CAUSE),
        () ->
            threads
                + " "
                + stall.doing()
                + " for "
                + Words.duration(stall.lastAt() - stall.since())
                + (stall.owner().isEmpty()
                    ? ""
                    : "." + stall.aboutOwner().replaceFirst("\\.$", "")),
        stack);
  }

  void addBusyThread(Node node, SpanCursor span, SpanFields fields) {
    StallReport busy = StallReport.read(span.startEpochNanos(), fields);
    String stack = RuntimeScan.stack(fields, AttributeNames.CODE_STACKTRACE);
    String thread = CodeNames.line(busy.thread(), 60);
    long nanos = busy.lastAt() - busy.since();
    add(
        node,
        span,
        new Reading(
            ChangeType.BUSY, Words.masked(thread), busy.since(), nanos / 1e9, "seconds busy"),
        () ->
            "thread %s has been busy for %s, and was last seen %s"
                .formatted(thread, Words.duration(nanos), busy.doing()),
        stack);
  }

  void addShortage(Node node, SpanCursor span, SpanFields fields) {
    ShortageReport lack = ShortageReport.read(span.startEpochNanos(), fields);
    boolean isSevere = lack.isOfUse() && !lack.isOfHost();
    add(
        node,
        span,
        new Reading(
            ChangeType.RESOURCE,
            lack.id(),
            lack.since(),
            lack.value(),
            lack.title(),
            isSevere,
            rankOf(lack)),
        () -> lack.words().replaceFirst("\\.$", ""),
        "");
  }

  /** A host is busy for many reasons. A process that uses up its own resource is an origin. */
  private static Rank rankOf(ShortageReport lack) {
    if (lack.isOfHost()) {
      return lack.isOfUse() ? Rank.CAUSE : Rank.SIGN;
    }
    double share = lack.isOfUse() ? lack.value() / (double) lack.limit() : lack.value();
    boolean isShare = lack.isOfUse() ? lack.limit() > 0 : lack.value() <= 1;
    return isShare && share >= 0.8 ? Rank.ORIGIN : isShare && share >= 0.5 ? Rank.HARM : Rank.SIGN;
  }

  void addTcpStall(Node node, SpanCursor span, SpanFields fields) {
    String address = CodeNames.line(fields.text(AttributeNames.RUNTIME_TCP_ADDRESS), 80);
    String text =
        switch (fields.text(AttributeNames.RUNTIME_TCP_SIGN)) {
          case EnumValues.RUNTIME_TCP_SIGN_ACCEPT_QUEUE ->
              "connections wait in the accept queue of " + address;
          case EnumValues.RUNTIME_TCP_SIGN_ZERO_WINDOW ->
              address + " has stopped reading (TCP zero window)";
          case EnumValues.RUNTIME_TCP_SIGN_CONNECTING ->
              "connection attempts to " + address + " get no response";
          default -> "bytes sent to " + address + " stay unacknowledged";
        };
    long since = span.startEpochNanos() - Math.max(0, fields.nanos(AttributeNames.RUNTIME_TCP_AGE));
    double count = (double) fields.count(AttributeNames.RUNTIME_TCP_CONNECTIONS);
    add(
        node,
        span,
        new Reading(ChangeType.NETWORK, text, since, count, "connections"),
        () -> text,
        "");
  }

  void addCounter(Node node, SpanCursor span, SpanFields fields) {
    CounterReport counter = CounterReport.read(span.startEpochNanos(), fields);
    scan.observed(Source.COUNTERS, 0);
    boolean isState = !counter.state().isEmpty();
    boolean isGuess = counter.role().isEmpty() && counter.intervals() < MIN_GUESSED_INTERVALS;
    if (isState || (counter.standsOut() && !isGuess)) {
      boolean isSevere = isState || counter.value() >= counter.threshold();
      add(
          node,
          span,
          new Reading(
              ChangeType.COUNTER,
              counter.title(),
              counter.since(),
              counter.value(),
              counter.name(),
              isSevere,
              rankOf(counter)),
          () -> counter.title() + ": " + counter.figures().replace(";", ","),
          "");
    }
  }

  /** One client or topic that has most of a node's load is a likely cause. */
  private static Rank rankOf(CounterReport counter) {
    if (counter.share() > 0.5 || !counter.state().isEmpty()) {
      return Rank.CAUSE;
    }
    boolean isSlight =
        counter.role().isEmpty() && counter.value() < GUESSED_FACTOR * counter.usual();
    return isSlight ? Rank.MINOR : Rank.SIGN;
  }

  void addUnfinished(Node node, SpanCursor span, SpanFields fields) {
    long age = Math.max(0, fields.nanos(AttributeNames.RUNTIME_SPAN_AGE));
    String name = CodeNames.line(fields.text(AttributeNames.RUNTIME_SPAN_NAME), 100);
    add(
        node,
        span,
        new Reading(ChangeType.HANGING, name, span.startEpochNanos() - age, age / 1e9, "seconds"),
        () -> name + " is unfinished after " + Words.duration(age),
        "");
  }

  private void add(
      Node node, SpanCursor span, Reading reading, Supplier<String> text, String stack) {
    Episode episode =
        episodes.computeIfAbsent(
            new Key(reading.type(), reading.key(), node),
            any ->
                scan.hasRoom(episodes.size(), MAX_EPISODES, "JVM diagnostics")
                    ? new Episode()
                    : null);
    if (episode == null) {
      return;
    }
    long at = span.startEpochNanos();
    episode.values.merge(window.indexOf(at), reading.value(), Math::max);
    if (at >= window.start && (reading.isSevere() || window.isRecent(reading.since()))) {
      episode.since = Math.min(episode.since, reading.since());
      episode.lastAt = Math.max(episode.lastAt, at);
      int order = episode.peak == null ? 1 : Double.compare(reading.value(), episode.peak.value());
      if (order > 0 || (order == 0 && at > episode.peakAt)) {
        episode.peak = reading;
        episode.peakAt = at;
        episode.text = text.get();
        episode.source = span.series().name();
        episode.stack = stack.intern(); // replicas block in the same places
        episode.trace = span.traceId();
      }
    } else if (window.isBaseline(at) && !window.isRecent(reading.since())) {
      episode.longestBefore = Math.max(episode.longestBefore, at - reading.since());
      episode.peakBefore = Math.max(episode.peakBefore, reading.value());
    }
  }

  void report() {
    episodes.values().removeIf(each -> each.peak == null || !isChange(each));
    addActivities();
    episodes.forEach(
        (key, each) ->
            scan.add(key.type(), key.key(), key.node(), each.since, each.text)
                .until(window.until(each.lastAt, PERIOD))
                .chart(
                    () ->
                        window.chart(
                            each.peak.measure(), i -> each.values.getOrDefault(i, Double.NaN)))
                .example(each.trace, each.stack)
                .rank(each.peak.rank())
                .weight(
                    (each.stack.isEmpty() ? 0 : 2)
                        + (each.peak.isSevere() ? 2 : 0)
                        + Math.log1p(each.values.size()))
                .source(each.source));
  }

  private static boolean isChange(Episode episode) {
    return episode.longestBefore < 0
        || episode.peak.isSevere()
        || episode.peak.value() > FACTOR * episode.peakBefore
        || episode.lastAt - episode.since > FACTOR * episode.longestBefore + PERIOD;
  }

  /** What an unfinished span does is in its events, which columns do not have. */
  private void addActivities() {
    List<Episode> unfinished =
        episodes.values().stream()
            .filter(each -> each.peak.type() == ChangeType.HANGING)
            .sorted(Comparator.comparingLong(each -> each.since))
            .limit(MAX_UNFINISHED)
            .toList();
    scan.read(
        unfinished.stream().map(each -> each.trace).collect(Collectors.toSet()),
        trace -> {
          for (Episode episode : unfinished) {
            trace.spans().stream()
                .filter(
                    it ->
                        trace.id().equals(episode.trace) && it.startEpochNanos() == episode.peakAt)
                .flatMap(it -> SpanActivity.of(it).stream())
                .findFirst()
                .ifPresent(
                    activity -> {
                      episode.text += ", " + Words.activity(activity);
                      episode.stack = activity.stack();
                    });
          }
        });
  }
}
