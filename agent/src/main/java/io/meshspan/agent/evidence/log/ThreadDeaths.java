package io.meshspan.agent.evidence.log;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.meshspan.agent.evidence.guard.ExceptionCopies;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import io.meshspan.agent.evidence.guard.Overridable;
import io.meshspan.api.runtime.MessageLevel;
import io.meshspan.api.runtime.MessageOrigin;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Finds threads that end with an exception: uncaught, or logged just before their end. */
final class ThreadDeaths {
  private static final int SLOTS = 32;
  private static final int MAX_SUSPECTS = 256;
  private static final long WATCH_TIME = SECONDS.toNanos(5);
  private static final long MIN_THREAD_AGE = SECONDS.toNanos(15);

  /** Allocated in advance, since the heap may be full. Writing {@code thrown} publishes it. */
  private static final class Slot {
    volatile Object thrown; // a copy; on a full heap, the exception itself
    volatile long dyingThreadId;
    String thread;
    Reference<ClassLoader> loader;
    long at;
  }

  private record Suspect(WeakReference<Thread> thread, LogMessage message, long at) {}

  private final Slot[] slots = Stream.generate(Slot::new).limit(SLOTS).toArray(Slot[]::new);
  private final AtomicInteger next = new AtomicInteger();
  private final Map<Long, Suspect> suspects = new ConcurrentSkipListMap<>();
  private final ExceptionCopies copies;
  private volatile long firstYoungId;
  private long probeId;
  private long probedAt;

  ThreadDeaths(ExceptionCopies copies) {
    this.copies = copies;
  }

  /** Works on a full heap. {@code endsThread} is false if a scheduled task fails. */
  void add(Thread thread, Throwable thrown, boolean endsThread, long now) {
    Slot slot = slots[next.getAndIncrement() & (SLOTS - 1)];
    slot.dyingThreadId = endsThread ? Overridable.idOf(thread) : 0;
    slot.thread = thread.getName();
    slot.loader = null;
    slot.at = now;
    Object kept = thrown;
    try {
      // The JVM's own error refers to nothing, and a failed allocation would cost a collection.
      if (thrown != null && thrown.getClass() != OutOfMemoryError.class) {
        kept = copies.of(thrown);
        slot.loader = new WeakReference<>(Overridable.contextLoaderOf(thread));
      }
    } catch (OutOfMemoryError e) {
      // The next poll copies it.
    }
    slot.thrown = kept;
  }

  /**
   * True once for a dying thread: the first exception that its handler logs is the uncaught one.
   */
  boolean claimDeath(Thread thread) {
    for (Slot slot : slots) {
      if (slot.dyingThreadId == Overridable.idOf(thread)) {
        slot.dyingThreadId = -Overridable.idOf(thread);
        return true;
      }
    }
    return false;
  }

  /** Watches a thread that has logged an error, unless it is young and may have a single task. */
  void watch(Thread thread, LogMessage message, long now) {
    boolean isDying =
        Stream.of(slots).anyMatch(slot -> slot.dyingThreadId == -Overridable.idOf(thread));
    if (Overridable.idOf(thread) < firstYoungId && !isDying && suspects.size() < MAX_SUSPECTS) {
      suspects.put(
          Overridable.idOf(thread), new Suspect(new WeakReference<>(thread), message, now));
    }
  }

  void poll(long now, MessageTable table) {
    for (Slot slot : slots) {
      Object thrown = slot.thrown;
      if (thrown != null) {
        slot.thrown = null;
        try {
          count(slot, thrown instanceof Throwable t ? copies.of(t) : (ExceptionCopy) thrown, table);
        } catch (OutOfMemoryError e) {
          slot.thrown = thrown;
          throw e;
        }
      }
    }
    suspects.values().removeIf(suspect -> resolve(suspect, now));
    if (probeId == 0 || now - probedAt >= MIN_THREAD_AGE) {
      // Threads have no start time, but their IDs ascend. The probe is never started.
      firstYoungId = probeId;
      probeId = new Thread(null, null, "meshspan-probe", 0, false).getId();
      probedAt = now;
    }
  }

  private static boolean resolve(Suspect suspect, long now) {
    Thread thread = suspect.thread.get();
    boolean hasEnded = thread == null || !thread.isAlive();
    if (hasEnded) {
      suspect.message.onThreadEnded();
    }
    return hasEnded || now - suspect.at >= WATCH_TIME;
  }

  private void count(Slot slot, ExceptionCopy thrown, MessageTable table) {
    suspects.remove(Math.abs(slot.dyingThreadId));
    List<StackTraceElement> frames =
        Stream.ofNullable(thrown.complete().causes().get(0).origin()).toList();
    MessageKey key = MessageKey.of(MessageLevel.ERROR, MessageOrigin.DEAD_THREAD, frames, thrown);
    LogMessage message = table.get(key, slot.at);
    if (message != null) {
      String text = slot.dyingThreadId == 0 ? "A periodic task failed, and will not run again" : "";
      Reference<ClassLoader> loader = slot.loader;
      CallSite site = new CallSite(frames, loader == null ? null : loader.get());
      message.sample = new LogMessage.Sample(text, thrown, site, slot.thread);
      message.add(1, slot.at);
    }
  }
}
