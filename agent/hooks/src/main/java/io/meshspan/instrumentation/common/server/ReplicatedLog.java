package io.meshspan.instrumentation.common.server;

import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.raft.LogReplicationSpan;
import io.meshspan.api.raft.ReplicationOutcome;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Traces a consensus log: one entry a second, and the longest flush of each second. Any other entry
 * costs a few comparisons. Thread-safe.
 */
public final class ReplicatedLog {
  private static final long PERIOD_MILLIS = 1000;
  private static final long OVERDUE = 5 * SpanReporter.SECOND;

  private record Flush(long start, long end) {}

  private final SpanReporter reporter;
  private final RaftGroupDescriptor group;
  private final ProbeSchedule schedule = new ProbeSchedule(0);
  private final List<LogProbe> probes = new ArrayList<>();
  private final AtomicReference<Flush> longestFlush = new AtomicReference<>();
  private final Interval flushInterval = new Interval(SpanReporter.SECOND);
  private volatile boolean hasProbes;
  private volatile long proposedIndex = -1;
  private volatile long commitIndex = -1;
  private long awaitedIndex = -1;
  private long awaitedSince;

  ReplicatedLog(SpanReporter reporter, RaftGroupDescriptor group) {
    this.reporter = reporter;
    this.group = group;
    reporter.everyRound(this::report);
  }

  /** Returns true if an entry is a probe. Call it once per entry, in log order, on any replica. */
  public boolean takeProbe(long timestampMillis) {
    return schedule.take(timestampMillis, reporter.nanoTime(), PERIOD_MILLIS);
  }

  /** Records that this leader has proposed an entry. Call it for probes too. */
  public void proposed(long index) {
    proposedIndex = index;
  }

  /** Starts to trace a probe at the leader. Call it before a follower can acknowledge the entry. */
  public synchronized void probeProposed(LogEntry entry, long start, Collection<String> voters) {
    Set<String> followers = new HashSet<>(voters);
    followers.remove(reporter.identity().nodeId());
    probes.add(new LogProbe(entry, start, followers));
    hasProbes = true;
  }

  /** Returns true while a probe is pending. Otherwise hooks can skip {@link #acknowledged}. */
  public boolean hasProbes() {
    return hasProbes;
  }

  /** Records, at the leader, that a follower has the log up to an index. */
  public void acknowledged(String followerId, long index) {
    update(probe -> probe.acknowledged(followerId, index, reporter.nanoTime()));
  }

  /** Records that the log is committed up to an index. Call it in any role. */
  public void committed(long index) {
    commitIndex = index;
    if (hasProbes) {
      update(probe -> probe.committed(index, reporter.nanoTime()));
    }
  }

  /** Records that this follower has just stored a probe durably. */
  public void probeStored(LogEntry entry, long start) {
    long end = reporter.nanoTime();
    reporter.submit(
        spans -> {
          SpanAlias leader = spans.aliasOf(entry.key(group), spans.identity().nodeId());
          LogReplicationSpan span =
              spans
                  .raft(start)
                  .as(SpanKind.SERVER)
                  .linkedTo(leader.reference())
                  .logReplication(spans.identity().name());
          spans.end(
              LogProbe.withEntry(span, group, entry).outcome(ReplicationOutcome.MATCHED), end);
        });
  }

  /** Records that this server has just flushed its log to disk. */
  public void flushed(long start) {
    long end = reporter.nanoTime();
    Flush longest = longestFlush.get();
    if (longest == null || end - start > longest.end() - longest.start()) {
      longestFlush.set(new Flush(start, end));
    }
  }

  /** The highest committed index of this term; negative if unknown. */
  long commitIndex() {
    return commitIndex;
  }

  /** Called when the term or the role changes, since indexes may then start again. */
  synchronized void reset() {
    finish(probe -> true, false);
    proposedIndex = -1;
    commitIndex = -1;
    awaitedIndex = -1;
  }

  /** Returns how long a proposed entry has waited for its commit. Call it in every round. */
  synchronized long pollCommitWait(long now) {
    if (commitIndex >= awaitedIndex) {
      awaitedIndex = proposedIndex;
      awaitedSince = now;
    }
    return now - awaitedSince;
  }

  private synchronized void update(Consumer<LogProbe> change) {
    probes.forEach(change);
    finish(LogProbe::isComplete, false);
  }

  private synchronized void finish(Predicate<LogProbe> isFinished, boolean isOverdue) {
    for (Iterator<LogProbe> each = probes.iterator(); each.hasNext(); ) {
      LogProbe probe = each.next();
      if (isFinished.test(probe)) {
        each.remove();
        long end = reporter.nanoTime();
        reporter.submit(spans -> probe.record(spans, group, end, isOverdue));
      }
    }
    hasProbes = !probes.isEmpty();
  }

  private void report(NodeSpans spans) {
    finish(probe -> spans.now() - probe.start() > OVERDUE, true);
    Flush flush = flushInterval.isDue(spans.now()) ? longestFlush.getAndSet(null) : null;
    if (flush != null) {
      spans.end(
          spans.raft(flush.start()).logFlush().groupId(group.id()).protocol(group.protocol()),
          flush.end());
    }
  }
}
