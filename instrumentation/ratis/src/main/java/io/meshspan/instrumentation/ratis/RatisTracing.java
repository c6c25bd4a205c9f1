package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.raft.LogReplicationSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.ProtoUtils;

/**
 * Traces one Ratis server: elections in which it is a candidate, replication, and committed
 * entries.
 *
 * <pre>{@code
 * RatisTracing tracing = RatisTracing.of(meshspan, "node-1");
 * tracing.configure(properties, parameters);                       // elections, replication
 * RaftServer.newBuilder().setProperties(properties).setParameters(parameters)
 *     .setStateMachine(tracing.traced(stateMachine)) …             // commits
 * client.io().send(TracedMessage.wrap(message));                   // in the client
 * }</pre>
 *
 * <p>Create one instance per server, before the server is built. Thread-safe. Stops with the
 * server.
 */
public final class RatisTracing {
  private final Meshspan meshspan;
  private final String nodeId;
  private final SafeCallbacks callbacks = new SafeCallbacks();
  private final ServerMonitor monitor = new ServerMonitor(this::sweep, this::poll);
  private final Map<RaftGroupId, DivisionTracing> divisions = new ConcurrentHashMap<>();
  private final Set<Replication> replications = ConcurrentHashMap.newKeySet();
  private final AtomicReference<RaftServer> server = new AtomicReference<>();

  private RatisTracing(Meshspan meshspan, String nodeId) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
  }

  /**
   * Creates an instance.
   *
   * @param nodeId the server's mesh node ({@code mesh.node.id})
   */
  public static RatisTracing of(Meshspan meshspan, String nodeId) {
    return new RatisTracing(meshspan, nodeId);
  }

  /**
   * Enables tracing of elections and replication. Sets Ratis's RPC type to a traced gRPC and adds a
   * customizer of the gRPC services; an existing one is kept.
   *
   * @param properties the server's properties
   * @param parameters the server's parameters, which pass the tracing to Ratis
   */
  public void configure(RaftProperties properties, Parameters parameters) {
    GrpcServices.Customizer existing = GrpcConfigKeys.Server.servicesCustomizer(parameters);
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            (existing == null ? builder : existing.customize(builder, types))
                .intercept(new FollowerInterceptor(this)));
    TracedGrpc.put(parameters, this);
    RaftConfigKeys.Rpc.setType(properties, new TracedGrpc());
  }

  /**
   * Wraps a state machine, which then receives messages and entries without the envelopes of {@link
   * TracedMessage}. Pass the result to Ratis, and keep a reference to your own: Ratis's {@code
   * Division.getStateMachine()} returns the wrapper.
   */
  public StateMachine traced(StateMachine stateMachine) {
    return new TracedStateMachine(stateMachine, this);
  }

  /** Wraps a registry, for a server with several groups. */
  public StateMachine.Registry traced(StateMachine.Registry registry) {
    return groupId -> traced(registry.apply(groupId));
  }

  /**
   * The client's span around {@link TracedMessage#wrap} that wrote a transaction's entry; absent if
   * the client was not traced. A state machine can link its own spans to it, like {@code
   * raft.commit}.
   *
   * @param transaction the argument of {@link StateMachine#applyTransaction}
   */
  public static TraceContext requestOf(TransactionContext transaction) {
    return transaction instanceof TransactionView view ? view.cause() : TraceContext.none();
  }

  // --- life cycle
  // --------------------------------------------------------------------------------------

  void serverStarting(RaftServer starting) {
    divisions.clear(); // from an earlier server, if this instance is reused
    server.set(starting);
    monitor.start(nodeId);
  }

  void serverStopped() {
    divisions.values().forEach(DivisionTracing::closed);
    replications.forEach(Replication::stopped);
    monitor.stop();
  }

  DivisionTracing division(RaftServer owner, RaftGroupId groupId) {
    return divisions.computeIfAbsent(
        groupId,
        id ->
            new DivisionTracing(
                meshspan,
                nodeId,
                callbacks,
                owner,
                id,
                server.get() == null
                    ? DivisionTracing.ReplicationTracing.OFF
                    : DivisionTracing.ReplicationTracing.ON));
  }

  DivisionTracing division(RaftServer.Division division) {
    return division(division.getRaftServer(), division.getMemberId().getGroupId());
  }

  /** For a state machine that is not initialized yet. */
  DivisionTracing noDivision() {
    return new DivisionTracing(
        meshspan, nodeId, callbacks, null, null, DivisionTracing.ReplicationTracing.OFF);
  }

  private Optional<DivisionTracing> division(RaftRpcRequestProto request) {
    RaftServer running = server.get();
    return running == null
        ? Optional.empty()
        : Optional.of(division(running, ProtoUtils.toRaftGroupId(request.getRaftGroupId())));
  }

  // --- elections ---------------------------------------------------------------------------------

  void voteRequested(RequestVoteRequestProto request) {
    callbacks.run(
        () ->
            division(request.getServerRequest())
                .map(DivisionTracing::elections)
                .ifPresent(
                    elections -> {
                      if (request.getPreVote()) {
                        elections.preVoteRequested();
                      } else {
                        elections.voteRequested(
                            request.getServerRequest().getRequestorId().toStringUtf8(),
                            request.getCandidateTerm());
                        monitor.startPolling();
                      }
                    }));
  }

  void voteReceived(RequestVoteRequestProto request, RequestVoteReplyProto reply) {
    if (request.getPreVote()) {
      return;
    }
    callbacks.run(
        () ->
            division(request.getServerRequest())
                .map(DivisionTracing::elections)
                .ifPresent(
                    elections ->
                        elections.voteReceived(
                            request.getServerRequest().getReplyId().toStringUtf8(),
                            reply.getServerReply().getSuccess()
                                ? ElectionRecorder.Vote.GRANTED
                                : ElectionRecorder.Vote.DENIED,
                            request.getCandidateTerm(),
                            reply.getTerm())));
  }

  // --- replication -------------------------------------------------------------------------------

  Replication replication(RaftServer.Division division, FollowerInfo follower) {
    long timeout =
        RaftServerConfigKeys.Rpc.requestTimeout(division.getRaftServer().getProperties())
            .toLong(TimeUnit.MILLISECONDS);
    Replication replication =
        new Replication(
            meshspan,
            callbacks,
            nodeId,
            follower.getId().toString(),
            Duration.ofMillis(timeout),
            replications::remove);
    replications.add(replication);
    return replication;
  }

  Optional<LogReplicationSpan> entriesReceived(AppendEntriesRequestProto request) {
    AtomicReference<LogReplicationSpan> span = new AtomicReference<>();
    callbacks.run(
        () -> {
          division(request.getServerRequest()).ifPresent(DivisionTracing::entriesMayArrive);
          span.set(startReceiving(request));
        });
    return Optional.ofNullable(span.get());
  }

  private LogReplicationSpan startReceiving(AppendEntriesRequestProto request) {
    int count = request.getEntriesCount();
    // A link instead of a parent, since the span of a killed leader is never exported.
    return meshspan
        .raft()
        .root()
        .as(SpanKind.SERVER)
        .detached()
        .linkedTo(AppendEntriesContext.leaderOf(request))
        .linkedTo(
            AppendEntriesContext.causesOf(request.getEntriesList(), CommitBatch.MAX_LINKS - 1))
        .logReplication(request.getServerRequest().getReplyId().toStringUtf8())
        .nodeId(nodeId)
        .entriesCount(count)
        .term(request.getLeaderTerm())
        .logIndex(request.getEntries(count - 1).getIndex());
  }

  void entriesAnswered(LogReplicationSpan span, AppendEntriesReplyProto reply) {
    callbacks.run(() -> span.outcome(Replication.outcomeOf(reply)).close());
  }

  // --- periodic tasks
  // ----------------------------------------------------------------------------------

  private void sweep() {
    divisions.values().forEach(DivisionTracing::sweep);
    replications.forEach(Replication::sweep);
  }

  void flushStarted(DivisionTracing division, long index) {
    if (server.get() != null && division.flushStarted(index)) {
      monitor.startPolling();
    }
  }

  private ServerMonitor.Next poll() {
    boolean open = false;
    for (DivisionTracing division : divisions.values()) {
      division.settleElection();
      open |= division.pollFlush();
      open |= division.elections().isOpen();
    }
    return open ? ServerMonitor.Next.AGAIN : ServerMonitor.Next.DONE;
  }
}
