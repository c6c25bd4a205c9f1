package io.meshspan.mesh.consensus;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Limits a follower's commit index to the last entry that the request proves to match the leader's
 * log, as section 5.3 of the Raft paper requires.
 *
 * <p>Ratis 3.3 is off by one if a request has no previous entry, like heartbeats while entries are
 * in flight: the follower then commits its entry 0, whatever it is. A node that had led briefly and
 * replicated nothing kept its own first entry that way, and rejected the log of the group for good.
 */
final class CommitBound implements ServerInterceptor {
  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      public void onMessage(Q message) {
        super.onMessage(bounded(message));
      }
    };
  }

  @SuppressWarnings("unchecked") // a message built from Q has the type Q
  private static <Q> Q bounded(Q message) {
    if (message instanceof AppendEntriesRequestProto request && !request.hasPreviousLog()) {
      long lastMatching = request.getEntriesCount() - 1L;
      if (request.getLeaderCommit() > lastMatching) {
        return (Q) request.toBuilder().setLeaderCommit(lastMatching).build();
      }
    }
    return message;
  }
}
