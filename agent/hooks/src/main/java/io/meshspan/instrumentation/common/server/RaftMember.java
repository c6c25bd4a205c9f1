package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.StatusSpan;

/**
 * This server as a member of a consensus group. Reports {@code raft.status} at each change and once
 * a second. Thread-safe.
 */
public final class RaftMember {
  private final SpanReporter reporter;
  private final RaftGroupDescriptor group;
  private final ReplicatedLog log;
  private final Interval statusInterval = new Interval(SpanReporter.SECOND);
  private volatile RaftStatus status;

  public RaftMember(SpanReporter reporter, RaftGroupDescriptor group) {
    this.reporter = reporter;
    this.group = group;
    this.log = new ReplicatedLog(reporter, group);
    reporter.everyRound(this::report);
  }

  public ReplicatedLog log() {
    return log;
  }

  public boolean hasLeader() {
    RaftStatus current = status;
    return current != null && current.hasLeader();
  }

  /** Sets the current status, which may be unchanged. Call it from one thread at a time. */
  public void update(RaftStatus next) {
    RaftStatus previous = status;
    if (next.equals(previous)) {
      return;
    }
    status = next;
    if (previous == null || previous.term() != next.term() || previous.role() != next.role()) {
      log.reset();
    }
    long now = reporter.nanoTime();
    reporter.submit(spans -> spans.end(statusSpan(spans, next, now), now));
  }

  /** Starts an election or a pre-vote in which this server is the candidate. */
  public ElectionAttempt startElection() {
    return new ElectionAttempt(reporter, group);
  }

  private void report(NodeSpans spans) {
    long waited = log.pollCommitWait(spans.now());
    RaftStatus current = status;
    if (current == null || !statusInterval.isDue(spans.now())) {
      return;
    }
    long now = reporter.nanoTime(); // after the read, so that a later change has a later time
    StatusSpan span = statusSpan(spans, current, now);
    if (waited >= SpanReporter.SECOND && current.role() == RaftRole.LEADER) {
      span.commitWaitTime((double) waited / SpanReporter.SECOND);
    }
    if (log.commitIndex() >= 0) {
      span.commitIndex(log.commitIndex());
    }
    spans.end(span, now);
  }

  private StatusSpan statusSpan(NodeSpans spans, RaftStatus snapshot, long time) {
    StatusSpan span = spans.raft(time).status(snapshot.term(), snapshot.role());
    span.groupId(group.id())
        .protocol(group.protocol())
        .voters(spans.identity().namesOf(snapshot.voters()));
    return snapshot.hasLeader()
        ? span.leaderId(spans.identity().nameOf(snapshot.leaderId()))
        : span;
  }
}
