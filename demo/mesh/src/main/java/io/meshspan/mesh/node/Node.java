package io.meshspan.mesh.node;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.autonomic.AutonomicLoop;
import io.meshspan.mesh.consensus.LogObserver;
import io.meshspan.mesh.consensus.PeerTls;
import io.meshspan.mesh.consensus.RaftState;
import io.meshspan.mesh.consensus.ReplicatedSettings;
import io.meshspan.mesh.ebpf.Ebpf;
import io.meshspan.mesh.ebpf.EbpfUnavailableException;
import io.meshspan.mesh.federation.Federation;
import io.meshspan.mesh.forwarding.ForwardingCounts;
import io.meshspan.mesh.forwarding.MessagePolicy;
import io.meshspan.mesh.gossip.Gossip;
import io.meshspan.mesh.identity.NodeIdentity;
import io.meshspan.mesh.identity.SpiffeIds;
import io.meshspan.mesh.link.LinkChangeSpans;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import io.meshspan.mesh.transport.Frame;
import io.meshspan.mesh.transport.LinkEmulation;
import io.meshspan.mesh.transport.RequestResponse;
import io.meshspan.mesh.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: its components and their periodic tasks. */
final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final Duration FIRST_SVID_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PROBE_EVERY = Duration.ofMillis(500);
  private static final Duration PUBLISH_EVERY = Duration.ofSeconds(1);
  // A write has 14 spans with five nodes; more would hide the others.
  private static final Duration WRITE_EVERY = Duration.ofSeconds(5);
  private static final Duration CALL_EVERY = Duration.ofSeconds(3);
  private static final Duration CYCLE_EVERY = Duration.ofSeconds(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
  // A round has about 120 spans with five nodes.
  private static final Duration LEARN_EVERY = Duration.ofSeconds(12);
  private static final Duration REPORT_EBPF_EVERY = Duration.ofSeconds(5);
  private static final Duration RENEW_LINKS_EVERY = Duration.ofSeconds(3);
  // The emulated links are the same in every run.
  private static final long LINKS_SEED = 20;

  private final NodeTracing tracing;
  private final Ebpf ebpf;
  private final NodeContext context;
  private final NodeLearning learning;
  private final PeriodicTasks tasks = new PeriodicTasks(2);
  // A cycle may block on a write or a join, so it has its own thread.
  private final PeriodicTasks autonomicTasks = new PeriodicTasks(1);
  // Ratis's client blocks its caller while too many requests are pending.
  private final PeriodicTasks clientTasks = new PeriodicTasks(1);
  private final RequestResponse requests;
  private final NodeLedger ledger;
  private final ManagedRaft managedRaft;
  private final LedgerTasks ledgerTasks;
  private final FaultCommands faultCommands;
  private final SyncFlood syncFlood;
  private final LinkChangeSpans linkChanges;

  private Node(
      NodeTracing tracing, Ebpf ebpf, NodeContext context, NodeLedger ledger, NodeOptions options) {
    this.tracing = tracing;
    this.ebpf = ebpf;
    this.context = context;
    this.ledger = ledger;
    this.requests = new RequestResponse(context.transport()::send, REQUEST_TIMEOUT);
    this.managedRaft = new ManagedRaft(context.settings());
    this.ledgerTasks = new LedgerTasks(context, ledger, requests, managedRaft::isHeldBack, tracing);
    this.learning = new NodeLearning(context, options.learningDirectory(), tracing);
    this.faultCommands = new FaultCommands(context);
    this.syncFlood = new SyncFlood(options.data());
    this.linkChanges = new LinkChangeSpans(tracing.meshspan(), context.transport()::whyDown);
  }

  /**
   * Starts a node. On return its ports are open and it is joining the mesh.
   *
   * @throws IOException if a port is in use or the data directory cannot be used
   */
  static Node start(NodeOptions options) throws IOException {
    Instant began = Instant.now();
    PortCheck.checkFree(options);
    Ebpf ebpf = startEbpf(options); // before tracing, since no context may be current yet
    NodeFaults faults = new NodeFaults();
    NodeTracing tracing =
        NodeTracing.start(options, () -> faults.delayOf(NodeFault.CLOCK_SKEW).negated());
    ebpf.traceTo(tracing.meshspan());
    Topology topology = options.topology();
    NodeId self = options.self();
    NodeIdentity identity = NodeIdentity.watch(self, options.identity(), tracing.meshspan());
    boolean wasMember = Files.exists(options.raftDirectory());
    // Pekko, Ratis and the EVM take a second or two each to load, so they load in parallel.
    CompletableFuture<Gossip> joining =
        CompletableFuture.supplyAsync(() -> join(options, wasMember, tracing));
    CompletableFuture<NodeLedger> opening =
        CompletableFuture.supplyAsync(() -> NodeLedger.open(options, tracing.meshspan()));
    identity.awaitFirst(FIRST_SVID_TIMEOUT);
    ReplicatedSettings settings =
        ReplicatedSettings.start(
            self,
            topology.nodes(),
            options.raft(),
            options.raftDirectory(),
            new PeerTls(
                identity.keyManager(), identity.trustManager(topology.nodes()), SpiffeIds::nodeOf),
            new LedgerLogApplier(opening),
            observe(ebpf),
            tracing.meshspan(),
            ReplicatedSettings.SNAPSHOT_EVERY);
    Transport transport =
        Transport.listen(
            self,
            topology,
            LinkEmulation.withBusyClosingLink(topology, LINKS_SEED),
            identity.links(topology),
            new InetSocketAddress(options.links().listenOn(), options.links().portOf(self)));
    NodeLedger ledger = opening.join();
    ledger.join(settings, faults);
    MessagePolicy policy =
        (message, bytes) ->
            ebpf.allows(bytes, message.hop(), message.type().equals(Federation.MESSAGE_TYPE));
    NodeContext context =
        NodeContext.create(
            options,
            tracing,
            identity,
            settings,
            transport,
            joining.join(),
            ledger,
            faults,
            policy);
    Node node = new Node(tracing, ebpf, context, ledger, options);
    transport.start(options.links(), node::onFrame);
    node.startTasks(options.workload());
    tracing.meshspan().mesh().startedAt(began).nodeStart(self.toString()).close();
    LOG.info("{} has started", self);
    return node;
  }

  private static Gossip join(NodeOptions options, boolean wasMember, NodeTracing tracing) {
    List<NodeId> nodes = options.topology().nodes();
    return wasMember
        ? Gossip.joinAgain(options.self(), nodes, options.gossip(), tracing.meshspan())
        : Gossip.join(options.self(), nodes, options.gossip(), tracing.meshspan());
  }

  private static Ebpf startEbpf(NodeOptions options) throws IOException {
    try {
      return Ebpf.start(options.ebpf());
    } catch (EbpfUnavailableException e) {
      throw new IOException(
          "--ebpf kernel: " + e.getMessage() + "; --ebpf auto runs the node without it");
    }
  }

  private static LogObserver observe(Ebpf ebpf) {
    return new LogObserver() {
      @Override
      public void beforeSync(long index) {
        ebpf.logSyncStarts(index);
      }

      @Override
      public void applied(long index, TraceContext request) {
        ebpf.logEntryApplied(index, request);
      }
    };
  }

  private void startTasks(WorkloadOptions load) {
    Workload workload = new Workload(context, new SplittableRandom());
    LinkPublisher publisher = new LinkPublisher(context::expectedLinks, context.gossip());
    NodeRegistration writer =
        new NodeRegistration(
            context.self(), context.settings(), tracing, context.forwarder()::counts);
    RegisterClient client =
        new RegisterClient(
            context.self(), context.settings(), context.faults(), tracing.meshspan());
    AutonomicLoop loop =
        new AutonomicLoop(
            context.self().toString(),
            new SelfManagement(context, managedResources()),
            tracing.meshspan());
    tasks.every(PROBE_EVERY, "probing links", this::probeLinks);
    tasks.every(PUBLISH_EVERY, "publishing links", publisher::publishChanges);
    tasks.atFixedRate(load.betweenMessages(), "sending messages", workload::sendOne);
    tasks.every(WRITE_EVERY, "writing settings", writer::writeNext);
    tasks.every(
        RENEW_LINKS_EVERY, "renewing links", faultCommands::renewLinksIfCertificateIsFaulty);
    tasks.every(REPORT_EBPF_EVERY, "reporting eBPF events", this::reportEbpf);
    autonomicTasks.every(CYCLE_EVERY, "the autonomic loop", loop::cycle);
    clientTasks.every(CALL_EVERY, "calling the register", client::callNext);
    ledgerTasks.begin(load.betweenTransactions());
    tasks.every(LEARN_EVERY, "federated learning", learning::beginRoundIfLeader);
  }

  private List<ManagedResource> managedResources() {
    return List.of(
        managedRaft,
        new ManagedModel(context.forecast()),
        new ManagedContractCalls(ledger.member().reports()));
  }

  private void reportEbpf() {
    if (context.faults().isOn(NodeFault.FULL_BUFFER)) {
      syncFlood.run();
    }
    ebpf.report();
  }

  private void probeLinks() {
    context.links().probeAll();
    linkChanges.record(context.links().statuses());
    context.routes().updateCosts(context.costs().current());
  }

  private void onFrame(NodeId neighbour, Frame frame) {
    if (frame instanceof Frame.Message message) {
      context.forwarder().receive(neighbour, message);
    } else if (frame instanceof Frame.Probe probe) {
      context.transport().send(neighbour, new Frame.ProbeReply(probe.number()));
    } else if (frame instanceof Frame.ProbeReply reply) {
      context
          .links()
          .onReply(neighbour, reply)
          .ifPresent(millis -> learning.addMeasurement(neighbour, millis));
    } else if (frame instanceof Frame.Request request) {
      ledger
          .answer(neighbour, request)
          .ifPresent(response -> context.transport().send(neighbour, response));
    } else if (frame instanceof Frame.Response response) {
      requests.onResponse(neighbour, response);
    }
  }

  String links() {
    return context.neighbours().stream().map(NodeId::toString).collect(Collectors.joining(","));
  }

  /** Handles a command from standard input. */
  void handleCommand(String line) {
    faultCommands.handle(line);
  }

  CompletableFuture<Void> joined() {
    return context.gossip().joined();
  }

  NodeFaults faults() {
    return context.faults();
  }

  /** The status line that the parent process parses. */
  String status() {
    RaftState raft = context.settings().state();
    Set<NodeId> reachable = context.gossip().reachable();
    ForwardingCounts messages = context.forwarder().counts();
    long peers = context.others().stream().filter(reachable::contains).count();
    return String.format(
        Locale.ROOT,
        "STATUS role=%s term=%d commit=%d peers=%d sent=%d delivered=%d %s %s ebpf=%s",
        raft.role(),
        raft.term(),
        raft.commitIndex(),
        peers,
        messages.sent(),
        messages.delivered(),
        ledger.status(),
        learning.status(),
        ebpf.status());
  }

  /** Closes all components; tracing last, so that their last spans are exported. */
  @Override
  public void close() {
    tracing.meshspan().mesh().nodeStop(context.self().toString()).close();
    autonomicTasks.close();
    clientTasks.close();
    tasks.close();
    ledgerTasks.close();
    learning.close();
    context.transport().close();
    CompletableFuture<Void> leaving = CompletableFuture.runAsync(context.gossip()::close);
    try {
      context.settings().close();
      ledger.close(); // after the last log entry
    } catch (IOException | RuntimeException e) {
      LOG.warn("closing Raft and the ledger: {}", e.toString());
    }
    leaving.join();
    context.identity().close();
    ebpf.close();
    tracing.close();
    LOG.info("{} has ended", context.self());
  }
}
