package io.meshspan.sdk.slow;

import io.meshspan.api.runtime.ActivityType;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.trace.data.EventData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The samples of one slow span. Each stands for the time since the previous one. Most have only a
 * thread's state, and borrow the nearest stack that was taken in that state. Only the sampler
 * writes; any thread may call {@link #addTo}. Times are nanoseconds since the span's start.
 */
final class SpanProfile {
  static final int MAX_EVENTS = 16;

  /** Beyond these, stacks of one method are merged, which leaves room for other methods. */
  private static final int MAX_STACKS = 8;

  /** A span is sampled whenever its age has grown by this part, so old spans cost little. */
  private static final int RESOLUTION = 10;

  private static final long MAX_INTERVAL = TimeUnit.SECONDS.toNanos(2);

  /** A stack is renewed when the span's age has grown by this factor, if the budget allows it. */
  private static final double STACK_RENEWAL = 1.3;

  /**
   * After this growth the thread may well be elsewhere, and no method is better than a wrong one.
   */
  private static final double STACK_EXPIRY = 4;

  /** What other threads read. */
  private record Totals(
      List<Activity> activities, Activity ongoing, Usage cpuTime, Usage allocated) {}

  private final List<Activity> latestStacks = new ArrayList<>(); // one for each state
  private volatile Totals totals = new Totals(List.of(), null, Usage.UNKNOWN, Usage.UNKNOWN);
  private volatile RunnableTime runnable = RunnableTime.NONE;
  private ThreadContexts.Slot thread;
  private long sampledUntil;

  /** The sampler's latest round that found the span open. */
  long round;

  /** The age at which the span was last reported as unfinished. */
  long reportedAt;

  SpanProfile(long sampledUntil) {
    this.sampledUntil = sampledUntil;
  }

  /** How long ago the next sample was due; negative if it is not. */
  long overdue(long age) {
    return age - sampledUntil - Math.min(MAX_INTERVAL, age / RESOLUTION);
  }

  /** Leaves out the time until this age, which a child span or a pause has taken. */
  void skipTo(long age) {
    sampledUntil = age;
    Totals old = totals;
    totals = new Totals(old.activities, null, old.cpuTime, old.allocated);
  }

  /** Forgets what holds only for another thread. */
  void moveTo(ThreadContexts.Slot slot) {
    if (thread != slot) {
      thread = slot;
      latestStacks.clear();
      interruptUsage();
    }
  }

  /** The thread has done other work since its usage was last read. */
  void interruptUsage() {
    addUsage(sampledUntil, ThreadState.NO_THREAD, -1, -1);
  }

  /** Adds the thread's counters. Call it before {@link #add}. */
  void addUsage(long age, ThreadState state, long cpuTime, long allocated) {
    long running = state.type() == ActivityType.CPU ? age - sampledUntil : 0;
    Totals old = totals;
    totals =
        new Totals(
            old.activities,
            old.ongoing,
            old.cpuTime.plus(cpuTime, running),
            old.allocated.plus(allocated, running));
  }

  boolean lacksStack(ThreadState state, long age) {
    return stackOf(state, age, STACK_EXPIRY) == null;
  }

  boolean wantsStack(ThreadState state, long age) {
    return stackOf(state, age, STACK_RENEWAL) == null;
  }

  private Activity stackOf(ThreadState state, long age, double growth) {
    for (Activity each : latestStacks) {
      if (each.state().isLike(state) && (double) age < growth * (double) each.until()) {
        return each;
      }
    }
    return null;
  }

  /**
   * Adds a sample. Both stacks may be null.
   *
   * @param cpuShare the most of a core that a runnable thread has lately got, from 0 to 1
   */
  void add(long age, ThreadState state, ShortStack stack, ShortStack owner, double cpuShare) {
    if (age - sampledUntil > 2 * MAX_INTERVAL) { // a limit has stopped the sampler
      skipTo(age - MAX_INTERVAL);
    }
    Totals old = totals;
    List<Activity> all = new ArrayList<>(old.activities);
    Activity sample = new Activity(state, stack, owner, sampledUntil, age, age - sampledUntil);
    if (stack == null) {
      Activity known = stackOf(state, age, STACK_EXPIRY);
      sample = known == null ? sample : known.during(sampledUntil, age);
    } else {
      latestStacks.removeIf(each -> each.state().isLike(state));
      if (latestStacks.size() == MAX_STACKS) {
        latestStacks.remove(0);
      }
      latestStacks.add(sample);
      int unnamed =
          indexOf(
              all,
              each ->
                  each.stack() == null
                      && each.state().isLike(state)
                      && STACK_RENEWAL * STACK_RENEWAL * (double) each.until()
                          >= (double) sampledUntil);
      sample = unnamed < 0 ? sample : sample.plus(all.remove(unnamed));
    }
    if (sample.isCpu()) {
      boolean wasRunnable = old.ongoing != null && old.ongoing.isCpu();
      runnable = runnable.plus(age - sampledUntil, wasRunnable, cpuShare);
    }
    merge(all, sample);
    sampledUntil = age;
    totals = new Totals(all, sample, old.cpuTime, old.allocated);
  }

  private static void merge(List<Activity> all, Activity sample) {
    int at =
        indexOf(
            all,
            each ->
                Objects.equals(each.stack(), sample.stack())
                    && each.state().isLike(sample.state()));
    if (at < 0 && all.size() >= MAX_STACKS) {
      at =
          indexOf(
              all,
              each -> each.type() == sample.type() && each.function().equals(sample.function()));
    }
    if (at >= 0) {
      all.set(at, all.get(at).plus(sample));
      return;
    }
    if (all.size() == MAX_EVENTS) {
      all.remove(Collections.min(all, Comparator.comparingLong(Activity::nanos)));
    }
    all.add(sample);
  }

  private static int indexOf(List<Activity> all, Predicate<Activity> test) {
    for (int i = 0; i < all.size(); i++) {
      if (test.test(all.get(i))) {
        return i;
      }
    }
    return -1;
  }

  boolean isEmpty() {
    return totals.activities.isEmpty();
  }

  boolean hasHadThread() {
    return thread != null;
  }

  /**
   * Writes the samples of a span that started at that time since the epoch, and lasted that long.
   * Of too many activities, it writes the longest.
   */
  void addTo(
      AttributesBuilder attributes,
      List<EventData> events,
      int maxEvents,
      long start,
      long duration) {
    Totals now = totals;
    List<Activity> all = new ArrayList<>(now.activities);
    if (now.ongoing != null && now.ongoing.until() < duration) {
      // The last sample also stands for the rest, unless that is longer than what was seen.
      long last = now.ongoing.until();
      merge(all, now.ongoing.during(last, Math.min(duration, last + Math.min(last, MAX_INTERVAL))));
    }
    long running =
        all.stream()
            .filter(each -> each.state().type() == ActivityType.CPU)
            .mapToLong(Activity::nanos)
            .sum();
    long cpuTime = now.cpuTime.estimate(running);
    long allocated = now.allocated.estimate(running);
    runnable.splitCpuWait(all, cpuTime).stream()
        .filter(each -> each.from() < duration && Activity.seconds(each.nanos()) > 0)
        .sorted(Comparator.comparingLong(Activity::nanos).reversed())
        .limit(Math.max(0, Math.min(MAX_EVENTS, maxEvents)))
        .sorted(Comparator.comparingLong(Activity::from))
        .forEach(each -> events.add(each.toEvent(start, duration)));
    if (cpuTime >= 0) {
      attributes.put("runtime.span.cpu_time", Activity.seconds(cpuTime));
    }
    if (allocated >= 0) {
      attributes.put("runtime.span.allocated", allocated);
    }
  }
}
