package io.meshspan.instrumentation.ratis;

import io.meshspan.api.raft.LogReplicationSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Traces one division, which is Ratis's term for a server's membership in one Raft group. The
 * library's wrappers and the agent's hooks both report to this class. It only reads from Ratis, and
 * never throws into it or blocks. Thread-safe.
 */
final class DivisionTracing {
  private static final long UNKNOWN = Long.MIN_VALUE;

  private final GroupMember member;
  private final RaftServer.Division division;
  private final RatisErrorGuard guard;
  private final RatisErrorGuard hashGuard =
      new RatisErrorGuard("A state hash is missing: the hash function failed.");
  private final Consumer<DivisionTracing> polling;
  private final FlushTimer flushes = new FlushTimer();
  private final CommitRecorder commits;
  private final ElectionRecorder elections;
  private final FollowerReplications followers;
  private final StatusRecorder statuses;
  private final AtomicLong lastIndexAtStart = new AtomicLong(UNKNOWN);
  private volatile boolean reportsStatus;

  /**
   * Creates the tracing of a division.
   *
   * @param polling called to schedule frequent calls of {@link #poll}
   */
  DivisionTracing(
      GroupMember member,
      RaftServer.Division division,
      RatisErrorGuard guard,
      Consumer<DivisionTracing> polling) {
    this.member = member;
    this.division = division;
    this.guard = guard;
    this.polling = polling;
    this.commits = new CommitRecorder(member, flushes);
    this.elections = new ElectionRecorder(member);
    this.followers = new FollowerReplications(member, division);
    this.statuses = new StatusRecorder(member, division);
  }

  RaftServer.Division division() {
    return division;
  }

  // --- status

  /** Starts to record the status. The caller must report each {@link #leaderChanged}. */
  DivisionTracing reportingStatus() {
    reportsStatus = true;
    return this;
  }

  /** Called when this server learns of a leader. The caller must hold the division's lock. */
  void leaderChanged() {
    guard.run(statuses::leaderChanged);
  }

  // --- elections

  /** Called before this server sends a vote request. Returns the callback for the response. */
  BiConsumer<Object, Throwable> requestingVote(RequestVoteRequestProto request) {
    voteRequested(request);
    return (response, failure) -> {
      if (response instanceof RequestVoteReplyProto reply) {
        voteReceived(request, reply);
      }
    };
  }

  private void voteRequested(RequestVoteRequestProto request) {
    guard.run(
        () -> {
          RaftRpcRequestProto rpc = request.getServerRequest();
          String candidate = rpc.getRequestorId().toStringUtf8();
          long term = request.getCandidateTerm();
          if (!request.getPreVote()) {
            elections.voteRequested(candidate, term);
          } else if (division.getInfo().isCandidate()) {
            elections.preVoteRequested(candidate, rpc.getReplyId().toStringUtf8(), term);
          }
          polling.accept(this);
        });
  }

  private void voteReceived(RequestVoteRequestProto request, RequestVoteReplyProto reply) {
    guard.run(
        () -> {
          String peer = request.getServerRequest().getReplyId().toStringUtf8();
          ElectionRecorder.Vote vote =
              reply.getServerReply().getSuccess()
                  ? ElectionRecorder.Vote.GRANTED
                  : ElectionRecorder.Vote.DENIED;
          if (request.getPreVote()) {
            elections.preVoteReceived(peer, vote, request.getCandidateTerm(), reply.getTerm());
          } else {
            elections.voteReceived(peer, vote, request.getCandidateTerm(), reply.getTerm());
          }
        });
  }

  /** The caller must hold the division's lock, so that the current term is the one that was won. */
  void becameLeader() {
    markEndOfReplay();
    guard.run(
        () -> elections.won(division.getId().toString(), division.getInfo().getCurrentTerm()));
  }

  /** Records the end of an election that Ratis has finished. */
  void endElectionIfDecided() {
    if (elections.isOpen()) {
      guard.run(() -> elections.endIfDecided(division.getInfo()));
    }
  }

  // --- replication

  /** Called before the leader sends a request with entries. */
  void sending(AppendEntriesRequestProto request) {
    guard.run(() -> followers.sending(request));
  }

  void responseReceived(AppendEntriesReplyProto reply) {
    guard.run(() -> followers.responseReceived(reply));
  }

  /** Called when a follower responds with a higher term. */
  void deposedBy(RaftPeerId follower) {
    guard.run(() -> followers.deposedBy(follower));
  }

  /** Called when this follower receives entries. Returns the callback for its response. */
  BiConsumer<Object, Throwable> receiving(AppendEntriesRequestProto request) {
    markEndOfReplay();
    return guard.get(
        () -> {
          LogReplicationSpan span = ReplicationRecorder.start(member, SpanKind.SERVER, request);
          return (response, failure) -> guard.run(() -> endWithResponse(span, response, failure));
        },
        (result, failure) -> {});
  }

  private static void endWithResponse(LogReplicationSpan span, Object response, Throwable failure) {
    if (response instanceof AppendEntriesReplyProto reply) {
      span.outcome(ReplicationRecorder.outcomeOf(reply));
    } else if (failure != null) {
      span.failed(failure);
    }
    span.close();
  }

  // --- commits

  /** Called before the application applies an entry. Returns the callback for the result. */
  BiConsumer<Object, Throwable> applying(LogEntryProto entry, ReplayDetection detection) {
    return guard.get(
        () -> {
          CommitBatch batch =
              commits.begin(
                  entry.getTerm(),
                  entry.getIndex(),
                  division.getInfo().getCurrentRole(),
                  LogEntryLinks.of(entry),
                  replay(entry.getIndex(), detection));
          return (result, failure) -> guard.run(() -> commits.ended(batch, failure));
        },
        (result, failure) -> {});
  }

  /** Called right after {@code applyTransaction} has returned. */
  void hashState(long index, LongFunction<String> stateHash) {
    String hash = hashGuard.get(() -> stateHash.apply(index), null);
    if (hash != null) {
      guard.run(() -> commits.endWithState(index, hash));
    }
  }

  /** Called when all entries up to this index have been passed to the application. */
  void appliedUpTo(long index) {
    guard.run(
        () -> {
          if (division.getRaftLog().getLastCommittedIndex() <= index) {
            commits.caughtUp();
          }
        });
  }

  /**
   * Remembers the log's last index before new entries can arrive. Entries up to it count as
   * replayed. Only the first call after the log was opened has an effect.
   */
  void markEndOfReplay() {
    if (lastIndexAtStart.get() == UNKNOWN) {
      guard.run(
          () ->
              log()
                  .ifPresent(
                      log -> lastIndexAtStart.compareAndSet(UNKNOWN, log.getNextIndex() - 1)));
    }
  }

  private CommitBatch.Replay replay(long index, ReplayDetection detection) {
    long last = lastIndexAtStart.get();
    // Until new entries can arrive, every applied entry is a replay.
    boolean isReplayed = detection == ReplayDetection.ON && (last == UNKNOWN || index <= last);
    return isReplayed ? CommitBatch.Replay.FROM_OWN_LOG : CommitBatch.Replay.UNKNOWN;
  }

  void flushStarted(long index) {
    guard.run(
        () -> {
          if (flushes.start(index, System.nanoTime())) {
            polling.accept(this);
          }
        });
  }

  // --- polling, for events that Ratis does not report

  /** Returns whether an election or a measured flush is still running. */
  boolean poll() {
    endElectionIfDecided();
    if (flushes.isRunning()) {
      try {
        RaftLog log = division.getRaftLog();
        flushes.observe(log.getFlushIndex(), log.getNextIndex(), System.nanoTime());
      } catch (RuntimeException e) { // the server is starting or closed
        flushes.cancel();
      }
    }
    return elections.isOpen() || flushes.isRunning();
  }

  /** Ends overdue spans, and records the status if it is due. */
  void sweep(int sweepsPerStatus) {
    if (reportsStatus) {
      guard.run(() -> statuses.sweep(sweepsPerStatus));
    }
    guard.run(commits::sweep);
    guard.run(followers::sweep);
    endElectionIfDecided();
  }

  /** Ends all spans. */
  void closed() {
    flushes.cancel();
    guard.run(commits::caughtUp);
    guard.run(followers::stopped);
    guard.run(elections::abandoned);
  }

  /** Empty until Ratis has opened the log. */
  private Optional<RaftLog> log() {
    try {
      return Optional.of(division.getRaftLog());
    } catch (IllegalStateException e) {
      return Optional.empty();
    }
  }

  /** Whether replayed entries can be told from new ones. That requires a traced transport. */
  enum ReplayDetection {
    ON,
    OFF
  }
}
