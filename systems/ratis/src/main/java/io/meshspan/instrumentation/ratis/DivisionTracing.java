package io.meshspan.instrumentation.ratis;

import io.meshspan.api.raft.LogReplicationSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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
 * Traces one server's member of a Raft group, which Ratis calls a division. The library's wrappers
 * and the agent's hooks both report to this class. It only reads from Ratis, and never throws into
 * it or blocks. Thread-safe.
 */
final class DivisionTracing {
  private static final long UNKNOWN = Long.MIN_VALUE;

  private final Member member;
  private final RaftServer.Division division;
  private final SafeCallbacks callbacks;
  private final Consumer<DivisionTracing> polling;
  private final FlushTimer flushes = new FlushTimer();
  private final CommitRecorder commits;
  private final ElectionRecorder elections;
  private final Followers followers;
  private final AtomicLong lastIndexAtStart = new AtomicLong(UNKNOWN);

  /**
   * @param polling starts frequent calls of {@link #poll}
   */
  DivisionTracing(
      Member member,
      RaftServer.Division division,
      SafeCallbacks callbacks,
      Consumer<DivisionTracing> polling) {
    this.member = member;
    this.division = division;
    this.callbacks = callbacks;
    this.polling = polling;
    this.commits = new CommitRecorder(member, flushes);
    this.elections = new ElectionRecorder(member);
    this.followers = new Followers(member, division);
  }

  RaftServer.Division division() {
    return division;
  }

  // --- elections

  /** This server is about to ask for a vote. Returns the callback for the response. */
  BiConsumer<Object, Throwable> requestingVote(RequestVoteRequestProto request) {
    voteRequested(request);
    return (response, failure) -> {
      if (response instanceof RequestVoteReplyProto reply) {
        voteReceived(request, reply);
      }
    };
  }

  private void voteRequested(RequestVoteRequestProto request) {
    callbacks.run(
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
    callbacks.run(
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

  /** The caller holds the division's lock, so that the term is the one that it has won. */
  void becameLeader() {
    entriesMayArrive();
    callbacks.run(
        () -> elections.won(division.getId().toString(), division.getInfo().getCurrentTerm()));
  }

  /** Records the end of an election that Ratis has finished. */
  void settleElection() {
    if (elections.isOpen()) {
      callbacks.run(() -> elections.settle(division.getInfo()));
    }
  }

  // --- replication

  /** The leader is about to send a request with entries. */
  void sending(AppendEntriesRequestProto request) {
    callbacks.run(() -> followers.sending(request));
  }

  void responseReceived(AppendEntriesReplyProto reply) {
    callbacks.run(() -> followers.responseReceived(reply));
  }

  /** A follower has a higher term. */
  void deposedBy(RaftPeerId follower) {
    callbacks.run(() -> followers.deposedBy(follower));
  }

  /** A follower has received a request with entries. Returns the callback for its response. */
  BiConsumer<Object, Throwable> receiving(AppendEntriesRequestProto request) {
    entriesMayArrive();
    return callbacks.get(
        () -> {
          LogReplicationSpan span = Replication.start(member, SpanKind.SERVER, request);
          return (response, failure) -> callbacks.run(() -> answered(span, response, failure));
        },
        (result, failure) -> {});
  }

  private static void answered(LogReplicationSpan span, Object response, Throwable failure) {
    if (response instanceof AppendEntriesReplyProto reply) {
      span.outcome(Replication.outcomeOf(reply));
    } else if (failure != null) {
      span.failed(failure);
    }
    span.close();
  }

  // --- commits

  /** The application is about to apply an entry. Returns the callback for its result. */
  BiConsumer<Object, Throwable> applying(LogEntryProto entry, ReplayDetection detection) {
    return callbacks.get(
        () -> {
          CommitBatch batch =
              commits.begin(
                  entry.getTerm(),
                  entry.getIndex(),
                  division.getInfo().getCurrentRole(),
                  Causes.of(entry),
                  replay(entry.getIndex(), detection));
          return (result, failure) -> callbacks.run(() -> commits.ended(batch, failure));
        },
        (result, failure) -> {});
  }

  /** Entries up to this index have been passed to the application. */
  void appliedUpTo(long index) {
    callbacks.run(
        () -> {
          if (division.getRaftLog().getLastCommittedIndex() <= index) {
            commits.caughtUp();
          }
        });
  }

  /**
   * New entries may arrive from now on, so that the log's current end is that of the server's
   * start. Only the first call after the log was opened has an effect.
   */
  void entriesMayArrive() {
    if (lastIndexAtStart.get() == UNKNOWN) {
      callbacks.run(
          () ->
              log()
                  .ifPresent(
                      log -> lastIndexAtStart.compareAndSet(UNKNOWN, log.getNextIndex() - 1)));
    }
  }

  private CommitBatch.Replay replay(long index, ReplayDetection detection) {
    long last = lastIndexAtStart.get();
    // Before new entries can arrive, all applied ones are old.
    boolean isOld = detection == ReplayDetection.ON && (last == UNKNOWN || index <= last);
    return isOld ? CommitBatch.Replay.FROM_OWN_LOG : CommitBatch.Replay.UNKNOWN;
  }

  void flushStarted(long index) {
    callbacks.run(
        () -> {
          if (flushes.start(index, System.nanoTime())) {
            polling.accept(this);
          }
        });
  }

  // --- what Ratis does not report

  /** Returns whether an election or a measured flush is still running. */
  boolean poll() {
    settleElection();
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

  /** Ends overdue spans. */
  void sweep() {
    callbacks.run(commits::sweep);
    callbacks.run(followers::sweep);
    settleElection();
  }

  /** Ends all spans. */
  void closed() {
    flushes.cancel();
    callbacks.run(commits::caughtUp);
    callbacks.run(followers::stopped);
    callbacks.run(elections::abandoned);
  }

  /** Empty until Ratis has opened the log. */
  private Optional<RaftLog> log() {
    try {
      return Optional.of(division.getRaftLog());
    } catch (IllegalStateException e) {
      return Optional.empty();
    }
  }

  /** Whether replication is traced, too, which is needed to tell old entries from new ones. */
  enum ReplayDetection {
    ON,
    OFF
  }
}
