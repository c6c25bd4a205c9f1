package io.meshspan.instrumentation.common.server;

import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.StatusSpan;

/**
 * A server's part in a consensus group. Reports {@code raft.status} at each change and once a
 * second. Thread-safe.
 */
public final class RaftMember {
  private final Reporter reporter;
  private final RaftGroup group;
  private final ReplicatedLog log;
  private final Interval statusInterval = new Interval(Reporter.SECOND);
  private volatile RaftStatus status;

  public RaftMember(Reporter reporter, RaftGroup group) {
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

  /** Takes the current status, which may be unchanged. Call it from one thread at a time. */
  public void update(RaftStatus next) {
    RaftStatus previous = status;
    if (next.equals(previous)) {
      return;
    }
    status = next;
    if (previous == null || previous.term() != next.term() || previous.role() != next.role()) {
      log.reset();
    }
    long now = System.nanoTime();
    reporter.submit(spans -> spans.end(start(spans, next, now), now));
  }

  /** Begins an election or a pre-vote of this server, now. */
  public Candidacy stand() {
    return new Candidacy(reporter, group);
  }

  private void report(NodeSpans spans) {
    long waited = log.commitWait(spans.now());
    RaftStatus current = status;
    if (current == null || !statusInterval.isDue(spans.now())) {
      return;
    }
    long now = System.nanoTime(); // after the read, so that a later change has a later time
    StatusSpan span = start(spans, current, now);
    if (waited >= Reporter.SECOND && current.role() == RaftRole.LEADER) {
      span.commitWaitTime((double) waited / Reporter.SECOND);
    }
    if (log.commitIndex() >= 0) {
      span.commitIndex(log.commitIndex());
    }
    spans.end(span, now);
  }

  private StatusSpan start(NodeSpans spans, RaftStatus shown, long time) {
    StatusSpan span = spans.raft(time).status(shown.term(), shown.role());
    span.groupId(group.id())
        .protocol(group.protocol())
        .voters(spans.identity().namesOf(shown.voters()));
    return shown.hasLeader() ? span.leaderId(spans.identity().nameOf(shown.leaderId())) : span;
  }
}
