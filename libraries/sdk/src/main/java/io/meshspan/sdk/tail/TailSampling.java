package io.meshspan.sdk.tail;

import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Span processor that buffers ended spans until all local spans of their trace have ended, and
 * passes on those of traces to keep. A trace is decided early if it is open for too long, or if it
 * is the oldest when too many spans are buffered; its later spans follow the decision, unless a
 * span must be kept itself. Thread-safe.
 */
public final class TailSampling implements SpanProcessor {
  private static final int STRIPES = 16;
  private static final long INTERVAL_MILLIS = 500;

  private final SpanProcessor next;
  private final TailRules rules;
  private final SlowOperations slow = new SlowOperations();
  private final TraceStripe[] stripes = new TraceStripe[STRIPES];
  private final int maxBuffered;
  private final AtomicInteger buffered = new AtomicInteger();
  private final LongConsumer notKept;
  private final LongSupplier nanoTime;
  private final ScheduledExecutorService clock;

  /** Starts no timer, so that tests can control the time and call {@link #decideUntil}. */
  TailSampling(
      SpanProcessor next,
      TailRules rules,
      int maxBuffered,
      LongConsumer notKept,
      LongSupplier nanoTime) {
    this.next = next;
    this.rules = rules;
    this.maxBuffered = maxBuffered;
    this.notKept = notKept;
    this.nanoTime = nanoTime;
    for (int i = 0; i < STRIPES; i++) {
      stripes[i] = new TraceStripe(rules.threshold());
    }
    this.clock =
        Executors.newSingleThreadScheduledExecutor(
            task -> DaemonThreads.create("meshspan-tail", task));
  }

  /**
   * Returns a processor with the configured rules; see {@code docs/applications/sampling.md}.
   *
   * @param next receives the kept spans; shut down with this processor
   * @param notKept receives the number of dropped spans after each decision
   * @throws ConfigurationException if a setting is invalid
   */
  public static TailSampling before(
      SpanProcessor next, ConfigProperties settings, LongConsumer notKept) {
    TailSettings tail = TailSettings.of(settings);
    TailSampling sampling =
        new TailSampling(next, tail.rules(), tail.maxBuffered(), notKept, System::nanoTime);
    var unused =
        sampling.clock.scheduleWithFixedDelay(
            () -> sampling.decideUntil(System.nanoTime() - tail.maxWait().toNanos()),
            INTERVAL_MILLIS,
            INTERVAL_MILLIS,
            TimeUnit.MILLISECONDS);
    return sampling;
  }

  /**
   * Checks the settings without starting anything.
   *
   * @throws ConfigurationException if one is invalid
   */
  public static void check(ConfigProperties settings) {
    var unused = TailSettings.of(settings);
  }

  /** Whether tail sampling is enabled. */
  public static boolean isWanted(ConfigProperties settings) {
    return TailSettings.isEnabled(settings);
  }

  @Override
  public boolean isStartRequired() {
    return true;
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {
    SpanContext context = span.getSpanContext();
    if (context.isSampled()) {
      stripe(context.getTraceId()).started(context.getTraceId(), nanoTime.getAsLong());
    }
    if (next.isStartRequired()) {
      next.onStart(parent, span);
    }
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    SpanContext context = span.getSpanContext();
    if (!context.isSampled()) {
      next.onEnd(span);
      return;
    }
    TraceStripe stripe = stripe(context.getTraceId());
    int size = buffered.incrementAndGet();
    apply(stripe.ended(context.getTraceId(), span, isReason(span)));
    if (size > maxBuffered) {
      evictOldest(stripe);
    }
  }

  private boolean isReason(ReadableSpan span) {
    SpanData data = span.toSpanData();
    // Evaluated for every local root, so that the quantile covers all of them.
    boolean isSlow =
        rules.keepsSlow()
            && isLocalRoot(data)
            && slow.isSlow(data.getName(), data.getEndEpochNanos() - data.getStartEpochNanos());
    return isSlow || rules.keeps(data);
  }

  private static boolean isLocalRoot(SpanData span) {
    SpanContext parent = span.getParentSpanContext();
    return !parent.isValid() || parent.isRemote();
  }

  /** Decides the oldest trace of this stripe, or of another one if it has none. */
  private void evictOldest(TraceStripe first) {
    TraceStripe.Decision decision = first.decideOldest();
    for (int i = 0; i < STRIPES && decision.spans().isEmpty(); i++) {
      decision = stripes[i].decideOldest();
    }
    apply(decision);
  }

  /** Decides all traces that started until this time, even if they have open spans. */
  void decideUntil(long moment) {
    for (TraceStripe stripe : stripes) {
      stripe.decideUntil(moment).forEach(this::apply);
    }
  }

  private void apply(TraceStripe.Decision decision) {
    int spans = decision.spans().size();
    if (spans == 0) {
      return;
    }
    buffered.addAndGet(-spans);
    decision
        .threshold()
        .ifPresentOrElse(
            threshold ->
                decision.spans().forEach(span -> next.onEnd(TailSampledSpan.of(span, threshold))),
            () -> notKept.accept(spans));
  }

  private TraceStripe stripe(String traceId) {
    return stripes[Character.digit(traceId.charAt(traceId.length() - 1), STRIPES)];
  }

  /** Decides all buffered traces, and flushes the next processor. */
  @Override
  public CompletableResultCode forceFlush() {
    decideUntil(nanoTime.getAsLong());
    return next.forceFlush();
  }

  @Override
  public CompletableResultCode shutdown() {
    clock.shutdownNow();
    decideUntil(nanoTime.getAsLong());
    return next.shutdown();
  }

  @Override
  public String toString() {
    return "TailSampling{" + rules + ", " + next + "}";
  }
}
