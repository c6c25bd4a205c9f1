package io.meshspan.examples.notes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/** A Ratis server, and what its application can observe of it. */
final class NoteServer {
  private final NoteBook notes = new NoteBook();
  private final RaftProperties properties = new RaftProperties();
  private final RaftGroupId groupId;
  private final String configured;
  private final RaftServer server;

  NoteServer(RaftGroup group, String id, SupportedRpcType transport, Path storage, Tracing tracing)
      throws IOException {
    groupId = group.getGroupId();
    RaftPeer self = group.getPeer(RaftPeerId.valueOf(id));
    configure(transport, NetUtils.createSocketAddr(self.getAddress()).getPort(), storage);
    configured = settings();
    Parameters parameters = new Parameters();
    server =
        RaftServer.newBuilder()
            .setServerId(self.getId())
            .setGroup(group)
            .setStateMachine(tracing.prepare(id, properties, parameters, notes))
            .setProperties(properties)
            .setParameters(parameters)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
  }

  private void configure(SupportedRpcType transport, int port, Path storage) {
    RaftConfigKeys.Rpc.setType(properties, transport);
    String prefix = transport == SupportedRpcType.NETTY ? "raft.netty" : "raft.grpc";
    properties.set(prefix + ".server.host", "127.0.0.1");
    properties.setInt(prefix + ".server.port", port);
    RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(700));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(1_400));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(200));
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,10, 200ms,100000");
  }

  /** Returns what the server uses, as {@code name=value} pairs. */
  String start() throws IOException {
    server.start();
    RaftServerRpc rpc = server.getServerRpc();
    return "transport=%s port=%d sameSettings=%s sameStateMachine=%s rpcOfRatis=%s"
        .formatted(
            rpc.getRpcType(),
            rpc.getInetSocketAddress().getPort(),
            settings().equals(configured),
            notes.equals(division().getStateMachine()),
            rpc.getClass().getName().startsWith("org.apache.ratis."));
  }

  String stop() throws IOException {
    server.close();
    return "stopped";
  }

  boolean leads() throws IOException {
    return division().getInfo().isLeaderReady();
  }

  /** Writes without a client, as Apache IoTDB and Ozone do. */
  RaftClientReply submit(Message message) throws IOException {
    return server
        .submitClientRequestAsync(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(server.getId())
                .setGroupId(groupId)
                .setCallId(1)
                .setType(RaftClientRequest.writeRequestType())
                .setMessage(message)
                .build())
        .join();
  }

  /** The notes that the state machine was given. */
  String applied() {
    return String.join(",", notes.applied);
  }

  /** The notes in the log. */
  String stored() throws IOException {
    RaftLog log = division().getRaftLog();
    List<String> stored = new ArrayList<>();
    for (long index = log.getStartIndex(); index < log.getNextIndex(); index++) {
      LogEntryProto entry = log.get(index);
      if (entry.hasStateMachineLogEntry()) {
        stored.add(textOf(entry));
      }
    }
    return String.join(",", stored);
  }

  private RaftServer.Division division() throws IOException {
    return server.getDivision(groupId);
  }

  private String settings() {
    return properties.size() + " " + properties.get(RaftConfigKeys.Rpc.TYPE_KEY);
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  private static String textOf(LogEntryProto entry) {
    ByteString data = entry.getStateMachineLogEntry().getLogData();
    return data.toStringUtf8().matches("[a-z]*")
        ? data.toStringUtf8()
        : "0x" + HexFormat.of().formatHex(data.toByteArray());
  }

  private static final class NoteBook extends BaseStateMachine {
    private final List<String> applied = new CopyOnWriteArrayList<>();

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      LogEntryProto entry = transaction.getLogEntry();
      String note = textOf(entry);
      applied.add(note);
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return note.equals("refused")
          ? CompletableFuture.failedFuture(new IllegalArgumentException("no such note"))
          : CompletableFuture.completedFuture(Message.valueOf("noted:" + note));
    }
  }
}
