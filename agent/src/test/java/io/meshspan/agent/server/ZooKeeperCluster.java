package io.meshspan.agent.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Application;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLog;
import org.apache.zookeeper.txn.CreateTxn;

/** An ensemble of three. Its leader waits five seconds for followers, and they ten for it. */
final class ZooKeeperCluster extends Cluster {
  private static final String SETTINGS =
      """
      tickTime=500
      initLimit=10
      syncLimit=20
      maxSessionTimeout=120000
      preAllocSize=1024
      admin.enableServer=false
      clientPortAddress=127.0.0.1
      """;
  private static final Pattern ZXID = Pattern.compile("Zxid: 0x(\\p{XDigit}+)");

  /** The zxids of the load's writes, as the client was told them. */
  final Set<Long> written = ConcurrentHashMap.newKeySet();

  private final String version;
  private final List<ZooKeeper> clients = new CopyOnWriteArrayList<>();

  ZooKeeperCluster(String version, Path directory) {
    super("zookeeper", directory);
    this.version = version;
  }

  @Override
  Map<String, Object> group() {
    return Map.of("raft.group.id", "ensemble", "raft.protocol", "zab");
  }

  @Override
  Application prepare(int id) throws IOException {
    if (!Files.exists(configOf(id))) {
      configure(id, VOTERS.stream().map(each -> member(each, "quorum")).toList());
    }
    Files.writeString(dataOf(id).resolve("myid"), Integer.toString(id));
    return jvm("org.apache.zookeeper.server.quorum.QuorumPeerMain", ServerJars.zooKeeper(version))
        .jvmOptions("-XX:+BytecodeVerificationRemote");
  }

  /** Gives a node its own members and settings. Without members, it is standalone. */
  void configure(int id, List<String> settings) throws IOException {
    List<String> lines = new ArrayList<>(settings);
    lines.add("dataDir=" + dataOf(id).toString().replace('\\', '/'));
    lines.add("clientPort=" + port("client", id));
    lines.add(SETTINGS);
    Files.write(configOf(id), lines);
  }

  /** The line for a member, with a port of the given purpose as its quorum port. */
  String member(int id, String quorumPort) {
    return "server." + id + "=" + address(quorumPort, id) + ":" + port("election", id);
  }

  @Override
  void checkServing(int id) throws IOException {
    assertThat(stateOf(id)).contains("Mode: ");
  }

  @Override
  Leadership leadership() throws IOException {
    for (int id : running()) {
      String state = stateOf(id);
      Matcher zxid = ZXID.matcher(state);
      if (state.contains("Mode: leader") && zxid.find()) {
        return new Leadership(id, Long.parseLong(zxid.group(1), 16) >>> Integer.SIZE);
      }
    }
    throw new IOException("no server leads");
  }

  private String stateOf(int id) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port("client", id))) {
      socket.setSoTimeout(5000);
      socket.getOutputStream().write("srvr".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** A client of the running nodes, whose session the ensemble has created. */
  ZooKeeperAdmin connect(int sessionTimeoutMillis) throws IOException {
    return connect(running(), sessionTimeoutMillis);
  }

  /** A client waits for each of its nodes for an equal part of the timeout. */
  ZooKeeperAdmin connect(List<Integer> ids, int sessionTimeoutMillis) throws IOException {
    String servers = ids.stream().map(id -> address("client", id)).collect(Collectors.joining(","));
    ZooKeeperAdmin client = new ZooKeeperAdmin(servers, sessionTimeoutMillis, event -> {});
    clients.add(client);
    eventually(() -> assertThat(client.getState().isConnected()).isTrue());
    return client;
  }

  @Override
  Runnable writer() throws IOException {
    ZooKeeper client = connect(120_000);
    return () ->
        client.setData(
            "/",
            new byte[100],
            -1,
            (code, path, context, stat) -> {
              if (stat != null) {
                written.add(stat.getMzxid());
              }
            },
            null);
  }

  /** Of servers with equal logs, ZooKeeper elects the one with the highest id. */
  @Override
  void write(String name, int leaderId, List<String> values) throws Exception {
    assertThat(awaitLeader().id()).isEqualTo(leaderId);
    ZooKeeper client = connect(120_000);
    client.create("/" + name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    for (String value : values) {
      client.create(
          "/" + name + "/entry-",
          value.getBytes(UTF_8),
          ZooDefs.Ids.OPEN_ACL_UNSAFE,
          CreateMode.PERSISTENT_SEQUENTIAL);
    }
    client.close();
  }

  @Override
  List<String> stored(int id, String name) throws IOException {
    List<String> entries = new ArrayList<>();
    try (FileTxnLog log = new FileTxnLog(dataOf(id).resolve("version-2").toFile());
        TxnLog.TxnIterator each = log.read(0)) {
      for (boolean hasEntry = each.getHeader() != null; hasEntry; hasEntry = each.next()) {
        if (each.getTxn() instanceof CreateTxn create
            && create.getPath().startsWith("/" + name + "/")) {
          create.setPath(create.getPath().substring(name.length() + 1));
          entries.add(each.getHeader().getType() + " " + create);
        }
      }
    }
    return entries;
  }

  @Override
  void closeClients() throws InterruptedException {
    for (ZooKeeper client : clients) {
      client.close();
    }
  }
}
