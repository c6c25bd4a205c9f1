package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.coverage.BlindSpot.Reason;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.state.StoredJson;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SharedDocuments.Document;
import io.meshspan.store.node.MeshId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** This backend's copy of the leader's findings. Its coverage says if the copy is stale. */
final class LeaderView implements FindingSource {
  private final JsonDocuments documents;
  private final SharedNodes nodes;
  private final BooleanSupplier isLeader;
  private final LongSupplier clock;
  private final List<Consumer<List<Finding>>> listeners = new CopyOnWriteArrayList<>();
  private volatile PublishedFindings published = PublishedFindings.NONE;
  private volatile VitalsSnapshot vitals = VitalsSnapshot.NONE;
  private volatile Status status;

  // Used by the thread that updates.
  private long readVersion;
  private long vitalsVersion;

  /**
   * @param coverage from the leader's last heartbeat
   * @param leaderSeenAt the time of that heartbeat
   * @param listedAt when the store last responded
   */
  private record Status(Coverage coverage, long leaderSeenAt, long listedAt, boolean hasLeader) {}

  LeaderView(
      JsonDocuments documents, SharedNodes nodes, BooleanSupplier isLeader, LongSupplier clock) {
    this.documents = documents;
    this.nodes = nodes;
    this.isLeader = isLeader;
    this.clock = clock;
    this.status = new Status(Coverage.NONE, clock.getAsLong(), clock.getAsLong(), false);
  }

  /**
   * Reads the leader's status, and what it shares if it is another backend. Called by one thread.
   */
  void update(SharedDocuments.Listing listing, BackendMembers members) {
    Document listed = listing.byKey().get(LeaderTerm.FINDINGS);
    if (listed != null && listed.version() > readVersion && !isLeader()) {
      documents.read(listed, StoredJson.parser(PublishedFindings.class)).ifPresent(this::set);
      readVersion = listed.version();
    }
    Document shared = listing.byKey().get(LeaderTerm.VITALS);
    if (shared != null && shared.version() > vitalsVersion && !isLeader()) {
      documents.read(shared, StoredJson.parser(VitalsSnapshot.class)).ifPresent(this::setVitals);
      vitalsVersion = shared.version();
    }
    Status old = status;
    status =
        members
            .leader()
            .flatMap(
                leader ->
                    leader
                        .heartbeat()
                        .coverage()
                        .map(each -> new Status(each, leader.lastSeenAt(), members.now(), true)))
            .orElse(new Status(old.coverage(), old.leaderSeenAt(), members.now(), false));
  }

  synchronized void set(PublishedFindings next) {
    Set<Finding> known = new HashSet<>(published.findings());
    known.addAll(published.withdrawn());
    published = next;
    List<Finding> changed =
        Stream.concat(next.withdrawn().stream(), next.findings().stream())
            .filter(each -> !known.contains(each))
            .toList();
    if (!changed.isEmpty()) {
      listeners.forEach(listener -> listener.accept(changed));
    }
  }

  @Override
  public List<Finding> findings() {
    return published.findings();
  }

  @Override
  public List<Finding> findingsAndWithdrawn() {
    return published.findingsAndWithdrawn();
  }

  void setVitals(VitalsSnapshot next) {
    vitals = next;
  }

  @Override
  public VitalsSnapshot vitals() {
    return vitals;
  }

  @Override
  public Coverage coverage() {
    Status last = status;
    long now = clock.getAsLong();
    if (now - last.listedAt() > BackendMembers.STALE) {
      return last.coverage().with(Reason.STORE_UNREACHABLE, (now - last.listedAt()) / SECOND);
    }
    return last.hasLeader() && last.listedAt() - last.leaderSeenAt() <= BackendMembers.STALE
        ? last.coverage()
        : last.coverage()
            .with(Reason.NO_SPEAKER, Math.max(1, (now - last.leaderSeenAt()) / SECOND));
  }

  /** Asynchronous: the node's findings end a second or two later. */
  @Override
  public boolean forget(MeshId mesh, String node) {
    boolean isKnown = knows(mesh, node);
    if (isKnown) {
      nodes.forget(mesh, node);
    }
    return isKnown;
  }

  /** Asynchronous, like {@link #forget}. */
  @Override
  public void accept(List<Finding> findings, String by) {
    nodes.accept(findings, by);
  }

  @Override
  public boolean knows(MeshId mesh, String node) {
    return nodes.contains(mesh, node);
  }

  @Override
  public void addListener(Consumer<List<Finding>> listener) {
    listeners.add(listener);
  }

  @Override
  public boolean isLeader() {
    return isLeader.getAsBoolean();
  }
}
