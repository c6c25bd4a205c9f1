package io.meshspan.mesh.routing;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The cheapest routes from one node to all others. A route is calculated when it is first
 * requested, in a {@code mesh.routing} span, and kept until costs change significantly.
 * Thread-safe.
 */
public final class RouteTable {
  /** Routes are recalculated if a cost changes by more than this share. */
  private static final double RELEVANT_CHANGE = 0.3;

  private final NodeId self;
  private final Topology topology;
  private final Meshspan meshspan;
  private final Map<NodeId, Optional<Route>> routes = new TreeMap<>();
  private final UnaryOperator<LinkCosts> latest;
  private LinkCosts costs = new LinkCosts(Map.of(), 1);
  private Optional<ShortestPaths> paths = Optional.empty();

  /**
   * Starts without measured costs.
   *
   * @param latest refines the costs before routes are recalculated, inside the span of the first
   *     one
   */
  public RouteTable(
      NodeId self, Topology topology, Meshspan meshspan, UnaryOperator<LinkCosts> latest) {
    this.self = self;
    this.topology = topology;
    this.meshspan = meshspan;
    this.latest = latest;
  }

  /**
   * Updates the costs.
   *
   * @return whether they changed enough to recalculate routes
   */
  public synchronized boolean updateCosts(LinkCosts newCosts) {
    LinkCosts old = costs;
    if (topology.links().stream().noneMatch(link -> changed(link, old, newCosts))) {
      return false;
    }
    costs = newCosts;
    invalidate();
    return true;
  }

  private static boolean changed(MeshLink link, LinkCosts old, LinkCosts now) {
    // A first measurement counts as a change, however good the guess was.
    return old.knows(link) != now.knows(link) || changed(old.of(link), now.of(link));
  }

  private static boolean changed(OptionalDouble before, OptionalDouble now) {
    if (before.isEmpty() || now.isEmpty()) {
      return before.isPresent() != now.isPresent();
    }
    double change = Math.abs(now.getAsDouble() - before.getAsDouble());
    // The constant keeps noise on fast links from counting as a change.
    return change > 0.5 + RELEVANT_CHANGE * before.getAsDouble();
  }

  /** Discards all routes, so that they are recalculated. */
  public synchronized void invalidate() {
    routes.clear();
    paths = Optional.empty();
  }

  private ShortestPaths paths() {
    if (paths.isEmpty()) {
      costs = latest.apply(costs);
      paths = Optional.of(new ShortestPaths(topology, costs));
    }
    return paths.get();
  }

  /** The cheapest route; empty if there is none. */
  public synchronized Optional<Route> to(NodeId destination) {
    return routes.computeIfAbsent(destination, this::calculate);
  }

  /**
   * The cheapest route for a forwarded message. Avoids the neighbour that it came from, if
   * possible: two nodes with different measurements could otherwise send it back and forth.
   *
   * @param from that neighbour; empty for this node's own messages
   */
  public synchronized Optional<Route> to(NodeId destination, Optional<NodeId> from) {
    Optional<Route> cheapest = to(destination);
    if (from.isEmpty() || cheapest.isEmpty() || !cheapest.get().path().contains(from.get())) {
      return cheapest;
    }
    return calculate(
        destination, () -> paths().avoiding(from.get(), self, destination).or(() -> cheapest));
  }

  private Optional<Route> calculate(NodeId destination) {
    return calculate(destination, () -> paths().between(self, destination));
  }

  private Optional<Route> calculate(NodeId destination, Supplier<Optional<Route>> calculation) {
    return meshspan
        .mesh()
        .routeCalculation(self.toString(), destination.toString())
        .call(
            span -> {
              Optional<Route> route = calculation.get();
              route.ifPresentOrElse(
                  found ->
                      span.routeHops(found.hops()).routeCost(found.cost()).routePath(found.names()),
                  () -> span.failed("no route"));
              return route;
            });
  }
}
