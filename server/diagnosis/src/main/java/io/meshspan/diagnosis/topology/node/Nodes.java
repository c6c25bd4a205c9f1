package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.BlindSpots;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Sources;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.replication.ReportSources;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tracks all nodes: finds them by name and updates their states. */
public final class Nodes {
  public static final int MAX_NODES = 10_000;

  /** What any process reports about itself. They say nothing of its work, or of its role. */
  public static final Set<String> RUNTIME_SPANS =
      Set.of(
          SpanNames.RUNTIME_STATUS,
          SpanNames.RUNTIME_MESSAGE,
          SpanNames.RUNTIME_THREAD_STALL,
          SpanNames.RUNTIME_COUNTER,
          SpanNames.RUNTIME_RESOURCES,
          SpanNames.RUNTIME_SHORTAGE,
          SpanNames.RUNTIME_TCP_STALL,
          SpanNames.RUNTIME_BUSY_THREAD,
          SpanNames.RUNTIME_SETTINGS,
          SpanNames.RUNTIME_EXIT);

  static final int MAX_NAME = 200;

  /**
   * After an interruption, rules do not wait for nodes with longer gaps. A large cluster always has
   * one.
   */
  private static final long MAX_GAP_TO_WAIT_FOR = 10 * SECOND;

  /** A replica that has left and has no successor after this time was scaled down. */
  private static final long REPLACEMENT = 90 * SECOND;

  private final BlindSpots blindSpots;
  private final NodeIndex directory;
  private final SendingProcesses senders;
  private final Senders expected;
  private final WatchedNodes watched;
  private final AbsenceDetector absences;
  private final NodeAssigner assigner;
  private List<Restart> restarts = List.of();
  private List<Node> withAnomalies = List.of();
  private long minSilence;
  private int downMembers;
  private int nodesInGracePeriod;

  public Nodes(DiagnosisSettings settings, BlindSpots blindSpots) {
    this.blindSpots = blindSpots;
    this.minSilence = settings.minSilence().toNanos();
    Runnable onDropped = blindSpots.counter(BlindSpot.Reason.TOO_MANY_NODES);
    this.directory = new NodeIndex(() -> minSilence, onDropped);
    NodeIndex ofWatchers = new NodeIndex(() -> minSilence, onDropped);
    this.watched = new WatchedNodes(ofWatchers, directory, new ReportSources());
    this.senders =
        new SendingProcesses(
            settings, directory, blindSpots.counter(BlindSpot.Reason.OTHER_LIMITS));
    this.expected = new Senders(directory, blindSpots.counter(BlindSpot.Reason.TOO_MANY_SERVICES));
    this.absences = new AbsenceDetector(expected);
    this.assigner = new NodeAssigner(senders, watched, blindSpots);
  }

  /**
   * Applies changed settings. Nodes that they leave out are forgotten, or they would seem silent.
   */
  public void apply(DiagnosisSettings settings) {
    minSilence = settings.minSilence().toNanos();
    senders.apply(settings);
    expected.forgetServices(settings::ignoresService);
    all().stream()
        .filter(node -> settings.ignoresService(node.service().name()))
        .toList()
        .forEach(directory::remove);
  }

  public NodeAssigner assigner() {
    return assigner;
  }

  /** Records that a peer has seen this member leave gracefully. */
  public void onLeft(Node node, long now) {
    node.runs().onStop();
    node.lifecycle().onStop(now);
  }

  /** Records that spans were dropped. Silence is then counted from now. */
  public void onSpansSkipped(long now) {
    absences.onSpansSkipped(now);
    expected.onInterruption(now);
  }

  /**
   * Records an interval in which the backend may not have accepted spans, so that exporters retry.
   */
  public void onInterruption(long from, long until) {
    for (Node node : all()) {
      node.activity().onInterruption(from, until);
      node.dueAt(NEVER);
    }
    senders.restartDetector().onInterruption(from, until);
    expected.onInterruption(until);
    nodesInGracePeriod = all().size();
  }

  /**
   * Returns the number of active nodes that have sent nothing since an interruption and are in
   * their grace period.
   */
  public int nodesInGracePeriod() {
    return nodesInGracePeriod;
  }

  /** Updates the states of all nodes. Called before the rules are evaluated. */
  public void update(long now) {
    forgetWatched(node -> watched.sendsItself(node.key(), now));
    restarts = senders.restartDetector().update(now);
    expected.updateIfDue(now);
    if (nodesInGracePeriod > 0) {
      nodesInGracePeriod = (int) all().stream().filter(node -> isInGracePeriod(node, now)).count();
    }
    List<Node> quiet = new ArrayList<>();
    Set<Node> reduced = new HashSet<>();
    for (Node node : all()) {
      if (!node.isDue(now)) {
        continue;
      }
      if (node.sampling().takeDecrease() && !reduced.contains(node)) {
        // Peers usually get the same sampler, but may not send a span for a long time.
        reduced.addAll(node.peersAndSelf());
      }
      node.activity().update(node.state(), node.startedAt(), now);
      if (node.state() != NodeState.RUNNING || hasAnomaly(node) || absences.isOverdue(node, now)) {
        quiet.add(node);
      } else {
        node.dueAt(AbsenceDetector.overdueAt(node));
      }
    }
    reduced.forEach(node -> node.activity().onSamplingReduced(now));
    downMembers = 0;
    for (Node node : quiet) {
      update(node, now);
      downMembers += node.state() == NodeState.DOWN && node.isMember() ? 1 : 0;
      if (node.lifecycle().hasExpired(now)) {
        directory.remove(node);
      }
    }
    withAnomalies = quiet.stream().filter(node -> !node.isRetired() && hasAnomaly(node)).toList();
    assigner.ageOffsets.keySet().removeIf(node -> !node.isUp());
  }

  private void update(Node node, long now) {
    if (!node.failures().isEmpty()) {
      node.failures().dropOld();
    }
    NodeState before = node.state();
    node.lifecycle().update(absences, now);
    if (node.state() == NodeState.LEFT && before != NodeState.LEFT) {
      node.service().onReplicaLeft(now);
      blindSpots.add(BlindSpot.Reason.REPLICAS_LEFT, before.isMissing() ? 0 : 1);
    }
  }

  private static boolean isInGracePeriod(Node node, long now) {
    NodeActivity activity = node.activity();
    return node.isUp()
        && node.state() != NodeState.IDLE
        && activity.isInGracePeriod(now)
        && (activity.hasBaseline()
            ? activity.longestGap() <= MAX_GAP_TO_WAIT_FOR
            : node.isMember());
  }

  private static boolean hasAnomaly(Node node) {
    return node.state().isMissing()
        || node.activity().gap().isPresent()
        || !node.failures().isEmpty();
  }

  /** Returns the nodes that are missing, had a recent gap, or that others have failed to reach. */
  public List<Node> withAnomalies() {
    return withAnomalies;
  }

  /** The number of members that are {@link NodeState#DOWN}. */
  public int downMembers() {
    return downMembers;
  }

  /** The restarts that the last {@link #update} has found. */
  public List<Restart> restarts() {
    return restarts;
  }

  /**
   * Returns the age of spans on arrival, for nodes where it is more than a minute in either
   * direction.
   */
  public Map<Node, Long> ageOffsets() {
    return Collections.unmodifiableMap(assigner.ageOffsets);
  }

  /** Finds the node that a reporter names: by its id, an alias, or a URI that ends with its id. */
  public Optional<Node> find(Node reporter, String name) {
    String id = name.strip();
    if (reporter.isWatched()) {
      return directory.named(reporter.mesh(), id);
    } else if (id.isEmpty() || reporter.isRetired()) {
      return Optional.empty();
    }
    String service = reporter.key().service();
    Node node =
        service.isEmpty() ? null : directory.get(new NodeKey(reporter.mesh(), service, id, true));
    return Optional.ofNullable(node != null ? node : reporter.service().directory().find(id));
  }

  /**
   * Like {@link #find}, but adds a placeholder for an unknown member. In an idle cluster it may
   * have sent no span.
   */
  public Optional<Node> findOrAdd(Node reporter, String name, long now) {
    String id = name.strip();
    return find(reporter, id)
        .or(
            () ->
                id.isEmpty() || id.length() > MAX_NAME
                    ? Optional.empty()
                    // Its last sign of life must precede the report.
                    : Optional.of(directory.addPlaceholder(reporter.mesh(), id, now - SECOND)));
  }

  /** Remembers another name of a node, such as its SPIFFE ID or address. */
  public void alias(String name, Node node) {
    if (!name.isEmpty() && name.length() <= MAX_NAME && !node.isRetired()) {
      directory.dropPlaceholder(node.mesh(), name);
      node.service().directory().alias(name, node);
    }
  }

  /**
   * Marks a member as missing because an earlier run or another backend reported it so.
   *
   * @return empty if the member has come back or has left
   */
  public Optional<Node> restoreMissing(MeshId mesh, String name, long since) {
    Node node =
        directory.named(mesh, name).orElseGet(() -> directory.addPlaceholder(mesh, name, since));
    NodeActivity activity = node.activity();
    if (node.state() == NodeState.LEFT
        || (node.lastSpan().isPresent()
            && !node.state().isMissing()
            && activity.spanTime(activity.lastSeenAt()) > since + SECOND)) {
      return Optional.empty();
    }
    if (!node.state().isMissing()) {
      node.lifecycle().restoreAsMissing();
    }
    return Optional.of(node);
  }

  /** Stops tracking a node, or a silent service, until it sends another span. */
  public void forget(MeshId mesh, String name) {
    directory.named(mesh, name).ifPresent(directory::forget);
    expected.forget(mesh, name);
  }

  /** Who is expected to send spans. */
  public Senders expected() {
    return expected;
  }

  /** The senders that each finding depends on. */
  public Sources sources() {
    return new FindingSources(directory, expected);
  }

  /** Whether a mesh has a node of this name. */
  public Optional<Node> named(MeshId mesh, String name) {
    return directory.named(mesh, name);
  }

  /**
   * Asks a node for the health of a finding. That is unknown while the node is expected but has not
   * sent since the backend's start, and gone once it is forgotten or has expired.
   */
  public Health healthOf(MeshId mesh, String name, Function<Node, Health> check) {
    return directory
        .named(mesh, name)
        .or(() -> watched.index().named(mesh, name))
        .map(check)
        .orElseGet(() -> expected.hasSender(mesh, name) ? Health.UNKNOWN : Health.GONE);
  }

  /** Asks each node of a finding for its health, or the replica that has succeeded that node. */
  public Health healthOf(FindingReport open, Function<Node, Health> check, long now) {
    Function<Node, Health> orSuccessor =
        node -> {
          boolean isScaledDown =
              !node.isMember()
                  && node.state() == NodeState.LEFT
                  && now - node.activity().lastSeenAt() > REPLACEMENT;
          return node.successor(now)
              .map(check)
              .orElseGet(() -> isScaledDown ? Health.GONE : check.apply(node));
        };
    return Health.ofAll(
        open.findingKey().nodes().map(name -> healthOf(open.mesh(), name, orSuccessor)));
  }

  /** Asks both ends of a finding about a link for its health. */
  public Health healthOfLink(FindingReport open, Function<NodePair, Health> check) {
    List<String> ends = open.findingKey().nodes().toList();
    return ends.size() != 2
        ? Health.UNKNOWN
        : healthOf(
            open.mesh(),
            ends.get(0),
            one ->
                healthOf(open.mesh(), ends.get(1), other -> check.apply(NodePair.of(one, other))));
  }

  /** Whether a service's nodes are the members of a cluster. */
  public boolean hasMembers(MeshId mesh, String service) {
    return directory.nodesOf(mesh, service).anyMatch(Node::isMember);
  }

  public boolean contains(MeshId mesh, String name) {
    return directory.named(mesh, name).isPresent();
  }

  /** Returns true if a node has just announced its start, and most nodes are still starting. */
  public boolean isForming(long now) {
    return now - assigner.announcedAt < Lifecycle.STARTUP
        && 2 * all().stream().filter(node -> node.isPastStartup(now)).count()
            < all().stream().filter(Node::isUp).count();
  }

  public boolean hasSeveralMeshes() {
    Stream<MeshId> meshes = Stream.concat(directory.meshes(), watched.index().meshes());
    return meshes.distinct().limit(2).count() > 1;
  }

  /** The nodes that are known only through a watcher. */
  public Stream<Node> watchedOnly() {
    return watched.index().all().stream().filter(node -> !contains(node.mesh(), node.name()));
  }

  public void forgetWatched(Predicate<Node> isGone) {
    watched.index().all().stream().filter(isGone).toList().forEach(watched.index()::remove);
  }

  /** Returns an unordered view, without watched nodes. */
  public Collection<Node> all() {
    return directory.all();
  }
}
