package io.meshspan.agent.evidence.log;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.FilteredException;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.ClassFiles;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import io.meshspan.api.runtime.MessageLevel;
import io.meshspan.api.runtime.MessageOrigin;
import io.opentelemetry.api.trace.SpanContext;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Counts one message's events. Any thread adds to it; the rest is for the polling thread. */
final class LogMessage {
  private static final long STACK_PERIOD = SECONDS.toNanos(300);

  /** Information that recurs more often than this, without a pause of that length, is routine. */
  private static final int MAX_RARE_REPORTS = 3;

  private static final long RARE_PERIOD = SECONDS.toNanos(1800);
  private static final FilteredException NO_EXCEPTION = new FilteredException("", "", "");

  /** An unfiltered event, held until the next poll. */
  record Sample(
      String text,
      ExceptionCopy thrown,
      CallSite site,
      String thread,
      List<StackTraceElement> enums) {
    Sample(String text, ExceptionCopy thrown, CallSite site, String thread) {
      this(text, thrown, site, thread, List.of());
    }
  }

  private record Batch(long count, long firstAt, long lastAt) {
    Batch plus(Batch other) {
      return other == null
          ? this
          : new Batch(
              count + other.count,
              Math.min(firstAt, other.firstAt),
              Math.max(lastAt, other.lastAt));
    }
  }

  final MessageKey key;
  volatile Sample sample;
  private final AtomicReference<Batch> pending = new AtomicReference<>();
  private final AtomicReference<SpanContext> link = new AtomicReference<>(SpanContext.getInvalid());
  private final long firstAt;
  private EventSeries series;
  private EventSeries describedSeries;
  private EventSeries reportedSeries;
  private long total;
  private long reportedTotal;
  private long reportedAt;
  private long stackAt;
  private int rareReports;
  private boolean wasRare;
  private boolean hasEndedThread;
  private String id;
  private String text;
  private String thread;
  private FilteredException exception = NO_EXCEPTION;

  LogMessage(MessageKey key, long now) {
    this.key = key;
    firstAt = now;
    reportedAt = now;
    series = new EventSeries(now);
  }

  void add(long count, long at) {
    pending.updateAndGet(new Batch(count, at, at)::plus);
  }

  void linkTo(SpanContext span) {
    if (span != null && span.isValid() && (span.isSampled() || !link.get().isSampled())) {
      link.set(span);
    }
  }

  void onThreadEnded() {
    hasEndedThread = true;
  }

  /** Counts the events since the last poll, and returns whether there were any. */
  boolean collect() {
    Batch batch = pending.getAndSet(null);
    if (batch != null) {
      total += batch.count;
      rareReports = batch.firstAt - series.lastAt > RARE_PERIOD ? 0 : rareReports;
      series = series.add(batch.count, batch.firstAt, batch.lastAt);
    }
    return batch != null;
  }

  /** Plain information that has not repeated is due only if it came after {@code steadyAt}. */
  boolean isDue(long now, long steadyAt) {
    if (total == reportedTotal || hasEndedThread) {
      return hasEndedThread;
    } else if (isRare()) {
      return series != reportedSeries
          && rareReports < MAX_RARE_REPORTS
          && series.lastAt - steadyAt > 0;
    } else if (isNew()) {
      return true;
    }
    long age = now - series.since;
    boolean isRoutine = key.level() == MessageLevel.INFO && age > SECONDS.toNanos(300);
    int latePeriod = isRoutine ? 300 : 30;
    return now - reportedAt >= SECONDS.toNanos(age < SECONDS.toNanos(60) ? 5 : latePeriod);
  }

  /** Lower is more urgent: new series, then young ones, each by level, then rare information. */
  int rank(long now) {
    int byLevel =
        switch (key.level()) {
          case ERROR -> 0;
          case WARN -> 1;
          case INFO -> 2;
        };
    int byAge = now - series.since < SECONDS.toNanos(60) ? 3 : 6;
    return isRare() ? Integer.MAX_VALUE : byLevel + (isNew() || hasEndedThread ? 0 : byAge);
  }

  private boolean isRare() {
    return key.isPlainInfo() && !series.isEstablished();
  }

  /** The diagnosis ignores a series while it is rare. */
  private boolean isNew() {
    return series != reportedSeries || wasRare;
  }

  long lastAt() {
    return series.lastAt;
  }

  long reportedAt() {
    return reportedAt;
  }

  boolean canReport() {
    return describedSeries != null || sample != null;
  }

  boolean isSeriesDescribed() {
    return describedSeries == series;
  }

  /** Replaces the sample, if there is one, by its filtered texts. */
  void describe(TextFilter filter, ClassFiles files, boolean keepsStack) {
    Sample taken = sample;
    if (taken == null) {
      return;
    }
    sample = null;
    try {
      ClassLoader loader = taken.site.loader();
      id = id == null ? key.id(loader, files) : id;
      boolean isOwnText = key.origin() == MessageOrigin.DEAD_THREAD;
      var sources = Stream.concat(taken.site.frames().stream(), taken.enums.stream()).toList();
      text = isOwnText ? taken.text : filter.message(taken.text, sources, loader);
      // An unknown word in a thread's name starts a scan of the jars, which routine is not worth.
      thread =
          key.isPlainInfo() ? "" : filter.threadName(taken.thread, taken.site.frames(), loader);
      exception = taken.thrown == null ? NO_EXCEPTION : filter.exception(taken.thrown, loader);
      exception = keepsStack ? exception : withoutStack();
      describedSeries = series;
    } catch (OutOfMemoryError e) {
      sample = taken;
      throw e;
    }
  }

  EvidenceReport report(long now) {
    boolean isStackDue =
        series != reportedSeries || hasEndedThread || now - stackAt >= STACK_PERIOD;
    FilteredException sent = isStackDue ? exception : withoutStack();
    var counts = new LogReport.Counts(total - reportedTotal, total, series.count, series.intervals);
    var ages = new LogReport.Ages(now - firstAt, now - series.since, now - series.lastAt);
    MessageOrigin origin = hasEndedThread ? MessageOrigin.DEAD_THREAD : key.origin();
    SpanContext span = link.getAndSet(SpanContext.getInvalid());
    LogReport report = new LogReport(id, key, origin, text, thread, sent, counts, ages, span);
    stackAt = sent.stacktrace().isEmpty() ? stackAt : now;
    exception = withoutStack();
    wasRare = isRare();
    rareReports += wasRare ? 1 : 0;
    reportedSeries = series;
    reportedTotal = total;
    reportedAt = now;
    hasEndedThread = false;
    return report;
  }

  private FilteredException withoutStack() {
    return new FilteredException(exception.type(), exception.message(), "");
  }
}
