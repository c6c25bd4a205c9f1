package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import io.meshspan.store.node.Workload;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** A cluster member or a service replica. It outlives its processes. */
public final class Node {
  /** A new process is slow until its code is compiled and its caches are filled. */
  public static final long WARM_UP = Times.MINUTE;

  /** The most peers that a node is compared with, however large the mesh is. */
  private static final int MAX_PEERS = 32;

  private final int number;
  private final NodeKey key;
  private final MeshId mesh;
  private final ProcessIdentity firstProcess; // null for a member that only others have named
  private final ServiceNodes service;
  private final NodeActivity activity;
  private final Lifecycle lifecycle;
  private final RequestShare share;
  private final Sampling sampling = new Sampling();
  private final ProcessRuns runs = new ProcessRuns();
  private final ContactFailures failures = new ContactFailures(this);
  private String name;

  /** This member and its peers; empty for a replica. */
  private Set<Node> cluster = Set.of();

  private boolean isServer;
  private boolean reportsStatus;

  private boolean isMember;
  private boolean hasTypedSpans;
  private boolean isRetired;
  private boolean isReplacedPlaceholder;
  private boolean sharesSpanIds;
  private boolean measuresPauses;
  private boolean hasOnlyMessagingSpans = true;
  private long dueAt = NEVER;
  private Span lastSpan; // null before the first
  private ProcessIdentity lastProcess;
  private ProcessRun lastRun;

  Node(
      int number,
      NodeKey key,
      String name,
      ProcessIdentity firstProcess,
      ServiceNodes service,
      LongSupplier minSilence,
      long now) {
    this.number = number;
    this.key = key;
    this.mesh = service.mesh();
    this.name = name;
    this.firstProcess = firstProcess;
    this.lastProcess = firstProcess;
    this.service = service;
    this.activity = new NodeActivity(minSilence, now);
    this.lifecycle = new Lifecycle(this, now);
    this.share = new RequestShare(service, now);
  }

  void add(Span span, boolean isCurrent, long now) {
    dueAt = NEVER;
    activity.add(span, isCurrent, lifecycle.isStillMissing(), now);
    if (!isCurrent) {
      return;
    }
    lastSpan = span;
    sampling.add(span.traceState(), now);
    SpanKind kind = span.kind();
    hasOnlyMessagingSpans &= kind == SpanKind.PRODUCER || kind == SpanKind.CONSUMER;
    if (kind == SpanKind.SERVER || kind == SpanKind.CONSUMER || span.parent().isEmpty()) {
      share.addRequest(now);
    }
    isServer |= kind == SpanKind.SERVER;
    if (kind == SpanKind.CLIENT) {
      service.unanswered().add(span, this, now);
    }
  }

  /** Records a status that promises the next one within a period. */
  void addHeartbeat(Span span, long period, long now) {
    dueAt = NEVER;
    lastSpan = span;
    hasOnlyMessagingSpans = false;
    activity.add(span, true, lifecycle.isStillMissing(), now);
    activity.onPeriod(period);
  }

  /** Whether its process has reported a failed exit, and its last spans have had time to arrive. */
  public boolean hasFailed(long now) {
    return runs.hasFailed(now) && now - activity.lastSeenAt() > 2 * SECOND;
  }

  /** Hashes by number, so that map order, and therefore a replay, is deterministic. */
  @Override
  public int hashCode() {
    return number * 0x9E3779B9;
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  /** Returns the node's number. Nodes are numbered in the order in which they appear. */
  public int number() {
    return number;
  }

  /** Whether one of its server spans had the id of its client span, and did not say so. */
  public boolean sharesSpanIds() {
    return sharesSpanIds;
  }

  public void onSharedSpanId() {
    sharesSpanIds = true;
  }

  /** Whether it has reported a pause, or has the agent, which would. */
  public boolean measuresPauses() {
    return measuresPauses;
  }

  public void onPausesMeasured() {
    measuresPauses = true;
  }

  public NodeKey key() {
    return key;
  }

  /** Unique in its mesh. */
  public String name() {
    return name;
  }

  void rename(String newName) {
    name = newName;
  }

  /**
   * Equal for nodes that may be one cluster. Named members may each have a service of their own.
   */
  public List<Object> clusterKey() {
    return List.of(mesh, isNamed() ? "" : service.name());
  }

  public MeshId mesh() {
    return mesh;
  }

  /** Returns the key of a finding about this node. */
  public FindingKey findingKey(String kind) {
    return FindingKey.of(mesh(), kind, subject());
  }

  public Subject subject() {
    return new Subject.OfNode(name, isMember());
  }

  /** Returns true if a restart changes the resource attributes, and so is detectable. */
  public boolean showsRestarts() {
    return firstProcess != null && firstProcess.showsRestarts();
  }

  /** The process that sent its latest span; null for a member that only others have named. */
  public ProcessIdentity process() {
    return lastProcess;
  }

  /** The run that sent its latest span of any kind; null unless the node itself sends spans. */
  public ProcessRun run() {
    return lastRun;
  }

  void onSpanOf(ProcessRun run) {
    lastRun = run;
  }

  void sentBy(ProcessIdentity process) {
    lastProcess = process;
  }

  /** Whether a watcher reports it. Each report then holds until the next, however late that is. */
  public boolean isWatched() {
    return firstProcess != null && firstProcess.isWatcher();
  }

  /** The service of its first process. */
  public ServiceNodes service() {
    return service;
  }

  Optional<ProcessIdentity> firstProcess() {
    return Optional.ofNullable(firstProcess);
  }

  private Workload workload() {
    return firstProcess == null ? Workload.UNKNOWN : firstProcess.workload();
  }

  boolean isPod() {
    return workload() != Workload.UNKNOWN;
  }

  boolean isNamed() {
    return key.isNamed();
  }

  /** Returns true for a cluster member, on which its peers depend, and false for a replica. */
  public boolean isMember() {
    return isMember;
  }

  /** Returns true if it has sent typed spans, or another node's typed spans name it. */
  public boolean hasTypedSpans() {
    return hasTypedSpans;
  }

  void becomeMember(boolean isTyped) {
    hasTypedSpans |= isTyped;
    if (!isMember()) {
      isMember = true;
      cluster = new LinkedHashSet<>(List.of(this));
      service.directory().members().add(this);
      service.nodes().stream()
          .filter(each -> each.isMember() && !each.equals(this) && firstProcess != null)
          .findFirst()
          .ifPresent(this::addPeer);
    }
  }

  /** Makes two members of one mesh peers, and merges their clusters. */
  @SuppressWarnings("ReferenceEquality")
  public void addPeer(Node other) {
    if (cluster != other.cluster && isMember() && other.isMember() && mesh().equals(other.mesh())) {
      Set<Node> larger = cluster.size() >= other.cluster.size() ? cluster : other.cluster;
      for (Node each : larger == cluster ? other.cluster : cluster) {
        larger.add(each);
        each.cluster = larger;
      }
    }
  }

  /**
   * Returns this node and its peers. A replica's peers are the replicas of its service. A member's
   * are those of its cluster, or all members of the mesh if its cluster is unknown.
   */
  public Set<Node> peersAndSelf() {
    if (!isMember()) {
      return service.nodes();
    }
    return cluster.size() > 1 ? cluster : service.directory().members();
  }

  public List<Node> sampleOfPeers() {
    return peersAndSelf().stream().filter(each -> !each.equals(this)).limit(MAX_PEERS).toList();
  }

  /** Returns true for a replica that only sends or consumes messages, and that nobody calls. */
  public boolean isMessagingClient() {
    return !isMember() && lastSpan != null && hasOnlyMessagingSpans;
  }

  public boolean hasPeers() {
    return peersAndSelf().size() > 1;
  }

  /**
   * Returns true for a replica that may end without a fault, such as a job or a pod that is scaled
   * down.
   */
  boolean mayLeave(long now) {
    return !isMember() && (isJob() || (stopsUnannounced() && (isPod() || service.scales(now))));
  }

  /** Whether it is a replica whose graceful shutdown would look like a crash. */
  boolean stopsUnannounced() {
    return !isMember() && !activity.hasPeriod() && !(runs.announcesStop() && sampling.keepsAll());
  }

  boolean isJob() {
    return workload() == Workload.JOB;
  }

  public ContactFailures failures() {
    return failures;
  }

  public NodeState state() {
    return lifecycle.state();
  }

  /** Returns true unless the node is missing, has left or is no longer tracked. */
  public boolean isUp() {
    return !isRetired && !state().isMissing() && state() != NodeState.LEFT;
  }

  /** Returns true if the node is up and past its start-up phase. */
  public boolean isPastStartup(long now) {
    return isUp() && now - startedAt() > Lifecycle.STARTUP;
  }

  /** Whether its spans are arriving as usual. */
  public boolean isSending(long now) {
    return isUp() && (isWatched() || now - activity.lastSeenAt() <= activity.silenceLimit(true));
  }

  public long startedAt() {
    return lifecycle.startedAt();
  }

  /** Returns the end of its start-up phase or of its last unusual gap, whichever is later. */
  public long steadySince() {
    return Math.max(activity.resumedAt(), startedAt() + Lifecycle.STARTUP);
  }

  /** Returns when it last started, was missing, or resumed after an unusual gap. */
  public long steadyAt() {
    return Math.max(activity.resumedAt(), Math.max(startedAt(), missingAt()));
  }

  /** When it was last missing. */
  public long missingAt() {
    return lifecycle.missingAt();
  }

  /** Whether it has left, and a new node of its service has taken its place. */
  public boolean isReplaced() {
    return state() == NodeState.LEFT && lifecycle.isReplaced();
  }

  /** For a replica that has stopped sending, the newest one that started around then or later. */
  Optional<Node> successor(long now) {
    long from =
        Math.max(activity.firstSeenAt() + Lifecycle.STARTUP, activity.lastSeenAt() - MINUTE);
    return isMember || isSending(now)
        ? Optional.empty()
        : service.nodes().stream()
            .filter(each -> each.isUp() && each.activity.firstSeenAt() > from)
            .max(Comparator.comparingInt(Node::number));
  }

  /** Returns true if the node is no longer tracked. */
  public boolean isRetired() {
    return isRetired;
  }

  /** Returns true if it was a placeholder, whose node has now sent a span. */
  public boolean isReplacedPlaceholder() {
    return isReplacedPlaceholder;
  }

  void onReplaced() {
    isReplacedPlaceholder = true;
  }

  void retire() {
    isRetired = true;
    failures.clear();
    lastSpan = null;
    if (isMember()) {
      cluster.remove(this);
      cluster = Set.of();
      isMember = false;
    }
  }

  /** Returns false for a member that only others have named. */
  boolean hasSent() {
    return lastSpan != null;
  }

  /** Whether it reports a protocol's state, as servers do and their clients do not. */
  public boolean reportsStatus() {
    return reportsStatus;
  }

  void onStatus() {
    reportsStatus = true;
  }

  /** Whether it sends spans at a known rate even when it has no work. */
  boolean hasHeartbeats() {
    return activity.sendsHeartbeats() || (reportsStatus && activity.hasBaseline());
  }

  public boolean isServer() {
    return isServer;
  }

  public Optional<SpanRef> lastSpan() {
    return Optional.ofNullable(lastSpan).map(span -> SpanRef.of(span, name));
  }

  public NodeActivity activity() {
    return activity;
  }

  public Sampling sampling() {
    return sampling;
  }

  /**
   * Returns true if its state may change now. Most nodes need no update between two of their
   * batches.
   */
  boolean isDue(long now) {
    return now >= dueAt;
  }

  /** Skips updates until this time, unless a span or a failure arrives. */
  void dueAt(long time) {
    dueAt = time;
  }

  Lifecycle lifecycle() {
    return lifecycle;
  }

  RequestShare share() {
    return share;
  }

  ProcessRuns runs() {
    return runs;
  }
}
