package io.meshspan.agent.evidence.log;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.EvidenceSource;
import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.MethodTap;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.ClassFiles;
import io.meshspan.agent.evidence.guard.ExceptionCopies;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import io.meshspan.agent.evidence.guard.Overridable;
import io.meshspan.api.runtime.MessageLevel;
import io.meshspan.api.runtime.MessageOrigin;
import io.opentelemetry.api.trace.SpanContext;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Counts what the application logs, by call site and root exception, and reports it as {@code
 * runtime.message}. The application's threads take no lock here, and filter no text.
 */
public final class LogSource implements EvidenceSource {
  private static final Pattern OWN_LOGGER =
      Pattern.compile(
          "io\\.(meshspan|(meshspan\\.(agent|api|sdk|instrumentation)|opentelemetry)\\b.*)");
  private static final double INFO_REPORTS_PER_SECOND = 0.4;
  private static final double PROBLEM_REPORTS_PER_SECOND = 3.6;

  private final TextFilter filter;
  private final Supplier<SpanContext> currentSpan;
  private final LongSupplier clock;
  private final MessageTable infos;
  private final MessageTable problems;
  private final Map<MessageLevel, WalkBudget> budgets =
      Map.of(
          MessageLevel.INFO,
          new WalkBudget(),
          MessageLevel.WARN,
          new WalkBudget(),
          MessageLevel.ERROR,
          new WalkBudget());
  private final Set<String> libraries = new ConcurrentSkipListSet<>();
  private final RecentErrors recentErrors = new RecentErrors();
  private final ThreadDeaths deaths;
  private final ExceptionCopies copies;

  /** Creates a source that calls {@code currentSpan} on the thread that logs. */
  public LogSource(
      TextFilter filter,
      ExceptionCopies copies,
      ClassFiles files,
      Supplier<SpanContext> currentSpan) {
    this(filter, copies, files, currentSpan, System::nanoTime);
  }

  LogSource(
      TextFilter filter,
      ExceptionCopies copies,
      ClassFiles files,
      Supplier<SpanContext> currentSpan,
      LongSupplier clock) {
    this.copies = copies;
    deaths = new ThreadDeaths(copies);
    this.filter = filter;
    this.currentSpan = currentSpan;
    this.clock = clock;
    infos = new MessageTable(INFO_REPORTS_PER_SECOND, files, clock.getAsLong());
    problems = new MessageTable(PROBLEM_REPORTS_PER_SECOND, files, clock.getAsLong());
    // Links the code now, which would fail on a full heap.
    onDeath(new Thread(null, null, "", 0, false), null, false);
  }

  @Override
  public List<MethodTap> taps() {
    List<MethodTap> taps = new ArrayList<>();
    LogTap.EVENTS.forEach(tap -> taps.add(listenAt(tap, null)));
    LogTap.FAILURES.forEach(tap -> taps.add(listenAt(tap, MessageOrigin.LOGGING)));
    taps.add(
        new MethodTap("java.util.concurrent.FutureTask", "setException", "(", this::onTaskFailed));
    return taps;
  }

  @Override
  public void poll(long now, Consumer<EvidenceReport> reports) {
    budgets.values().forEach(WalkBudget::renew);
    recentErrors.expire(now);
    deaths.poll(now, problems);
    problems.poll(now, filter, reports);
    infos.poll(now, filter, reports);
  }

  /** Polls before an exit, which must not wait for the filter to read shutdown messages. */
  public void pollAtExit(long now, Consumer<EvidenceReport> reports) {
    infos.expectBurst(now);
    problems.refill(); // there is no later poll
    poll(now, reports);
  }

  /** The last warnings and errors of the last two minutes, oldest first. */
  public List<LoggedError> recentErrors() {
    return recentErrors.expire(clock.getAsLong());
  }

  /** Records a thread's death, also on a full heap. Call it before the thread's handler runs. */
  public void onUncaught(Thread thread, Throwable thrown) {
    onDeath(thread, thrown, true);
  }

  /** What copies the exceptions of this source. */
  public ExceptionCopies copies() {
    return copies;
  }

  /** The logging libraries that have had an event. */
  public List<String> libraries() {
    return List.copyOf(libraries);
  }

  private void onTaskFailed(Object task, Object thrown) {
    if (task instanceof RunnableScheduledFuture<?> future
        && Overridable.isOfJdk(task.getClass()) // or its methods are the application's code
        && future.isPeriodic()
        && !future.isDone()) {
      onDeath(Thread.currentThread(), (Throwable) thrown, false);
    }
  }

  private void onDeath(Thread thread, Throwable thrown, boolean endsThread) {
    if (!isOwn(thread)) {
      deaths.add(thread, thrown, endsThread, clock.getAsLong());
    }
  }

  private MethodTap listenAt(LogTap tap, MessageOrigin origin) {
    BiConsumer<Object, Object> listener =
        (target, arguments) -> {
          LogEvent event = tap.reader().apply(target, arguments);
          if (event != null && (origin == null || event.level() == MessageLevel.ERROR)) {
            WalkBudget.Bucket bucket = budgets.get(event.level()).acquire(tap, event, clock);
            if (bucket != null) {
              bucket.continueWith(count(tap, origin, event, clock.getAsLong()));
            }
          }
        };
    return new MethodTap(tap.className(), tap.method(), tap.parameters(), listener);
  }

  /** Returns the event's message, or null if the event does not count. */
  private LogMessage count(LogTap tap, MessageOrigin origin, LogEvent event, long now) {
    Thread thread = Thread.currentThread();
    if (isOwn(thread) || OWN_LOGGER.matcher(event.logger()).matches()) {
      return null;
    }
    libraries.add(tap.library());
    CallSite site =
        origin == null ? CallSite.ofEvent(tap.className()) : CallSite.ofFailure(tap.className());
    if (site == null) {
      return null;
    }
    ExceptionCopy thrown = copies.of(event.thrown());
    String codes = "";
    if (origin == null && event.level() != MessageLevel.INFO) {
      String text = event.text();
      codes = event.codes(text);
      boolean isWarning = event.level() == MessageLevel.WARN;
      recentErrors.add(
          new LoggedError(
              now,
              isWarning,
              Overridable.idOf(thread),
              text,
              thrown,
              site.frames(),
              new WeakReference<>(site.loader())));
      if (thrown != null && deaths.claimDeath(thread)) {
        return null;
      }
    }
    // A library reports one failure in several places.
    MessageKey key =
        MessageKey.of(event.level(), origin, origin == null ? site.frames() : List.of(), thrown);
    key = key.codes().isEmpty() ? key.withCodes(codes) : key;
    LogMessage message = (key.isPlainInfo() ? infos : problems).get(key, now);
    if (message == null) {
      return null;
    }
    if (message.sample == null) {
      message.sample =
          new LogMessage.Sample(event.text(), thrown, site, thread.getName(), event.enumClasses());
    }
    message.add(1, now);
    message.linkTo(currentSpan.get());
    if (origin == null && thrown != null && event.level() == MessageLevel.ERROR) {
      deaths.watch(thread, message, now);
    }
    return message;
  }

  private static boolean isOwn(Thread thread) {
    return thread.getName().startsWith("meshspan-");
  }
}
