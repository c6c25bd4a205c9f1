package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.ProtoUtils;

/**
 * Called by the instrumented classes of Ratis's server. A method that starts something returns a
 * callback, which the advice passes to {@link #ended}; null if nothing is traced.
 */
public final class RatisServerHooks {
  private static final RatisErrorGuard GUARD = new RatisErrorGuard();
  private static final DivisionRegistry DIVISIONS =
      new DivisionRegistry(Meshspan.global(), GUARD, "meshspan-ratis");

  private RatisServerHooks() {}

  /** Traces a division from now on, unless the application does that with the library. */
  public static void starting(RaftServer.Division division) {
    GUARD.run(
        () -> {
          if (!isOfLibrary(division.getStateMachine())
              && !isOfLibrary(division.getRaftServer().getFactory())) {
            DIVISIONS.open(division, division.getId().toString()).reportingStatus();
          }
        });
  }

  private static boolean isOfLibrary(Object component) {
    return component.getClass().getName().contains(".meshspan.instrumentation.ratis.");
  }

  public static void closed(RaftServer.Division division) {
    GUARD.run(() -> DIVISIONS.close(division));
  }

  /**
   * Reports the outcome of a call.
   *
   * @param result a value, or the future of one
   */
  public static void ended(
      BiConsumer<Object, Throwable> callback, Object result, Throwable thrown) {
    if (callback != null) {
      CallResults.report(result, thrown, callback);
    }
  }

  public static BiConsumer<Object, Throwable> requestingVote(RequestVoteRequestProto request) {
    RaftRpcRequestProto rpc = request.getServerRequest();
    DivisionTracing tracing = find(RaftPeerId.valueOf(rpc.getRequestorId()), rpc);
    return tracing == null ? null : tracing.requestingVote(request);
  }

  public static void becameLeader(RaftServer.Division division) {
    DivisionTracing tracing = find(division);
    if (tracing != null) {
      tracing.becameLeader();
    }
  }

  public static void leaderChanged(RaftServer.Division division) {
    DivisionTracing tracing = find(division);
    if (tracing != null) {
      tracing.leaderChanged();
    }
  }

  public static void sending(RaftServer.Division leader, AppendEntriesRequestProto request) {
    DivisionTracing tracing = request.getEntriesCount() == 0 ? null : find(leader);
    if (tracing != null) {
      tracing.sending(request);
    }
  }

  public static void responseReceived(RaftServer.Division leader, AppendEntriesReplyProto reply) {
    DivisionTracing tracing = find(leader);
    if (tracing != null) {
      tracing.responseReceived(reply);
    }
  }

  public static void deposed(RaftServer.Division leader, FollowerInfo follower) {
    DivisionTracing tracing = find(leader);
    if (tracing != null) {
      tracing.deposedBy(follower.getId());
    }
  }

  public static BiConsumer<Object, Throwable> receiving(
      RaftServer server, AppendEntriesRequestProto request) {
    DivisionTracing tracing =
        request.getEntriesCount() == 0 ? null : find(server.getId(), request.getServerRequest());
    return tracing == null ? null : tracing.receiving(request);
  }

  /** Must be followed by {@link #applied}. */
  public static BiConsumer<Object, Throwable> applying(
      RaftServer.Division division, LogEntryProto entry) {
    DivisionTracing tracing = entry.hasStateMachineLogEntry() ? find(division) : null;
    return tracing == null ? null : tracing.applying(entry, DivisionTracing.ReplayDetection.ON);
  }

  public static void applied(RaftServer.Division division, LogEntryProto entry) {
    DivisionTracing tracing = find(division);
    if (tracing != null) {
      tracing.appliedUpTo(entry.getIndex());
    }
  }

  /** The division is null in Ratis's offline tools. */
  public static void flushing(RaftServer.Division division, long index) {
    DivisionTracing tracing = division == null ? null : find(division);
    if (tracing != null) {
      tracing.flushStarted(index);
    }
  }

  /**
   * A request reaches a server. A write is recorded here if no client has done so: if the
   * application submits it in this process within a span, or if it has an envelope.
   */
  public static BiConsumer<Object, Throwable> submitting(
      Object receiver, RaftClientRequest request) {
    if (!(receiver instanceof RaftServer server) || !request.is(TypeCase.WRITE)) {
      return null;
    }
    TraceContext cause = Envelope.causeOfRatisMessage(request.getMessage());
    if (!cause.isPresent()) {
      cause = TraceContext.current();
    } else if (DIVISIONS.find(RaftGroupMemberId.valueOf(server.getId(), request.getRaftGroupId()))
        == null) {
      return null; // the library stores the envelope
    }
    if (!cause.isPresent()) {
      return null;
    }
    PendingWrite write =
        new PendingWrite(Meshspan.global(), GUARD, cause, request.getRaftGroupId());
    write.identify(request.getClientId(), request.getCallId());
    return write::sent;
  }

  private static DivisionTracing find(RaftServer.Division division) {
    return DIVISIONS.find(division.getMemberId());
  }

  private static DivisionTracing find(RaftPeerId server, RaftRpcRequestProto request) {
    return DIVISIONS.find(
        RaftGroupMemberId.valueOf(server, ProtoUtils.toRaftGroupId(request.getRaftGroupId())));
  }
}
