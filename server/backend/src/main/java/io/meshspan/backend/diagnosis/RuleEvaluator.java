package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.NEVER;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.SendersFile;
import io.meshspan.diagnosis.SpanQueue;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the rules, and keeps a snapshot of the result. With a shared store its clock is event
 * time, the arrival time of spans: it stops while the store is unreachable, and runs fast during a
 * catch-up. Thread-safe.
 */
final class RuleEvaluator {
  private static final Logger LOG = LoggerFactory.getLogger(RuleEvaluator.class);

  private static final long STEP = Diagnosis.INTERVAL.toNanos();

  /** The nodes that are expected to send are updated no more often. */
  private static final long VITALS_INTERVAL = 2 * Times.SECOND;

  private final Interruptions interruptions;
  private final Queue<Request> requests =
      new PriorityQueue<>(Comparator.comparingLong(Request::at));
  private Diagnosis diagnosis;
  private long senderChangesBefore;
  private long clock;
  private long evaluatedAt;
  private long coverageAt = NEVER;
  private long changes;
  private long acceptances;
  private Coverage coverage;
  private VitalsSnapshot vitals;
  private volatile Snapshot snapshot;

  /**
   * The state after an evaluation.
   *
   * @param changes incremented when a finding begins, ends, or changes its kind, confidence or
   *     incident
   */
  record Snapshot(
      PublishedFindings findings, long changes, Coverage coverage, VitalsSnapshot vitals) {}

  /** An operator's request, for the first evaluation from its time on. */
  private record Request(long at, Runnable action) {}

  RuleEvaluator(Diagnosis diagnosis, Interruptions interruptions, long start) {
    this.diagnosis = diagnosis;
    this.interruptions = interruptions;
    this.clock = start;
    this.evaluatedAt = start;
    this.coverage = diagnosis.coverage(start);
    this.vitals = diagnosis.vitals(start);
    takeSnapshot();
  }

  /** Observes a batch at its arrival time, or at the current time if the batch is late. */
  synchronized void observe(List<Span> batch, long arrivedAt) {
    advanceTo(arrivedAt);
    diagnosis.observe(batch, clock);
  }

  /** Evaluates the rules at each step up to a time. */
  synchronized void advanceTo(long time) {
    while (evaluatedAt + STEP <= time) {
      var unused = evaluate(evaluatedAt + STEP);
    }
    clock = Math.max(clock, time);
  }

  /** Sets the clock without evaluating, and records the gap and the skipped spans. */
  synchronized void jumpTo(long time, long skippedSpans) {
    diagnosis.skip(skippedSpans, time);
    diagnosis.interrupt(Math.min(evaluatedAt, time), time);
    clock = time;
    evaluatedAt = time;
  }

  /** Continues after a step of the clock; see {@link Diagnosis#afterClockStep}. */
  synchronized void onClockStep(long time) {
    LOG.warn(
        "The clock was set by {} s. The diagnosis keeps its findings, and learns the nodes again.",
        (time - evaluatedAt) / Times.SECOND);
    senderChangesBefore += diagnosis.senderChanges();
    diagnosis = diagnosis.afterClockStep(evaluatedAt, time);
    clock = time;
    evaluatedAt = time;
  }

  synchronized void setIntakeError(Optional<String> error) {
    diagnosis.setIntakeError(error);
  }

  /** Grows whenever a sender joins, leaves or goes missing. */
  synchronized long senderChanges() {
    return senderChangesBefore + diagnosis.senderChanges();
  }

  synchronized ObjectNode senders() {
    return diagnosis.senders(evaluatedAt);
  }

  /** Adds the senders that only the previous leader knew. */
  synchronized void readSenders(SendersFile from) {
    from.readInto(diagnosis, clock);
  }

  /** Observes the queued batches, without evaluating the rules. */
  synchronized void drain(SpanQueue queue, long now) {
    queue.drainTo(diagnosis, now);
  }

  /** Evaluates the rules once, and returns the findings that changed. */
  synchronized List<Finding> evaluate(long now) {
    interruptions
        .within(evaluatedAt, now)
        .ifPresent(each -> diagnosis.interrupt(each.from(), each.until()));
    while (!requests.isEmpty() && requests.peek().at() <= now) {
      requests.remove().action().run();
      coverageAt = NEVER;
    }
    clock = now;
    evaluatedAt = now;
    List<Finding> changed = diagnosis.evaluate(now);
    changes += changed.size();
    if (Math.abs(now - coverageAt) >= coverage.refreshNanos()) {
      coverageAt = now;
      coverage = diagnosis.coverage(now);
    }
    // An incident and the figures that show its fault must change together.
    if (Math.abs(now - vitals.at()) >= VITALS_INTERVAL || !changed.isEmpty()) {
      vitals = diagnosis.vitals(now);
    }
    takeSnapshot();
    return changed;
  }

  private void takeSnapshot() {
    PublishedFindings findings =
        new PublishedFindings(diagnosis.findings(), diagnosis.withdrawn(), evaluatedAt);
    snapshot = new Snapshot(findings, changes, coverage, vitals);
  }

  /** Continues the previous leader's findings, with their ids. */
  synchronized void adopt(PublishedFindings published) {
    diagnosis.adopt(published.findingsAndWithdrawn(), published.evaluatedAt(), clock);
    changes++;
    takeSnapshot();
  }

  synchronized void forget(MeshId mesh, String node, long at) {
    requests.add(new Request(at, () -> diagnosis.forget(mesh, node)));
  }

  /** Takes a key, since a standby has other ids. Spares a fault that is found after the request. */
  synchronized void accept(FindingKey key, String by, long at) {
    Runnable action =
        () -> {
          if (diagnosis.findings().stream()
              .anyMatch(
                  it ->
                      it.isOpen()
                          && it.foundAt() <= at
                          && it.report().findingKey().stable().equals(key.stable()))) {
            diagnosis.accept(key, by);
            acceptances++;
          }
        };
    requests.add(new Request(at, action));
  }

  /** Grows whenever an operator has accepted a finding, which may change a baseline. */
  synchronized long acceptances() {
    return acceptances;
  }

  synchronized boolean knows(MeshId mesh, String node) {
    return diagnosis.knows(mesh, node);
  }

  /** Returns the nanoseconds until the next write is due. */
  synchronized long writeBaselines(BaselinesFile to) {
    to.write(diagnosis);
    return BaselinesFile.intervalNanos(diagnosis);
  }

  synchronized SortedMap<MeshId, SortedSet<String>> nodeNames() {
    return diagnosis.nodeNames();
  }

  synchronized Map<MeshId, List<GroupLag>> consumerGroups() {
    return diagnosis.consumerGroups(clock);
  }

  synchronized long clock() {
    return clock;
  }

  /** Never blocks. */
  Snapshot snapshot() {
    return snapshot;
  }
}
