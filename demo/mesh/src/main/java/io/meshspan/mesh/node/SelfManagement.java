package io.meshspan.mesh.node;

import io.meshspan.api.mapek.ActionOutcome;
import io.meshspan.mesh.autonomic.HealingAction;
import io.meshspan.mesh.autonomic.ManagedNode;
import io.meshspan.mesh.autonomic.Reading;
import io.meshspan.mesh.autonomic.Reading.Quantity;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.routing.Route;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The sensors and effectors of a node, for its autonomic loop. */
record SelfManagement(NodeContext context, List<ManagedResource> resources) implements ManagedNode {
  private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration MAX_STALL = Duration.ofHours(1);

  @Override
  public List<Reading> read() {
    context.faults().block(NodeFault.STALL, MAX_STALL);
    List<Reading> readings = new ArrayList<>();
    boolean isExcluded = context.gossip().isExcluded();
    readings.add(new Reading(Quantity.EXCLUDED, context.self().toString(), isExcluded ? 1 : 0));
    if (!isExcluded) {
      readPeers(readings);
    }
    readLinks(readings);
    resources.forEach(resource -> readings.addAll(resource.read()));
    context
        .identity()
        .recordExpiry()
        .ifPresent(
            secondsLeft ->
                readings.add(
                    new Reading(Quantity.SVID_EXPIRY, context.self().toString(), secondsLeft)));
    return readings;
  }

  private void readPeers(List<Reading> readings) {
    Set<NodeId> members = context.gossip().reachable();
    for (NodeId peer : context.others()) {
      double reachable = members.contains(peer) ? 1 : 0;
      readings.add(new Reading(Quantity.PEER_REACHABLE, peer.toString(), reachable));
    }
  }

  private void readLinks(List<Reading> readings) {
    Set<NodeId> connected = context.transport().connected();
    for (NodeId neighbour : context.neighbours()) {
      String link = linkTo(neighbour);
      boolean up = connected.contains(neighbour);
      readings.add(new Reading(Quantity.LINK_UP, link, up ? 1 : 0));
      // The round-trip time of a link that is down is outdated.
      if (up) {
        context
            .links()
            .quality(neighbour)
            .map(LinkQuality::rttMillis)
            .ifPresent(rtt -> readings.add(new Reading(Quantity.LINK_RTT, link, rtt)));
      }
      // Its loss is not: the neighbour may have closed the connection for it.
      context
          .links()
          .loss(neighbour)
          .ifPresent(loss -> readings.add(new Reading(Quantity.LINK_LOSS, link, loss)));
    }
  }

  private String linkTo(NodeId neighbour) {
    return context.self() + "->" + neighbour;
  }

  /** The neighbour, if the target is one of this node's links. */
  private Optional<NodeId> neighbourAt(String target) {
    return context.neighbours().stream()
        .filter(neighbour -> linkTo(neighbour).equals(target))
        .findFirst();
  }

  private MeshLink link(NodeId neighbour) {
    return MeshLink.between(context.self(), neighbour);
  }

  @Override
  public ActionOutcome execute(HealingAction action) {
    return switch (action.kind()) {
      case RE_ROUTE ->
          neighbourAt(action.target())
              .map(this::avoidLinkTo)
              .orElseGet(() -> avoid(NodeId.parse(action.target())));
      case RE_ADMIT ->
          neighbourAt(action.target())
              .map(neighbour -> admitted(context.costs().admit(link(neighbour))))
              .orElseGet(() -> admitted(context.costs().admit(NodeId.parse(action.target()))));
      case RECONNECT -> reconnect(action.target());
      case RE_CALCULATE -> recalculate();
      case RE_JOIN -> rejoin();
      case FETCH_SVID ->
          context.identity().fetchSvid() ? ActionOutcome.SUCCEEDED : ActionOutcome.FAILED;
      default ->
          resources.stream()
              .flatMap(resource -> resource.execute(action).stream())
              .findFirst()
              .orElse(ActionOutcome.SKIPPED);
    };
  }

  private ActionOutcome avoid(NodeId lost) {
    return context.costs().avoid(lost)
        ? reroute(lost, route -> route.path().contains(lost))
        : ActionOutcome.SKIPPED;
  }

  private ActionOutcome avoidLinkTo(NodeId neighbour) {
    return context.costs().avoid(link(neighbour))
        ? reroute(neighbour, route -> route.nextHop().equals(neighbour))
        : ActionOutcome.SKIPPED;
  }

  /** Succeeds if all other reachable nodes have a route that avoids the lost node or link. */
  private ActionOutcome reroute(NodeId lost, Predicate<Route> usesIt) {
    context.routes().updateCosts(context.costs().current());
    Set<NodeId> reachable = context.gossip().reachable();
    for (NodeId destination : context.others()) {
      if (destination.equals(lost) || !reachable.contains(destination)) {
        continue;
      }
      Optional<Route> route = context.routes().to(destination);
      if (route.isEmpty() || usesIt.test(route.get())) {
        return ActionOutcome.FAILED;
      }
    }
    return ActionOutcome.SUCCEEDED;
  }

  private ActionOutcome admitted(boolean wasAvoided) {
    if (!wasAvoided) {
      return ActionOutcome.SKIPPED;
    }
    context.routes().updateCosts(context.costs().current());
    return ActionOutcome.SUCCEEDED;
  }

  /** Does nothing without a connection, since the transport already retries. */
  private ActionOutcome reconnect(String link) {
    return neighbourAt(link).filter(context.transport()::reconnect).isPresent()
        ? ActionOutcome.SUCCEEDED
        : ActionOutcome.SKIPPED;
  }

  private ActionOutcome recalculate() {
    context.routes().updateCosts(context.costs().current());
    context.routes().invalidate();
    return ActionOutcome.SUCCEEDED;
  }

  /**
   * Only on the side with a leader, and so with a majority. On the other side the first node would
   * form a second mesh.
   */
  private ActionOutcome rejoin() {
    if (context.settings().state().leader().isEmpty()) {
      return ActionOutcome.SKIPPED;
    }
    boolean hasJoined =
        context
            .gossip()
            .rejoin()
            .thenApply(done -> true)
            .completeOnTimeout(false, REJOIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(failure -> false)
            .join();
    return hasJoined ? ActionOutcome.SUCCEEDED : ActionOutcome.FAILED;
  }

  @Override
  public CompletableFuture<Long> storeInsight(String key, String value) {
    return context.settings().write(key, value);
  }
}
