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
 * Traces a consensus log: one entry a second, and the longest flush of each second. For other
 * entries, a call is a few comparisons. Thread-safe.
 */
public final class ReplicatedLog {
  private static final long PERIOD_MILLIS = 1000;
  private static final long OVERDUE = 5 * Reporter.SECOND;

  private record Flush(long start, long end) {}

  private final Reporter reporter;
  private final RaftGroup group;
  private final ProbeSchedule schedule = new ProbeSchedule(0);
  private final List<LogProbe> probes = new ArrayList<>();
  private final AtomicReference<Flush> longestFlush = new AtomicReference<>();
  private final Interval flushInterval = new Interval(Reporter.SECOND);
  private volatile boolean hasProbes;
  private volatile long proposedIndex = -1;
  private volatile long commitIndex = -1;
  private long awaitedIndex = -1;
  private long awaitedSince;

  ReplicatedLog(Reporter reporter, RaftGroup group) {
    this.reporter = reporter;
    this.group = group;
    reporter.everyRound(this::report);
  }

  /** Whether an entry is traced. Ask once for each entry, in the log's order, on any replica. */
  public boolean takeProbe(long timestampMillis) {
    return schedule.take(timestampMillis, System.nanoTime(), PERIOD_MILLIS);
  }

  /** The leader has proposed any entry. */
  public void proposed(long index) {
    proposedIndex = index;
  }

  /** The leader has proposed a probe. Call it before a follower can acknowledge the entry. */
  public synchronized void proposedProbe(LogEntry entry, long start, Collection<Long> voters) {
    Set<Long> followers = new HashSet<>(voters);
    followers.remove(reporter.identity().nodeId());
    probes.add(new LogProbe(entry, start, followers));
    hasProbes = true;
  }

  /** The leader has learnt that a follower has the log up to an index. */
  public void acknowledged(long followerId, long index) {
    if (hasProbes) {
      update(probe -> probe.acknowledged(followerId, index));
    }
  }

  /** This server, in any role, knows the log to be committed up to an index. */
  public void committed(long index) {
    commitIndex = index;
    if (hasProbes) {
      update(probe -> probe.committed(index));
    }
  }

  /** This follower has stored a probe durably, just now. */
  public void storedProbe(LogEntry entry, long start) {
    long end = System.nanoTime();
    reporter.submit(
        spans -> {
          SpanAlias leader = spans.aliasOf(entry.key(group), spans.identity().nodeId());
          LogReplicationSpan span =
              spans
                  .raft(start)
                  .as(SpanKind.SERVER)
                  .linkedTo(leader.reference())
                  .logReplication(spans.identity().name());
          spans.end(LogProbe.describe(span, group, entry).outcome(ReplicationOutcome.MATCHED), end);
        });
  }

  /** This server has flushed its log to disk, just now. */
  public void flushed(long start) {
    long end = System.nanoTime();
    Flush longest = longestFlush.get();
    if (longest == null || end - start > longest.end() - longest.start()) {
      longestFlush.set(new Flush(start, end));
    }
  }

  /** The highest committed index of this term; negative if unknown. */
  long commitIndex() {
    return commitIndex;
  }

  /** The term or the role has changed, so indexes may start again. */
  synchronized void reset() {
    finish(probe -> true, false);
    proposedIndex = -1;
    commitIndex = -1;
    awaitedIndex = -1;
  }

  /** How long a proposed entry has been seen without its commit. Call it in every round. */
  synchronized long commitWait(long now) {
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

  private synchronized void finish(Predicate<LogProbe> isOver, boolean isOverdue) {
    for (Iterator<LogProbe> each = probes.iterator(); each.hasNext(); ) {
      LogProbe probe = each.next();
      if (isOver.test(probe)) {
        each.remove();
        long end = System.nanoTime();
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
