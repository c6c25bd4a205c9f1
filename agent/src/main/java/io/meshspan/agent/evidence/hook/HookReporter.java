package io.meshspan.agent.evidence.hook;

import io.meshspan.agent.evidence.hook.HookedObjects.Call;
import io.meshspan.agent.evidence.hook.HookedObjects.Entry;
import io.meshspan.agent.evidence.profile.HookSpec;
import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.api.common.Attributes;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

/** Samples one hook's objects once a second and soon after a call, and sends their spans. */
final class HookReporter implements Runnable {
  private static final long SECOND = 1_000_000_000;

  /** Lets the call make its change, and limits the samples of a method that is called often. */
  private static final long SETTLING_NANOS = 100_000_000;

  /**
   * An object that has reported nothing for this many seconds is read only this often. Reading a
   * weak reference keeps its object alive for a concurrent collector's whole cycle.
   */
  private static final int DORMANT = 60;

  /** Counted up by a watchdog, and reset by each round. */
  final AtomicInteger polls = new AtomicInteger();

  private final HookSpec spec;
  private final HookedObjects objects;
  private final HookHost host;
  private final FieldSampler sampler;

  HookReporter(HookSpec spec, HookedObjects objects, HookHost host) {
    this.spec = spec;
    this.objects = objects;
    this.host = host;
    sampler = new FieldSampler(spec, host);
  }

  @Override
  public void run() {
    long due = System.nanoTime();
    while (!objects.isClosed) {
      awaitCallOr(due);
      objects.isCalled = false;
      polls.set(0);
      long now = System.nanoTime();
      boolean isDue = now - due >= 0;
      due = isDue ? now + SECOND : due;
      try {
        round(isDue);
      } catch (OutOfMemoryError e) {
        // The next round may succeed. The application's handler might end the process.
      } catch (Throwable e) {
        objects.close();
        String why = e instanceof PathException ? e.getMessage() : spec.file() + ": " + e;
        host.warn(
            (why + ". The hook for " + spec.span().name() + " is off.")
                + " Try the profile on this version's jars with \"meshspan check --profile\".");
      }
    }
  }

  private void awaitCallOr(long due) {
    long end = due;
    for (long now = System.nanoTime(); end - now > 0 && !objects.isClosed; ) {
      if (objects.isCalled && end - now > SETTLING_NANOS) {
        end = now + SETTLING_NANOS;
      }
      DaemonThreads.park(end - now);
      now = System.nanoTime();
    }
  }

  /** Sends the statuses that have changed, and all spans if they are due. */
  void round(boolean isDue) {
    for (Entry entry : objects.entries()) {
      Call call = entry.longest.getAndSet(null);
      int empty = entry.emptySamples;
      boolean isWanted = spec.isTimed() ? call != null : empty < DORMANT || empty % DORMANT == 0;
      Object target = isWanted ? entry.get() : null;
      Attributes before = entry.last;
      Instant now = Instant.now(); // before the sample, so that a pause makes no old state look new
      long nanos = System.nanoTime();
      Attributes sample = target == null ? null : sampler.sample(target).orElse(null);
      entry.emptySamples = sample != null ? 0 : entry.emptySamples + (isDue ? 1 : 0);
      entry.last = sample;
      if (sample != null && (isDue || !sample.equals(before))) {
        Instant start = call == null ? now : now.plusNanos(call.start() - nanos);
        Instant end = call == null ? now : start.plusNanos(call.nanos());
        host.send(api -> api.family(DeclaredSpans::new).record(spec.span(), sample, start, end));
      }
    }
    if (isDue) {
      prune();
    }
  }

  /** Objects that have stopped may stay reachable. Their places are needed only if none is free. */
  private void prune() {
    boolean isFull = objects.hasOverflowed;
    objects.hasOverflowed = false;
    objects.removeIf(entry -> entry.refersTo(null) || (isFull && entry.last == null));
    if (isFull && objects.entries().size() == HookedObjects.MAX_OBJECTS) {
      String limit = "only " + HookedObjects.MAX_OBJECTS + " objects of this class are reported.";
      host.warn(spec.locate(spec.className(), limit));
    }
  }
}
