package io.meshspan.mesh.consensus;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.identity.IssuedIdentities;
import io.meshspan.mesh.identity.NodeIdentity;
import io.meshspan.mesh.identity.SpiffeIds;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three real Ratis servers over real gRPC and mTLS, with certificates that live two seconds. */
@Tag("cluster")
class ReplicatedSettingsTest {
  @RegisterExtension
  static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

  private static final Duration LIFETIME = Duration.ofSeconds(2);
  private static final int SNAPSHOT_EVERY = 20;
  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

  private final Map<NodeId, Integer> ports = new HashMap<>();
  private final Map<NodeId, ReplicatedSettings> running = new TreeMap<>();
  private final List<String> read = new CopyOnWriteArrayList<>();
  private final Map<NodeId, Log> logs = new TreeMap<>();
  @TempDir Path data;
  private IssuedIdentities identities;

  @BeforeEach
  void start() throws IOException {
    identities = new IssuedIdentities(data.resolve("identity"), NODES.size(), LIFETIME);
    for (NodeId node : NODES) {
      ports.put(node, FreePorts.one());
    }
    for (NodeId node : NODES) {
      start(node);
    }
  }

  private void start(NodeId node) throws IOException {
    Meshspan meshspan = Meshspan.of(TELEMETRY.getOpenTelemetry());
    Path directory = data.resolve(node.toString());
    running.put(
        node,
        ReplicatedSettings.start(
            node,
            NODES,
            NodeAddresses.onLoopback(ports::get),
            directory,
            securityOf(identities.of(node, meshspan)),
            (index, entry) -> read.add(node + " " + entry),
            logs.computeIfAbsent(node, each -> new Log()),
            meshspan,
            SNAPSHOT_EVERY));
  }

  /** What a server does with its log. */
  private static final class Log implements LogObserver {
    private final List<Long> flushedBefore = new CopyOnWriteArrayList<>();
    private final Map<TraceContext, Long> indexes = new ConcurrentHashMap<>();
    private volatile long flushed = -1;

    @Override
    public void beforeSync(long index) {
      flushed = index;
    }

    @Override
    public void applied(long index, TraceContext request) {
      flushedBefore.add(flushed);
      if (request.isPresent()) {
        indexes.put(request, index);
      }
    }
  }

  private static PeerTls securityOf(NodeIdentity identity) {
    return new PeerTls(identity.keyManager(), identity.trustManager(NODES), SpiffeIds::nodeOf);
  }

  @AfterEach
  void stop() throws IOException {
    for (ReplicatedSettings settings : running.values()) {
      settings.close();
    }
    identities.close();
  }

  @Test
  void aWriteReachesAllNodesAndSurvivesARestart() throws Exception {
    for (NodeId node : NODES) {
      running.get(node).write("seen." + node, "yes").get(30, SECONDS);
    }
    Map<String, String> all =
        Map.of("seen.node-1", "yes", "seen.node-2", "yes", "seen.node-3", "yes");
    for (NodeId node : NODES) {
      await().atMost(30, SECONDS).until(() -> running.get(node).all().equals(all));
    }
    assertThat(running.values())
        .as("one of them leads")
        .filteredOn(settings -> settings.state().isLeader())
        .hasSize(1);

    NodeId away = NODES.get(2);
    running.get(away).close();
    running.get(NODES.get(0)).write("route.loss_weight", "2").get(30, SECONDS);
    start(away);
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () ->
                assertThat(running.get(away).all())
                    .containsAllEntriesOf(all)
                    .containsEntry("route.loss_weight", "2"));
    assertThat(running.get(away).state().leader()).isPresent();
  }

  @Test
  void aNodeThatIsTooFarBehindInstallsASnapshotOfTheLeader() throws Exception {
    Map<String, String> all = new TreeMap<>();
    for (int i = 0; i < 4 * SNAPSHOT_EVERY; i++) {
      if (i % SNAPSHOT_EVERY == 0) {
        await().atMost(60, SECONDS).ignoreExceptions().until(this::handOver);
      }
      all.put("setting " + i, "value " + i);
      running.get(NODES.get(0)).write("setting " + i, "value " + i).get(30, SECONDS);
    }
    await().atMost(30, SECONDS).until(() -> NODES.stream().noneMatch(this::hasFirstEntry));

    NodeId first = leader();
    NodeId away = othersThan(first).iterator().next();
    running.get(away).close();
    // Leadership goes to the peer that is furthest, which must not seem to be the emptied one.
    all.put("last", "value");
    running.get(first).write("last", "value").get(30, SECONDS);
    try (Stream<Path> files = Files.walk(data.resolve(away.toString()))) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    }
    start(away);
    // A leader that remembers how far a node was does not believe that it lost everything.
    await().atMost(60, SECONDS).ignoreExceptions().until(this::handOver);
    await()
        .atMost(60, SECONDS)
        .untilAsserted(() -> assertThat(running.get(away).all()).isEqualTo(all));
    running.get(away).close();
    start(away);
    assertThat(running.get(away).all()).as("without reading the log").hasSizeGreaterThan(20);
  }

  /** A new term begins a new file of the log: only whole files are deleted. */
  private boolean handOver() throws IOException {
    running.get(leader()).transferLeadership();
    return true;
  }

  private boolean hasFirstEntry(NodeId node) {
    try (Stream<Path> files = Files.walk(data.resolve(node.toString()))) {
      return files.anyMatch(
          file -> file.getFileName().toString().matches("log_(0-|inprogress_0).*"));
    } catch (IOException | UncheckedIOException e) {
      return true; // Ratis deletes files meanwhile
    }
  }

  @Test
  void otherEntriesReachTheReaderOfEveryNodeOnce() throws Exception {
    Bytes entry = Bytes.of("a=1".getBytes(StandardCharsets.UTF_8));
    running.get(NODES.get(1)).append(entry).get(30, SECONDS);
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () ->
                assertThat(read)
                    .containsExactlyInAnyOrder(
                        "node-1 0x613d31", "node-2 0x613d31", "node-3 0x613d31"));
    assertThat(running.get(NODES.get(1)).all()).isEmpty();
  }

  @Test
  void commitsOnAllNodesLinkToTheWrite() throws Exception {
    Tracer tracer = TELEMETRY.getOpenTelemetry().getTracer("test");
    Span write = tracer.spanBuilder("settings.write").startSpan();
    Context.root()
        .with(write)
        .wrapSupplier(() -> running.get(NODES.get(0)).write("a", "1"))
        .get()
        .get(30, SECONDS);
    write.end();
    await().atMost(30, SECONDS).until(() -> commitsOf(write).size() == NODES.size());
  }

  @Test
  void theObserverSeesSyncsAndThenTheTraceOfEachEntry() throws Exception {
    Span write = TELEMETRY.getOpenTelemetry().getTracer("test").spanBuilder("write").startSpan();
    Context.root()
        .with(write)
        .wrapSupplier(() -> running.get(NODES.get(1)).write("a", "1"))
        .get()
        .get(30, SECONDS);
    write.end();
    TraceContext request = TraceContext.of(write);
    for (NodeId node : NODES) {
      Log log = logs.get(node);
      await().atMost(30, SECONDS).until(() -> log.indexes.containsKey(request));
      assertThat(log.indexes.get(request)).isEqualTo(logs.get(NODES.get(0)).indexes.get(request));
      assertThat(log.flushed).isGreaterThanOrEqualTo(0);
    }
    // a majority had it on disk before it was applied anywhere; the last one may have had it later
    long index = logs.get(NODES.get(0)).indexes.get(request);
    assertThat(logs.values())
        .filteredOn(log -> log.flushedBefore.stream().anyMatch(flushed -> flushed >= index))
        .hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void aPartitionedLeaderStepsDownAndCatchesUpAfterwards() throws Exception {
    NodeId alone = leader();
    for (NodeId node : NODES) {
      Set<NodeId> beyond = node.equals(alone) ? othersThan(alone) : Set.of(alone);
      running.get(node).injectFault(new RaftFault(beyond, Set.of(), Duration.ZERO));
    }
    NodeId near = othersThan(alone).iterator().next();
    await().atMost(60, SECONDS).until(() -> running.get(alone).state().leader().isEmpty());
    CompletableFuture<Long> inVain = running.get(alone).write("b", "2");
    running.get(near).write("a", "1").get(60, SECONDS);
    assertThat(running.get(alone).all()).as("on the other side").isEmpty();
    assertThat(inVain).as("its writes reach nobody either").isNotDone();

    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    await()
        .atMost(60, SECONDS)
        .untilAsserted(() -> assertThat(running.get(alone).all()).containsEntry("a", "1"));
  }

  @Test
  void aPartitionedLeaderReplacesItsUnreplicatedFirstEntry() throws Exception {
    NodeId unheard = NODES.get(0);
    for (NodeId node : othersThan(unheard)) {
      Set<NodeId> rivals =
          othersThan(node).stream().filter(other -> !other.equals(unheard)).collect(toSet());
      running.get(node).injectFault(new RaftFault(Set.of(), rivals, Duration.ZERO));
    }
    running.get(unheard).injectFault(new RaftFault(othersThan(unheard), Set.of(), Duration.ZERO));
    await().atMost(60, SECONDS).until(() -> running.get(unheard).state().isLeader());

    for (NodeId node : othersThan(unheard)) {
      running.get(node).injectFault(new RaftFault(Set.of(unheard), Set.of(), Duration.ZERO));
    }
    running.get(NODES.get(1)).write("a", "1").get(60, SECONDS);
    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    await()
        .atMost(60, SECONDS)
        .untilAsserted(() -> assertThat(running.get(unheard).all()).containsEntry("a", "1"));
  }

  @Test
  @Tag("soak")
  void writesWorkAgainAfterALongTimeWithoutALeader() throws Exception {
    NodeId one = NODES.get(0);
    running.get(one).write("before", "1").get(60, TimeUnit.SECONDS);
    running.forEach(
        (node, settings) ->
            settings.injectFault(new RaftFault(Set.of(), othersThan(node), Duration.ZERO)));
    assertThat(running.get(one).write("meanwhile", "2")).failsWithin(Duration.ofMinutes(2));
    running.values().forEach(settings -> settings.injectFault(RaftFault.NONE));
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> running.get(one).write("after", "3").get(30, TimeUnit.SECONDS) > 0);
  }

  private NodeId leader() {
    return await()
        .atMost(60, SECONDS)
        .until(
            () -> NODES.stream().filter(node -> running.get(node).state().isLeader()).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static Set<NodeId> othersThan(NodeId one) {
    return NODES.stream().filter(node -> !node.equals(one)).collect(toSet());
  }

  @Test
  void clearTextIsRejected() throws Exception {
    byte[] http2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    byte[] emptySettings = {0, 0, 0, 4, 0, 0, 0, 0, 0};
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(NODES.get(0)))) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(http2);
      socket.getOutputStream().write(emptySettings);
      assertThat(socket.getInputStream().readNBytes(9)).as("settings in return").isEmpty();
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  private static List<SpanData> commitsOf(Span write) {
    return TELEMETRY.getSpans().stream()
        .filter(span -> span.getName().equals("raft.commit"))
        .filter(
            span ->
                span.getLinks().stream()
                    .anyMatch(
                        link ->
                            link.getSpanContext()
                                .getSpanId()
                                .equals(write.getSpanContext().getSpanId())))
        .toList();
  }
}
