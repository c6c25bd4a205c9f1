package io.meshspan.instrumentation.operatorsdk;

import io.meshspan.api.mapek.MapeKSpans;
import io.meshspan.api.mapek.ReconcileOutcome;
import io.meshspan.api.mapek.TriggerCause;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The resources of one controller: which wait, are being reconciled, or were given up. Resources
 * are keyed by the SDK's IDs, and times are nanoseconds. Thread-safe.
 */
final class TracedController {
  private static final int MAX_RESOURCES = 10_000;
  private static final long LONGEST_RETENTION = TimeUnit.HOURS.toNanos(1);

  final String name;
  final MapeKSpans spans;
  final LongSupplier clock;
  private final int pool;
  private final Map<Object, ResourceHistory> histories = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Object, Long> submittedAt = new LinkedHashMap<>();
  private final Map<Object, Long> failingSince = new LinkedHashMap<>();
  private final Map<Object, Reconciliation> running = new LinkedHashMap<>();
  private final Map<Object, Reconciliation> exhausted = new LinkedHashMap<>();
  private final HistoryBudget budget = new HistoryBudget();
  private long lastStart;
  private Long firstEnd; // null until a reconciliation has ended
  private long longest;
  private long longestAt;

  /**
   * The controller's state at one time. Lists begin with the oldest.
   *
   * @param longest the duration of its longest recent success; 0 if unknown
   */
  record Backlog(
      int pool,
      int waiting,
      long lastStart,
      long longest,
      List<Reconciliation> running,
      List<Reconciliation> exhausted) {}

  /** Controllers with the same {@code pool} share their threads. */
  TracedController(String name, int pool, MapeKSpans spans, LongSupplier clock) {
    this.name = name;
    this.pool = pool;
    this.spans = spans;
    this.clock = clock;
    this.lastStart = clock.getAsLong();
  }

  private synchronized ResourceHistory historyOf(Object id) {
    ResourceHistory history = histories.get(id);
    if (history == null) {
      history = new ResourceHistory();
      put(histories, id, history);
    }
    return history;
  }

  private static <V> void put(Map<Object, V> bounded, Object id, V value) {
    bounded.put(id, value);
    if (bounded.size() > MAX_RESOURCES) {
      bounded.remove(bounded.keySet().iterator().next());
    }
  }

  /** Dependents are deleted after their owner, so their events must not create its history. */
  synchronized void onEvent(Object id, Trigger trigger) {
    ResourceHistory history =
        trigger.cause() == TriggerCause.CHANGE ? historyOf(id) : histories.get(id);
    if (history != null) {
      history.onEvent(trigger);
      budget.update(history);
    }
  }

  synchronized void onSubmit(Object id) {
    historyOf(id).onSubmit();
    put(submittedAt, id, clock.getAsLong());
  }

  synchronized void onDelete(Object id) {
    budget.remove(histories.get(id));
    List.of(histories, submittedAt, failingSince, exhausted).forEach(each -> each.remove(id));
  }

  /** Starts a reconciliation, whose span is current on this thread until it ends. */
  Reconciliation start(Attempt attempt) {
    long now = clock.getAsLong();
    Long submitted;
    ResourceHistory history;
    synchronized (this) {
      lastStart = now;
      submitted = submittedAt.remove(attempt.id());
      history = histories.get(attempt.id());
    }
    if (history == null) { // deleted since its submission
      history = new ResourceHistory();
    }
    Reconciliation started =
        new Reconciliation(this, history, attempt, submitted == null ? now : submitted, now);
    synchronized (this) {
      running.put(attempt.id(), started);
    }
    return started;
  }

  synchronized void onEnd(Reconciliation ended, ReconcileOutcome outcome) {
    Object id = ended.attempt.id();
    long now = clock.getAsLong();
    running.remove(id);
    if (histories.containsKey(id)) {
      budget.update(ended.history);
    }
    if (outcome == ReconcileOutcome.SUCCEEDED) {
      failingSince.remove(id);
      exhausted.remove(id);
    } else if (histories.containsKey(id)) { // it may have been deleted meanwhile
      put(failingSince, id, failingSince.getOrDefault(id, ended.start));
      if (outcome == ReconcileOutcome.EXHAUSTED) {
        put(exhausted, id, ended);
      } else if (!ended.attempt.isLast()) {
        exhausted.remove(id);
      }
    }
    if (firstEnd == null) {
      firstEnd = now;
    }
    boolean isWarm = ended.start - firstEnd >= 0; // the first ones load classes
    if (isWarm
        && outcome == ReconcileOutcome.SUCCEEDED
        && (now - ended.start > longest || now - longestAt > LONGEST_RETENTION)) {
      longest = now - ended.start;
      longestAt = now;
    }
  }

  synchronized long failingSince(Reconciliation failed) {
    return failingSince.getOrDefault(failed.attempt.id(), failed.start);
  }

  synchronized Backlog backlog() {
    return new Backlog(
        pool,
        submittedAt.size(),
        lastStart,
        longest,
        List.copyOf(running.values()),
        List.copyOf(exhausted.values()));
  }
}
