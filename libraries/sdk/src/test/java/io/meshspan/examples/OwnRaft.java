package io.meshspan.examples;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.ElectionOutcome;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.api.raft.RaftSpans;
import io.meshspan.api.raft.ReplicationOutcome;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** The program of {@code docs/applications/guide/raft.md}. */
public final class OwnRaft implements AutoCloseable {
  private static final long TERM = 1;

  private final String id;
  private final MeshspanSdk sdk;
  private final RaftSpans raft;
  private long diskMillis = 2;

  OwnRaft(String id) {
    this.id = id;
    // Three servers share this JVM. With one server in each, leave out asGlobal(false).
    sdk = MeshspanSdk.builder().serviceName("my-raft").nodeId(id).asGlobal(false).start();
    raft = sdk.meshspan().raft();
  }

  /** On a candidate: from its vote requests to the result. */
  void campaign() {
    try (var election = raft.root().leaderElection(TERM, id)) {
      election.votesReceived(3).outcome(ElectionOutcome.WON);
    }
  }

  /** On the leader: from a client's request to the reply. */
  void write(long index, List<OwnRaft> followers) throws InterruptedException {
    try (var write = raft.write()) {
      write.logIndex(index);
      for (OwnRaft follower : followers) {
        try (var call = raft.logReplication(follower.id)) {
          follower.appendEntries(call.trace().toBytes()); // send these bytes in your RPC
          call.term(TERM).entriesCount(1).outcome(ReplicationOutcome.MATCHED);
        }
      }
      commit(index, RaftRole.LEADER);
    }
  }

  /** On a follower: from the request until the entries are on disk. */
  void appendEntries(byte[] trace) throws InterruptedException {
    var fromLeader = raft.continuing(TraceContext.fromBytes(trace)).as(SpanKind.SERVER);
    try (var append = fromLeader.logReplication(id)) {
      Thread.sleep(diskMillis); // write and flush the log
      append.term(TERM).entriesCount(1).outcome(ReplicationOutcome.MATCHED);
    }
  }

  /** On each server: while it applies committed entries. */
  void commit(long index, RaftRole role) {
    try (var commit = raft.commitEntries(1, index)) {
      commit.term(TERM).role(role);
    }
  }

  @Override
  public void close() {
    sdk.close();
  }

  public static void main(String[] arguments) throws InterruptedException {
    try (OwnRaft leader = new OwnRaft("node-1");
        OwnRaft second = new OwnRaft("node-2");
        OwnRaft third = new OwnRaft("node-3")) {
      leader.campaign();
      for (long index = 1; index <= 220; index++) {
        if (index == 190) { // after about 20 s
          System.out.println("The disk of node-3 is slow now.");
          third.diskMillis = 200;
        }
        leader.write(index, List.of(second, third));
        second.commit(index, RaftRole.FOLLOWER);
        third.commit(index, RaftRole.FOLLOWER);
        Thread.sleep(100);
      }
    }
  }
}
