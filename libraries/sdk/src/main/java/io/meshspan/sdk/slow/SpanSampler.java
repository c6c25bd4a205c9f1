package io.meshspan.sdk.slow;

import io.meshspan.api.runtime.ActivityType;
import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the slow spans and their threads, and samples them. One thread runs all rounds. */
final class SpanSampler {
  /** Of more slow spans, only some traces are watched. Rounds would otherwise become too rare. */
  static final int MAX_SPANS = 400;

  /** Bounds a round. The spans that have waited longest come first. */
  private static final int MAX_SAMPLES = 64;

  /** Of a span that is current on many threads, as in a parallel stream. */
  private static final int MAX_THREADS = 4;

  /** A profile outlives its span by these rounds, since processors get a span after its end. */
  private static final int GRACE_ROUNDS = 4;

  private final Map<String, SpanProfile> profiles;
  private final ThreadContexts contexts;
  private final ThreadReader threads;
  private final StackSampler stacks;
  private final UnfinishedRequests unfinished;
  private final long threshold;
  private long round;
  private long processCpuTime = -1; // at the previous round
  private int stride = 1; // a power of two; one trace in this many is watched

  /** Keeps the profiles in that map, by span ID. The threshold is in nanoseconds. */
  SpanSampler(
      Map<String, SpanProfile> profiles,
      long threshold,
      ThreadContexts contexts,
      ThreadReader threads,
      StackSampler stacks,
      UnfinishedRequests unfinished) {
    this.profiles = profiles;
    this.threshold = threshold;
    this.contexts = contexts;
    this.threads = threads;
    this.stacks = stacks;
    this.unfinished = unfinished;
  }

  boolean watchesAllTraces() {
    return stride == 1;
  }

  /** Leaves out the time since the previous round, in which the JVM was paused. */
  void skip(List<ReadableSpan> open) {
    findSlow(open, 0).values().forEach(each -> each.profile.skipTo(each.age));
  }

  /** Runs a round, that many nanoseconds after the previous one. */
  void sample(List<ReadableSpan> open, long interval) {
    round++;
    long before = processCpuTime;
    processCpuTime = threads.processCpuTime();
    double cores =
        before < 0 ? MAX_SAMPLES : (double) (processCpuTime - before) / (double) interval;
    long maxAge = contexts.completeFor() - interval; // allows for clock skew
    Map<String, SlowSpan> slow = findSlow(open, interval);
    if (!slow.isEmpty()) {
      findThreads(slow);
      sampleThreads(due(slow.values(), maxAge), cores);
      unfinished.report(slow);
    }
    if (slow.size() > MAX_SPANS && stride < MAX_SPANS) {
      stride *= 2;
    } else if (slow.size() < MAX_SPANS / 4 && stride > 1) {
      stride /= 2;
    }
    profiles.values().removeIf(each -> round - each.round > GRACE_ROUNDS);
  }

  private Map<String, SlowSpan> findSlow(List<ReadableSpan> all, long interval) {
    List<ReadableSpan> open =
        stride == 1
            ? all
            : all.stream()
                .filter(each -> each.getSpanContext().getTraceId().hashCode() % stride == 0)
                .toList();
    Map<String, SlowSpan> slow = new HashMap<>();
    for (ReadableSpan span : open) {
      long age = span.getLatencyNanos();
      if (age >= threshold && span.getSpanContext().isSampled()) {
        String id = span.getSpanContext().getSpanId();
        SpanProfile profile = profiles.get(id);
        if (profile == null) {
          profile = new SpanProfile(Math.max(0, age - interval));
        }
        slow.put(id, new SlowSpan(span, id, age, profile));
      }
    }
    for (ReadableSpan span : open) {
      SlowSpan parent = slow.get(span.getParentSpanContext().getSpanId());
      if (parent != null) {
        parent.hasOpenChild = true;
      }
    }
    return slow;
  }

  private void findThreads(Map<String, SlowSpan> slow) {
    for (ThreadContexts.Slot slot : contexts.slots()) {
      String id = slot.spanId();
      SlowSpan span = id == null ? null : slow.get(id);
      if (span != null && span.slots.size() < MAX_THREADS) {
        span.slots.add(slot);
      }
    }
  }

  /**
   * Accounts for the spans without a thread, and returns those whose thread is to be sampled. A
   * span above the maximum age may have a thread that got no slot.
   */
  private List<SlowSpan> due(Collection<SlowSpan> slow, long maxAge) {
    List<SlowSpan> due = new ArrayList<>();
    for (SlowSpan each : slow) {
      boolean isNew = each.profile.round == 0;
      if (isNew) {
        profiles.put(each.id, each.profile);
      }
      each.profile.round = round;
      boolean isDue = each.profile.overdue(each.age) >= 0;
      if (!each.slots.isEmpty()) {
        if (isDue) {
          due.add(each);
        }
      } else if (each.hasOpenChild || each.isCall() || each.age > maxAge) {
        each.profile.skipTo(each.age);
      } else if (isDue && !isNew) { // a span with an earlier start time is old from the beginning
        each.profile.add(each.age, ThreadState.NO_THREAD, null, null, 0);
      }
    }
    if (due.size() <= MAX_SAMPLES) {
      return due;
    }
    due.sort(Comparator.comparingLong(each -> -each.profile.overdue(each.age)));
    return due.subList(0, MAX_SAMPLES);
  }

  /** The process has used at most that many cores since the previous round. */
  private void sampleThreads(List<SlowSpan> due, double cores) {
    due.forEach(this::readState);
    due.removeIf(each -> each.state == null);
    stacks.addStacks(due);
    long runnable = due.stream().filter(each -> each.state.type() == ActivityType.CPU).count();
    double cpuShare = Math.min(1, cores / (double) Math.max(1, runnable));
    for (SlowSpan each : due) {
      long cpuTime = threads.cpuTime(each.thread);
      long allocated = threads.allocated(each.thread);
      if (each.slot.hasStayedIn(each.id)) {
        each.profile.addUsage(each.age, each.state, cpuTime, allocated);
        each.profile.add(each.age, each.state, each.stack, each.ownerStack, cpuShare);
      } else { // the sample may show another span's work
        each.profile.skipTo(each.age);
      }
    }
  }

  /** Chooses the thread that does the span's work. */
  private void readState(SlowSpan span) {
    for (ThreadContexts.Slot slot : span.slots) {
      Thread thread = slot.liveThread();
      if (thread == null) {
        continue;
      }
      if (!slot.hasStayedIn(span.id)) {
        span.profile.interruptUsage();
        slot.mark(span.id);
      }
      ThreadState state = threads.state(thread);
      if (span.state == null || state.rank() <= span.state.rank()) {
        span.slot = slot;
        span.thread = thread;
        span.state = state;
      }
    }
    if (span.slot != null) {
      span.profile.moveTo(span.slot);
    }
  }
}
