package io.meshspan.mesh.consensus;

import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.ratis.RatisTracing;
import io.meshspan.instrumentation.ratis.TracedMessage;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.RaftRetryFailureException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * The replicated settings on one node: its Raft server, and a client for writes.
 *
 * <pre>{@code
 * try (ReplicatedSettings settings = ReplicatedSettings.start(self, nodes, addresses, ...)) {
 *   settings.write("route.loss_weight", "2");
 *   settings.all().get("route.loss_weight");
 * }
 * }</pre>
 *
 * <p>Thread-safe. Only {@link #readRegister} is linearizable. Other reads return this node's
 * replica, which may be behind the leader's.
 */
public final class ReplicatedSettings implements AutoCloseable {
  /** Long enough for five JVMs that start at once on two cores. */
  private static final TimeDuration ELECTION_MIN = TimeDuration.valueOf(600, TimeUnit.MILLISECONDS);

  private static final TimeDuration ELECTION_MAX =
      TimeDuration.valueOf(1200, TimeUnit.MILLISECONDS);
  private static final TimeDuration REQUEST_WITHIN = TimeDuration.valueOf(2, TimeUnit.SECONDS);
  private static final TimeDuration RETRY_AFTER = TimeDuration.valueOf(200, TimeUnit.MILLISECONDS);

  /** Entries in closed segments are read from disk if a follower still needs them. */
  private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("4MB");

  private static final int SEGMENTS_IN_MEMORY = 2;

  /**
   * Entries between two snapshots, and entries that the log keeps before a snapshot for slow
   * followers. Less than an hour of the demo.
   */
  public static final int SNAPSHOT_EVERY = 10_000;

  private static final Duration TRANSFER_WITHIN = Duration.ofSeconds(3);
  private static final int RETRIES = 50;

  private static final RaftGroupId GROUP_ID =
      RaftGroupId.valueOf(
          UUID.nameUUIDFromBytes("meshspan settings".getBytes(StandardCharsets.UTF_8)));

  private final RaftGroup group;
  private final SettingsStateMachine stateMachine;
  private final RaftServer server;
  private final PeerTls security;
  private final AtomicReference<RaftClient> latestClient;
  private final AtomicReference<RaftFault> fault;

  private ReplicatedSettings(
      RaftGroup group,
      SettingsStateMachine stateMachine,
      RaftServer server,
      PeerTls security,
      AtomicReference<RaftFault> fault) {
    this.group = group;
    this.stateMachine = stateMachine;
    this.server = server;
    this.security = security;
    this.latestClient = new AtomicReference<>(newClient(group, security));
    this.fault = fault;
  }

  /**
   * Starts this node's server and client. The group may not have a leader yet.
   *
   * @param directory for the log; existing state is recovered
   * @param reader gets the entries that are not settings
   * @param snapshotEvery entries between two snapshots, usually {@link #SNAPSHOT_EVERY}
   * @throws IOException if the port is in use or the directory cannot be used
   */
  public static ReplicatedSettings start(
      NodeId self,
      List<NodeId> nodes,
      NodeAddresses addresses,
      Path directory,
      PeerTls security,
      EntryReader reader,
      LogObserver observer,
      Meshspan meshspan,
      int snapshotEvery)
      throws IOException {
    List<RaftPeer> peers =
        nodes.stream()
            .map(
                node ->
                    RaftPeer.newBuilder()
                        .setId(node.toString())
                        .setAddress(addresses.addressOf(node))
                        .build())
            .toList();
    RaftGroup group = RaftGroup.valueOf(GROUP_ID, peers);
    AtomicReference<RaftFault> fault = new AtomicReference<>(RaftFault.NONE);
    SettingsStateMachine stateMachine = new SettingsStateMachine(reader, observer, fault::get);
    RaftProperties properties =
        serverProperties(addresses.listenOn(), addresses.portOf(self), directory);
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, snapshotEvery);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, snapshotEvery);
    RaftServerConfigKeys.Log.setPurgeGap(properties, snapshotEvery);
    Parameters parameters = RaftTls.parameters(security);
    RatisTracing tracing = RatisTracing.of(meshspan, self.toString());
    tracing.configure(properties, parameters);
    GrpcServices.Customizer customizer = GrpcConfigKeys.Server.servicesCustomizer(parameters);
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            (customizer == null ? builder : customizer.customize(builder, types))
                .intercept(new CommitBound())
                .intercept(new DroppedRequestsFault(security, fault::get)));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(self.toString()))
            .setGroup(group)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(tracing.traced(stateMachine, stateMachine::hashAt))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    return new ReplicatedSettings(group, stateMachine, server, security, fault);
  }

  private static RaftProperties serverProperties(String host, int port, Path directory) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(new File(directory.toString())));
    GrpcConfigKeys.Server.setHost(properties, host);
    GrpcConfigKeys.Server.setPort(properties, port);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ELECTION_MIN);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ELECTION_MAX);
    // Retry a follower that is away every half second. By default a leader could take ten seconds
    // to notice that it is back.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 500ms,1000000");
    // Otherwise Ratis adds an entry with the commit index after each write. A follower that
    // restarts gets the index from the leader.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // By default Ratis keeps up to 200 MB of the log in memory, nearly all that a node's JVM has.
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, SEGMENTS_IN_MEMORY);
    // By default a server shuts down for good after its JVM was suspended for a minute, like on a
    // laptop that slept.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(365, TimeUnit.DAYS));
    // A client retries for up to two minutes. By default a server forgets a write after one, and
    // would apply it again.
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, TimeDuration.valueOf(3, TimeUnit.MINUTES));
    return properties;
  }

  private static RaftClient newClient(RaftGroup group, PeerTls security) {
    RaftProperties properties = new RaftProperties();
    RaftClientConfigKeys.Rpc.setRequestTimeout(properties, REQUEST_WITHIN);
    return RaftClient.newBuilder()
        .setProperties(properties)
        .setParameters(RaftTls.parameters(security))
        .setRaftGroup(group)
        .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(RETRIES, RETRY_AFTER))
        .build();
  }

  /**
   * Writes a setting through the leader; retries for about ten seconds if there is none. The log
   * entry carries the current trace, so that its commits on all nodes link to it.
   *
   * @return the index of the log entry; fails if no leader was found
   */
  public CompletableFuture<Long> write(String key, String value) {
    return send(new SettingWrite(key, value).encode()).thenApply(RaftClientReply::getLogIndex);
  }

  /** Appends an entry for {@link EntryReader}. Otherwise like {@link #write}. */
  public CompletableFuture<Long> append(Bytes content) {
    return send(SettingsStateMachine.forReader(content)).thenApply(RaftClientReply::getLogIndex);
  }

  /** Writes the register like {@link #write}. A write that fails may still take effect. */
  public CompletableFuture<RegisterState> writeRegister(String value) {
    return callRegister(new SettingWrite(RegisterState.KEY, value).encode());
  }

  /**
   * Reads the register through the log, which is linearizable. By default, Ratis answers a query
   * from the state of a leader that may have been deposed.
   */
  public CompletableFuture<RegisterState> readRegister() {
    return callRegister(SettingsStateMachine.READ_REGISTER.toArray());
  }

  /** The register in this node's replica. */
  public RegisterState localRegister() {
    return RegisterState.decode(stateMachine.register(), server.getId().toString());
  }

  private CompletableFuture<RegisterState> callRegister(byte[] entry) {
    return send(entry)
        .thenApply(
            reply ->
                RegisterState.decode(
                    reply.getMessage().getContent().toStringUtf8(),
                    reply.getServerId().toString()));
  }

  private CompletableFuture<RaftClientReply> send(byte[] entry) {
    RaftClient client = latestClient.get();
    return client
        .async()
        .send(TracedMessage.wrap(Message.valueOf(ByteString.copyFrom(entry))))
        .whenComplete((reply, failure) -> replaceIfBroken(client, failure))
        .thenApply(
            reply -> {
              if (!reply.isSuccess()) {
                throw new IllegalStateException("write failed: " + reply.getException());
              }
              return reply;
            });
  }

  /** Ratis's client cannot be used again after it has given up looking for a leader. */
  private void replaceIfBroken(RaftClient client, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    boolean isBroken =
        cause instanceof RaftRetryFailureException || cause instanceof AlreadyClosedException;
    if (isBroken && latestClient.get() == client) {
      RaftClient next = newClient(group, security);
      RaftClient obsolete = latestClient.compareAndSet(client, next) ? client : next;
      var unused = CompletableFuture.runAsync(() -> IOUtils.cleanup(null, obsolete));
    }
  }

  /** All settings in this node's replica. */
  public Map<String, String> all() {
    return stateMachine.settings();
  }

  public RaftState state() {
    try {
      RaftServer.Division division = server.getDivision(group.getGroupId());
      DivisionInfo info = division.getInfo();
      return new RaftState(
          info.getCurrentRole().name(),
          info.getCurrentTerm(),
          division.getRaftLog().getLastCommittedIndex(),
          commits(division).values().stream().mapToLong(index -> index).max().orElse(-1),
          info.getLastAppliedIndex(),
          Optional.ofNullable(info.getLeaderId()).map(id -> NodeId.parse(id.toString())));
    } catch (IOException e) {
      return RaftState.NOT_STARTED;
    }
  }

  /** The commit index of each peer, as reported with every append. */
  private static Map<RaftPeerId, Long> commits(RaftServer.Division division) {
    Map<RaftPeerId, Long> commits = new HashMap<>();
    division
        .getCommitInfos()
        .forEach(
            info ->
                commits.put(RaftPeerId.valueOf(info.getServer().getId()), info.getCommitIndex()));
    return commits;
  }

  /**
   * Transfers leadership from this node to the peer with the highest commit index, and waits for
   * it.
   *
   * @throws IOException if that fails or takes longer than three seconds
   */
  public void transferLeadership() throws IOException {
    RaftServer.Division division = server.getDivision(group.getGroupId());
    RaftPeerId next =
        commits(division).entrySet().stream()
            .filter(peer -> !peer.getKey().equals(server.getId()))
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElseThrow(() -> new IOException("no other peer is known"));
    RaftClientReply reply =
        latestClient.get().admin().transferLeadership(next, TRANSFER_WITHIN.toMillis());
    if (!reply.isSuccess()) {
      throw new IOException("transfer to " + next + " failed: " + reply.getException());
    }
  }

  /** Injects a fault; {@link RaftFault#NONE} ends it. */
  public void injectFault(RaftFault newFault) {
    fault.set(newFault);
  }

  @Override
  public void close() throws IOException {
    latestClient.get().close();
    server.close();
  }
}
