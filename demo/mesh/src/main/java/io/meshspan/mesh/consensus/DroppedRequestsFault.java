package io.meshspan.mesh.consensus;

import io.meshspan.mesh.topology.NodeId;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Fault injection: drops requests of other nodes according to {@link RaftFault}, as if the network
 * had lost them. The caller is known from its certificate; without TLS nothing is dropped.
 */
record DroppedRequestsFault(PeerTls security, Supplier<RaftFault> fault)
    implements ServerInterceptor {
  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Optional<NodeId> caller = callerOf(call);
    if (caller.isEmpty()) {
      return next.startCall(call, headers);
    }
    boolean isOneRequest = call.getMethodDescriptor().getType().clientSendsOneMessage();
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean isDropped;

      @Override
      public void onMessage(Q message) {
        if (shouldDrop(caller.get(), message)) {
          isDropped = true;
          call.request(1); // otherwise gRPC delivers no further message
        } else {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!(isOneRequest && isDropped)) { // gRPC would answer that the request has no message
          super.onHalfClose();
        }
      }
    };
  }

  private boolean shouldDrop(NodeId caller, Object message) {
    RaftFault now = fault.get();
    if (now.ignoredPeers().contains(caller)) {
      return true;
    }
    return message instanceof RequestVoteRequestProto vote
        ? !vote.getPreVote() && now.ignoredCandidates().contains(caller)
        : message instanceof AppendEntriesRequestProto && !now.ignoredCandidates().isEmpty();
  }

  private Optional<NodeId> callerOf(ServerCall<?, ?> call) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null) {
      return Optional.empty();
    }
    try {
      Certificate leaf = session.getPeerCertificates()[0];
      return leaf instanceof X509Certificate shown
          ? security.nodeOf().apply(shown)
          : Optional.empty();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }
}
