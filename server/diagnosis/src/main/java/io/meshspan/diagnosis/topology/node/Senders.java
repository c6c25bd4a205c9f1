package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Who is expected to send spans. {@link Nodes} compares a node with its peers, and so cannot notice
 * that all have stopped, or that one stopped while the backend was down.
 */
public final class Senders {
  /** Silence is judged in tens of seconds, and an update visits every node. */
  private static final long UPDATE_INTERVAL = 2 * SECOND;

  /** A longer time between two updates means that the backend was frozen, and received nothing. */
  private static final long MAX_UPDATE_GAP = 15 * SECOND;

  private final NodeIndex directory;
  private final BoundedMap<Key, SendingService> services;
  private List<SendingService> silent = List.of();
  private List<Sender> unreturned = List.of();
  private long updatedAt = NEVER;
  private long changes;
  private boolean isOutdated = true;

  /** Exporters may be waiting to retry until this time. */
  private long retriesEndAt = NEVER;

  private record Key(MeshId mesh, String service) {}

  Senders(NodeIndex directory, Runnable onDropped) {
    this.directory = directory;
    this.services =
        new BoundedMap<Key, SendingService>(Nodes.MAX_NODES, SendingService::lastSeenAt, onDropped)
            .sparing(each -> !each.expectedSenders().isEmpty());
  }

  /** Records that the backend may not have accepted spans until now. */
  void onInterruption(long now) {
    retriesEndAt = now + GracePeriod.MAX_GRACE;
  }

  /** Whether a new silence would prove nothing, since spans may be waiting to be retried. */
  boolean awaitsRetries(long now) {
    return now < retriesEndAt || (updatedAt != NEVER && now - updatedAt > MAX_UPDATE_GAP);
  }

  void updateIfDue(long now) {
    if (isOutdated
        || now - updatedAt >= UPDATE_INTERVAL
        || unreturned.stream().anyMatch(this::isBack)) {
      update(now);
    }
  }

  private void update(long now) {
    if (updatedAt != NEVER && now - updatedAt > MAX_UPDATE_GAP) {
      onInterruption(now);
    }
    updatedAt = now;
    isOutdated = false;
    directory
        .services()
        .filter(each -> !each.name().isEmpty())
        .forEach(each -> changes += serviceOf(each, now).update(each, now) ? 1 : 0);
    List<Sender> overdue = new ArrayList<>();
    for (SendingService each : services.values()) {
      each.completeShutdown(now);
      changes += each.senders.values().removeIf(it -> isGone(it, each, overdue, now)) ? 1 : 0;
    }
    services.values().removeIf(each -> each.senders.isEmpty() && !each.hasHistory(now));
    unreturned = overdue;
    findSharedSilence(now);
    List<SendingService> before = silent;
    silent =
        all()
            .filter(each -> each.hasOutage() || !awaitsRetries(now))
            .filter(each -> each.isSilent(now))
            .sorted(SendingService.FIRST_STOPPED)
            .toList();
    changes += silent.equals(before) ? 0 : 1;
  }

  private SendingService serviceOf(ServiceNodes nodes, long now) {
    return services.getOrAdd(
        new Key(nodes.mesh(), nodes.name()),
        key -> new SendingService(key.mesh(), key.service()),
        now);
  }

  /**
   * Follows a sender that has no live node.
   *
   * @param overdue receives the sender if its own absence must be reported
   */
  private boolean isGone(Sender sender, SendingService service, List<Sender> overdue, long now) {
    if (sender.node != null) {
      if (!sender.node.isRetired()) {
        return false;
      }
      // A node that has not expired was forgotten, or has turned out to be another one.
      if (!sender.node.lifecycle().hasExpired(now)
          || !(service.isOverdue(now) || service.isQuietSince(sender))) {
        return true;
      }
      sender.node = null;
    }
    if (isBack(sender)) {
      sender.hasSuccessor = true;
      return true;
    }
    Optional<Node> named = directory.named(sender.key.mesh(), sender.name);
    if (named.filter(each -> each.state().isMissing()).isPresent()) {
      sender.state = Sender.State.MISSING; // its peers have reported it
    }
    long silence = now - sender.lastSeenAt;
    if (service.isRestored() || service.isOverdue(now) || service.isQuietSince(sender)) {
      if (sender.state == Sender.State.MISSING) {
        overdue.add(sender);
        return false;
      }
      return service.expectedSenders().isEmpty()
          ? silence > Lifecycle.REPLICA_RETENTION
          : !service.hasOutage() && silence > TrafficBaseline.MEMORY;
    }
    sender.hasSuccessor =
        !sender.key.isNamed()
            && service.joinedAt > sender.lastSeenAt
            && (sender.state != Sender.State.MISSING || service.isComplete());
    if (sender.hasSuccessor || !isMissedByItself(sender) || silence > timeoutOf(sender)) {
      return true;
    }
    if (sender.state == Sender.State.MISSING
        || now - service.resumedAt > Math.max(GracePeriod.MAX_GRACE, sender.silenceLimit)) {
      sender.state = Sender.State.MISSING;
      overdue.add(sender);
    }
    return false;
  }

  private boolean isBack(Sender sender) {
    return directory.get(sender.key) != null
        || directory.named(sender.key.mesh(), sender.name).filter(Node::hasSent).isPresent();
  }

  /** A replica that is scaled down does not wait for a backend to take its stop span. */
  private static boolean isMissedByItself(Sender sender) {
    return sender.state == Sender.State.MISSING
        || (sender.isExpected()
            && !sender.mayScaleDown
            && (sender.key.isNamed() || sender.expectation == Sender.Expectation.HEARTBEATS));
  }

  private static long timeoutOf(Sender sender) {
    return sender.mayScaleDown ? Lifecycle.REPLICA_TIMEOUT : Lifecycle.MEMBER_RETENTION;
  }

  private void findSharedSilence(long now) {
    List<SendingService> quiet =
        all()
            .filter(each -> now - each.lastSeenAt() > SendingService.SIMULTANEOUS * 3 / 4)
            .filter(each -> each.hasHeartbeats() && !each.expectedSenders().isEmpty())
            .sorted(Comparator.comparingLong(SendingService::lastSeenAt))
            .toList();
    for (int i = 0; i < quiet.size(); i++) {
      SendingService each = quiet.get(i);
      each.sharesSilence |= each.expectedSenders().size() > 1;
      if (i > 0
          && each.lastSeenAt() - quiet.get(i - 1).lastSeenAt() < SendingService.SIMULTANEOUS) {
        each.sharesSilence = true;
        quiet.get(i - 1).sharesSilence = true;
      }
    }
  }

  /** Whether a node's silence belongs to that of its service, or of the pipeline. */
  boolean explainsSilenceOf(Node node, long now) {
    return find(node.mesh(), node.service().name())
        .filter(
            each ->
                each.hasOutage()
                    || (!node.hasPeers() && (each.sharesSilence || awaitsRetries(now)))
                    || (node.activity().lastSeenAt() < each.resumedAt
                        && now - each.resumedAt < GracePeriod.MAX_GRACE))
        .isPresent();
  }

  public Optional<SendingService> find(MeshId mesh, String service) {
    return Optional.ofNullable(services.get(new Key(mesh, service)));
  }

  public Stream<SendingService> all() {
    return services.values().stream();
  }

  boolean hasSender(MeshId mesh, String name) {
    return all().anyMatch(each -> each.mesh().equals(mesh) && each.hasSender(name));
  }

  /** The services that are silent as a whole, those that stopped first at the front. */
  public List<SendingService> silent() {
    return silent;
  }

  /** The services that should have sent spans, even if it is too early for an alert. */
  public Stream<SendingService> overdue(long now) {
    return all().filter(each -> each.isOverdue(now) && !each.expectedSenders().isEmpty());
  }

  public Stream<SenderSummary> summaries(long now) {
    return all().filter(each -> !each.senders.isEmpty()).map(each -> each.summary(now));
  }

  /**
   * The absent nodes that only a previous run of the backend knew, or that missed an outage's end.
   */
  public List<Sender> unreturned() {
    return unreturned;
  }

  /** The names in a mesh that {@link #forget} takes. */
  public void forEachName(BiConsumer<MeshId, String> action) {
    for (SendingService service : services.values()) {
      service.senders.values().forEach(each -> action.accept(service.mesh(), each.name));
      outageNames(service).forEach(name -> action.accept(service.mesh(), name));
    }
  }

  private static Stream<String> outageNames(SendingService service) {
    return service.hasOutage()
        ? Stream.of(service.name(), Subject.Whole.MESH.text())
        : Stream.empty();
  }

  /** Forgets a node, a silent service, or all silent services of a mesh. */
  void forget(MeshId mesh, String name) {
    forget(
        (service, sender) ->
            service.mesh().equals(mesh)
                && (sender.name.equals(name) || outageNames(service).anyMatch(name::equals)));
  }

  void forgetServices(Predicate<String> isIgnored) {
    forget((service, sender) -> isIgnored.test(service.name()));
  }

  private void forget(BiPredicate<SendingService, Sender> isChosen) {
    boolean isKnown = false;
    for (SendingService service : services.values()) {
      for (Sender each :
          service.senders.values().stream().filter(it -> isChosen.test(service, it)).toList()) {
        service.senders.remove(each.key);
        Optional.ofNullable(directory.get(each.key)).ifPresent(directory::forget);
        isKnown = true;
      }
    }
    if (isKnown) {
      services.values().removeIf(each -> each.senders.isEmpty() && each.hasOutage());
      changes++;
      isOutdated = true; // so that the finding ends at once
    }
  }

  /** Grows whenever a sender joins, leaves or goes missing. */
  public long changes() {
    return changes;
  }

  public ArrayNode toJson(long now) {
    update(now); // a node may have just shut down
    return JsonNodeFactory.instance.arrayNode().addAll(all().map(it -> it.toJson(now)).toList());
  }

  /**
   * Adds the senders of an earlier run or of another backend, unless they are known. A service that
   * has no senders here is replaced: it may have been ignored, so its silence proves nothing.
   *
   * @throws IllegalArgumentException if they are malformed
   */
  public void restore(JsonNode json, long now) {
    for (SendingService stored :
        json.valueStream().map(it -> SendingService.read(it, now)).toList()) {
      Key key = new Key(stored.mesh(), stored.name());
      SendingService known = services.get(key);
      if (known == null || (known.senders.isEmpty() && !stored.senders.isEmpty())) {
        services.put(key, stored, now);
        onInterruption(now);
      } else if (!stored.senders.keySet().stream().allMatch(known.senders::containsKey)) {
        known.resumedAt = now;
        known.joinedAt = stored.senders.keySet().containsAll(known.senders.keySet()) ? NEVER : now;
        stored.senders.forEach(known.senders::putIfAbsent);
      }
    }
    isOutdated = true;
  }
}
