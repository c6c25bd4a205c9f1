package io.meshspan.instrumentation.operatorsdk;

import io.meshspan.api.mapek.TriggerCause;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The recent events and writes of one primary resource. It shows whether the reconciliations
 * converge. Thread-safe.
 */
final class ResourceHistory {
  private static final int MAX_TRIGGERS = 64;
  private static final int MAX_WRITES = 64;

  /** Conflicts that are further apart are unrelated. */
  private static final long CONFLICT_GAP = TimeUnit.MINUTES.toNanos(3);

  private final Deque<Write> writes = new ArrayDeque<>(2);
  private List<Trigger> pending = new ArrayList<>();
  private List<Trigger> submitted = List.of();
  private long round; // counts the reconciliations
  private Series loop; // null if there is none
  private Series conflict; // the same

  /**
   * Reconciliations that repeat the same write.
   *
   * @param rival null unless they overwrite another writer's fields
   */
  record Series(
      long count, long since, long lastAt, long lastRound, String resource, String rival) {}

  private record Write(Revision result, long sentAt, long round, boolean raisedGeneration) {}

  synchronized void onEvent(Trigger trigger) {
    if (pending.size() < MAX_TRIGGERS) {
      pending.add(trigger);
    }
  }

  /** The number of events and writes. */
  synchronized int size() {
    return pending.size() + submitted.size() + writes.size();
  }

  /** Keeps only the latest events and the latest write, which still show most loops. */
  synchronized void trim() {
    pending = latestOf(pending);
    submitted = latestOf(submitted);
    while (writes.size() > 1) {
      writes.removeFirst();
    }
  }

  private static List<Trigger> latestOf(List<Trigger> events) {
    return new ArrayList<>(events.subList(Math.max(0, events.size() - 1), events.size()));
  }

  synchronized boolean hasPendingEvent() {
    return !pending.isEmpty();
  }

  /** The SDK merges all events so far into one reconciliation. Later ones cause another. */
  synchronized void onSubmit() {
    submitted = pending;
    pending = new ArrayList<>();
  }

  /** Starts a reconciliation, and returns its latest event. Own writes count only if all are. */
  synchronized Trigger onStart(long submittedAt, long now) {
    Trigger own = null;
    Trigger other = null;
    for (Trigger each : submitted) {
      if (isOwnWrite(each)) {
        own = each;
      } else {
        other = each;
      }
    }
    round++;
    while (!writes.isEmpty() && writes.peekFirst().round() < round - 2) {
      writes.removeFirst();
    }
    if (own == null) {
      loop = null;
    } else if (other == null) {
      loop = extend(loop, own.changed().name(), null, now);
      return new Trigger(TriggerCause.OWN_WRITE, own.changed(), own.at());
    }
    return other != null ? other : new Trigger(TriggerCause.START, null, submittedAt);
  }

  private boolean isOwnWrite(Trigger trigger) {
    Revision changed = trigger.changed();
    for (Write write : writes) {
      if (changed == null || !changed.name().equals(write.result().name())) {
        continue;
      }
      // A write that changes nothing returns the version of an earlier writer.
      if (changed.version().equals(write.result().version())
          && trigger.at() - write.sentAt() >= 0) {
        return true;
      }
      // The dependent's own controller answers each new generation with a change of the status.
      if (trigger.cause() == TriggerCause.DEPENDENT_CHANGE
          && write.round() == round
          && write.raisedGeneration()
          && changed.generation() == write.result().generation()) {
        return true;
      }
    }
    return false;
  }

  synchronized void onWrite(Revision result, long sentAt) {
    Revision before = null;
    for (Trigger each : submitted) {
      if (each.changed() != null && each.changed().name().equals(result.name())) {
        before = each.changed();
      }
    }
    String rival = before == null || isCurrent(conflict) ? null : rivalOf(before, result);
    if (rival != null) {
      boolean continues =
          conflict != null
              && conflict.rival().equals(rival)
              && sentAt - conflict.lastAt() < CONFLICT_GAP;
      conflict = extend(continues ? conflict : null, result.name(), rival, sentAt);
    }
    if (writes.size() < MAX_WRITES) {
      boolean isRaised = before != null && result.generation() > before.generation();
      writes.addLast(new Write(result, sentAt, round, isRaised));
    }
  }

  /** Returns the writer whose change this write has overwritten; null if there is none. */
  private String rivalOf(Revision before, Revision result) {
    List<FieldOwner> owners = before.owners().get();
    String loser = FieldOwner.loser(owners, result.owners().get());
    if (loser != null || !takesTurns(before, result)) {
      return loser;
    }
    // Clients that choose no name share their library's, so that no field changes its owner.
    List<String> managers =
        owners.stream()
            .filter(each -> before.generation() == 0 || !each.fields().containsKey("f:status"))
            .map(FieldOwner::manager)
            .distinct()
            .toList();
    return managers.size() == 1 ? "another " + managers.get(0) : null;
  }

  /** Whether another writer has changed a dependent between two writes for the same primary. */
  private boolean takesTurns(Revision before, Revision result) {
    if (writes.size() >= MAX_WRITES
        || submitted.stream().anyMatch(each -> each.cause() == TriggerCause.CHANGE)) {
      return false;
    }
    List<Revision> own =
        writes.stream()
            .map(Write::result)
            .filter(each -> each.name().equals(result.name()))
            .toList();
    return !own.isEmpty()
        && own.stream().allMatch(before::differsFrom)
        && result.differsFrom(before);
  }

  /** Ends a reconciliation, and returns the series that it has extended; null if none. */
  synchronized Series onEnd() {
    submitted = List.of();
    if (isCurrent(conflict)) {
      loop = null; // the rival keeps it going
      return conflict;
    }
    return isCurrent(loop) ? loop : null;
  }

  private boolean isCurrent(Series series) {
    return series != null && series.lastRound() == round;
  }

  private Series extend(Series series, String resource, String rival, long now) {
    return series == null
        ? new Series(1, now, now, round, resource, rival)
        : new Series(series.count() + 1, series.since(), now, round, resource, rival);
  }
}
