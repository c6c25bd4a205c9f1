package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.ProtoUtils;

/**
 * Traces one Ratis server: its status, elections in which it is a candidate, replication, and
 * committed entries. It changes neither the log nor the requests between servers, so servers with
 * and without it can be mixed.
 *
 * <pre>{@code
 * RatisTracing tracing = RatisTracing.of(meshspan, "node-1");
 * tracing.configure(properties, parameters);                       // elections, replication
 * RaftServer.newBuilder().setProperties(properties).setParameters(parameters)
 *     .setStateMachine(tracing.traced(stateMachine)) …             // commits, status
 * TracedWrites.of(meshspan, client).send(message);                 // in the client
 * }</pre>
 *
 * <p>Create one instance per server, before the server is built. Thread-safe. Stops with the
 * server.
 */
public final class RatisTracing {
  private final String nodeId;
  private final RatisErrorGuard guard = new RatisErrorGuard();
  private final DivisionRegistry divisions;
  private final AtomicBoolean awaitsTransport = new AtomicBoolean();
  private volatile boolean hasTransport;

  private RatisTracing(Meshspan meshspan, String nodeId) {
    this.nodeId = nodeId;
    this.divisions = new DivisionRegistry(meshspan, guard, "meshspan-ratis-" + nodeId);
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
   * Enables tracing of elections and replication. Call it after the RPC type is set: it replaces
   * gRPC or Netty by a type that observes the same transport. Another transport, or a Ratis other
   * than 3.1 to 3.3, is logged and left unchanged.
   *
   * @param properties the server's properties
   * @param parameters the server's parameters, which pass the tracing to Ratis
   */
  public void configure(RaftProperties properties, Parameters parameters) {
    String type = properties.get(RaftConfigKeys.Rpc.TYPE_KEY, RaftConfigKeys.Rpc.TYPE_DEFAULT);
    Optional<RpcType> traced =
        Stream.<RpcType>of(new TracedGrpc(), new TracedNetty())
            .filter(each -> observes(each, type))
            .findFirst();
    Optional<String> problem =
        traced.isEmpty()
            ? Optional.of("its transport is " + type + ", and Meshspan supports gRPC and Netty")
            : RatisVersion.problem(RaftServer.class.getClassLoader());
    if (problem.isPresent()) {
      RatisErrorGuard.logger()
          .log(Level.WARNING, "Ratis's elections and replication are not traced: " + problem.get());
      return;
    }
    TracedFactory.put(parameters, this);
    RaftConfigKeys.Rpc.setType(properties, traced.get());
    awaitsTransport.set(true);
  }

  private static boolean observes(RpcType traced, String type) {
    SupportedRpcType plain =
        traced instanceof TracedGrpc ? SupportedRpcType.GRPC : SupportedRpcType.NETTY;
    return type.equals(traced.name()) || type.equalsIgnoreCase(plain.name());
  }

  /**
   * Wraps a state machine to record its commits and the server's status. It receives messages and
   * entries without the envelopes of {@link TracedMessage}. Pass the result to Ratis, and keep a
   * reference to your own: Ratis's {@code Division.getStateMachine()} returns the wrapper.
   */
  public StateMachine traced(StateMachine stateMachine) {
    return traced(stateMachine, index -> null);
  }

  /**
   * Also records hashes of the state, by which the backend finds replicas that have diverged.
   *
   * @param stateHash gets an entry's index right after {@link StateMachine#applyTransaction} has
   *     returned a completed future, on that thread. Returns the hash of the state with this entry
   *     and no later one, or null to skip the index. All servers must skip the same indexes.
   *     Ratis's own entries take indexes too, by default every second one.
   */
  public StateMachine traced(StateMachine stateMachine, LongFunction<String> stateHash) {
    return new TracedStateMachine(stateMachine, stateHash, this);
  }

  /** Wraps a registry, for a server with several groups. */
  public StateMachine.Registry traced(StateMachine.Registry registry) {
    return groupId -> traced(registry.apply(groupId));
  }

  /**
   * Returns the trace context that {@link TracedMessage#wrap} stored in a transaction's entry;
   * absent if the message was not wrapped. A state machine can link its own spans to it, as {@code
   * raft.commit} does.
   *
   * @param transaction the argument of {@link StateMachine#applyTransaction}
   */
  public static TraceContext requestOf(TransactionContext transaction) {
    return transaction instanceof TransactionView view ? view.cause() : TraceContext.none();
  }

  void transportCreated() {
    hasTransport = true;
    awaitsTransport.set(false);
  }

  DivisionTracing.ReplayDetection replayDetection() {
    return hasTransport ? DivisionTracing.ReplayDetection.ON : DivisionTracing.ReplayDetection.OFF;
  }

  /** Called when a state machine starts. Returns null if its division cannot be traced. */
  DivisionTracing stateMachineStarts(RaftServer server, RaftGroupId groupId) {
    if (awaitsTransport.getAndSet(false)) {
      RatisErrorGuard.logger()
          .log(
              Level.WARNING,
              "Ratis's elections and replication are not traced: build the server with the properties"
                  + " and the parameters that were passed to RatisTracing.configure, and set the RPC"
                  + " type before that call.");
    }
    return guard.get(
        () -> divisions.open(server.getDivision(groupId), nodeId).reportingStatus(), null);
  }

  void stateMachineClosed(DivisionTracing tracing) {
    guard.run(() -> divisions.close(tracing.division()));
  }

  /** Returns null if the division cannot be traced. */
  DivisionTracing division(RaftServer.Division division) {
    return guard.get(() -> divisions.open(division, nodeId), null);
  }

  /** The division that sends or receives a request; null if the server has none. */
  DivisionTracing division(RaftServer server, RaftRpcRequestProto request) {
    return guard.get(
        () -> {
          RaftGroupId groupId = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
          DivisionTracing existing =
              divisions.find(RaftGroupMemberId.valueOf(server.getId(), groupId));
          try {
            return existing != null
                ? existing
                : divisions.open(server.getDivision(groupId), nodeId);
          } catch (IOException e) { // Ratis rejects the request
            return null;
          }
        },
        null);
  }
}
