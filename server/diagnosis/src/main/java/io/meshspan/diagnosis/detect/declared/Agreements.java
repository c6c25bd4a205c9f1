package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.report.Observations.MAX_IDLE;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static java.util.stream.Collectors.groupingBy;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.node.MeshId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether the sides of one alert of {@code unique} or {@code converges} agree again. */
final class Agreements {
  private static final int MAX_KEYS = 1_000;

  /** A node that stays away from its group for this long is not just restarting. */
  private static final long MAX_ABSENCE = 5 * MINUTE;

  /**
   * What a node reported in a violation, as its criterion stores it.
   *
   * @param index the key, if that is a number; else NaN
   * @param isShared whether several nodes report each key, so that they can agree on a later one.
   *     For {@code converges}, whether the sides are known to be one cluster.
   */
  record Claim(String node, long until, double index, boolean isShared, String value) {
    static Claim of(Criterion criterion) {
      String[] parts = criterion.value().split(" ", 4);
      return new Claim(
          criterion.node(),
          Long.parseLong(parts[0]),
          Double.parseDouble(parts[1]),
          Boolean.parseBoolean(parts[2]),
          parts[3]);
    }

    Criterion toCriterion(String name) {
      return new Criterion(node, name, until + " " + index + " " + isShared + " " + value, false);
    }
  }

  private record Reading(String value, double index, long end, long at, boolean hasChanged) {}

  private final Nodes nodes;
  private final MeshId mesh;
  private final long since;
  private final Map<String, Reading> latest = new HashMap<>();
  private final Map<String, Long> inOtherGroupAt = new HashMap<>();

  /** The nodes that have reported each key and value. */
  private final BoundedMap<List<Object>, Map<String, Reading>> byValue =
      new BoundedMap<>(MAX_KEYS, all -> all.values().iterator().next().at(), () -> {});

  private List<Claim> claims = List.of();
  private long violatedAt;

  // The highest value at some recent time. A node that has caught up soon reaches it.
  private double target;
  private long targetAt = NEVER;

  Agreements(Nodes nodes, MeshId mesh, long now) {
    this.nodes = nodes;
    this.mesh = mesh;
    since = now;
  }

  void setClaims(List<Claim> current, long now) {
    violatedAt = current.equals(claims) ? violatedAt : now;
    claims = current;
  }

  private boolean hasClaimOf(String node) {
    return claims.stream().anyMatch(each -> each.node().equals(node));
  }

  void addOfOtherGroup(String node, long now) {
    inOtherGroupAt.put(node, now);
  }

  /** Takes a value of the group; "" for none. */
  void add(String node, List<String> per, double index, String value, long end, long now) {
    Reading reading =
        new Reading(value, index, end, now, latest.containsKey(node) && !hasValue(node, value));
    latest.merge(node, reading, (last, next) -> end > last.end() ? next : last);
    if (!value.isEmpty() && hasClaimOf(node)) {
      byValue.getOrAdd(List.of(per, value), any -> new HashMap<>(), now).put(node, reading);
    }
  }

  /** Each node must agree with one of another side, at the conflict's key or a later one. */
  Health ofUnique(long openSince, long now) {
    Claim last = Collections.max(claims, Comparator.comparingLong(Claim::until));
    Predicate<Reading> isNewer = it -> it != null && it.end() > last.until();
    Predicate<Reading> isLater = isNewer.and(it -> !(it.index() < last.index()));
    Predicate<Reading> hasMovedOn = isLater.and(it -> it.index() != last.index());
    if ((!last.isShared() && present(now).map(it -> latest.get(it.node())).allMatch(hasMovedOn))
        || agree(isLater, now)) {
      return ofSides(Health.healthy(now), now);
    }
    // A replicated state stays diverged while nothing is written. Other conflicts are events.
    boolean isOneOff =
        last.until() - openSince < MINUTE && (!last.isShared() || Double.isNaN(last.index()));
    return now - violatedAt > MAX_IDLE && (isOneOff || agree(isNewer, now))
        ? Health.GONE // if they agree only at lower keys, the cluster was set up again
        : ofSides(Health.UNKNOWN, now);
  }

  private boolean agree(Predicate<Reading> counts, long now) {
    return present(now)
        .allMatch(
            one ->
                byValue.values().stream()
                    .filter(equal -> counts.test(equal.get(one.node())))
                    .anyMatch(equal -> opponents(one).map(equal::get).anyMatch(counts)));
  }

  /** The nodes of the other sides; all others if there is only one side. */
  private Stream<String> opponents(Claim one) {
    boolean isOneSide = claims.stream().allMatch(it -> it.value().equals(one.value()));
    return claims.stream()
        .filter(it -> isOneSide ? !it.equals(one) : !it.value().equals(one.value()))
        .map(Claim::node);
  }

  /**
   * All nodes must have one value. If that {@code mayChange} too fast for equal readings, it is
   * enough that each follows the changes.
   */
  Health ofConverging(Limits limits, boolean mayChange, long now) {
    List<Reading> readings =
        present(now)
            .map(each -> latest.get(each.node()))
            .filter(each -> each != null && now - each.at() <= ConvergingValues.validity(limits))
            .toList();
    boolean isComplete = readings.size() == present(now).count();
    if (now - targetAt > limits.nanos(Limit.FOR)) {
      target = readings.stream().mapToDouble(it -> number(it.value())).max().orElse(Double.NaN);
      targetAt = isComplete ? now : NEVER;
    }
    boolean differ =
        readings.stream().map(Reading::value).filter(it -> !it.isEmpty()).distinct().count() > 1;
    boolean isStuck = isComplete && present(now).anyMatch(it -> hasValue(it.node(), it.value()));
    if (differ && (!mayChange || isStuck)) {
      return Health.FAULTY;
    }
    boolean follow =
        readings.stream().allMatch(it -> it.hasChanged() && !(number(it.value()) < target));
    Health health = Health.ofAll(readings.stream().map(it -> Health.healthy(it.at())));
    return ofSides(isComplete && (!differ || follow) ? health : Health.UNKNOWN, now);
  }

  /** NaN unless the value is a number. */
  static double number(String value) {
    return Attributes.number(new AttributeValue.StringValue(value));
  }

  private Stream<Claim> present(long now) {
    return claims.stream().filter(it -> presenceOf(it, now).equals(Health.FAULTY));
  }

  /** A side without a running node cannot show a recovery, unless a new node has replaced it. */
  private Health ofSides(Health ofPresent, long now) {
    Health result = ofPresent;
    long until = claims.stream().mapToLong(Claim::until).max().orElseThrow();
    for (List<Claim> side : claims.stream().collect(groupingBy(Claim::value)).values()) {
      Health presence = Health.ofAll(side.stream().map(it -> presenceOf(it, now)));
      if (presence.equals(Health.GONE) && side.stream().anyMatch(it -> it.until() == until)) {
        return presence;
      } else if (presence.equals(Health.UNKNOWN) && !side.stream().allMatch(this::isReplaced)) {
        result = presence;
      }
    }
    return result;
  }

  private boolean isReplaced(Claim claim) {
    return nodes.named(mesh, claim.node()).filter(it -> it.state() == NodeState.LEFT).isPresent()
        && latest.keySet().stream()
            .flatMap(name -> nodes.named(mesh, name).stream())
            .filter(it -> !hasClaimOf(it.name()) && it.activity().firstSeenAt() > since)
            .map(it -> latest.get(it.name()).value())
            .anyMatch(value -> opponents(claim).anyMatch(it -> hasValue(it, value)));
  }

  private boolean hasValue(String node, String value) {
    return latest.containsKey(node) && latest.get(node).value().equals(value);
  }

  /** {@code FAULTY} for a node that runs, and so may still be part of the violation. */
  private Health presenceOf(Claim claim, long now) {
    long readAt = latest.containsKey(claim.node()) ? latest.get(claim.node()).at() : since;
    return nodes.healthOf(
        mesh,
        claim.node(),
        node -> {
          long away =
              node.state() == NodeState.LEFT
                  ? now - node.activity().lastSeenAt()
                  : inOtherGroupAt.getOrDefault(node.name(), NEVER) - readAt;
          return away > MAX_ABSENCE ? Health.GONE : node.isUp() ? Health.FAULTY : Health.UNKNOWN;
        });
  }
}
