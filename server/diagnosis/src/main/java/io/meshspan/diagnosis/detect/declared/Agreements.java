package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.report.Observations.MAX_IDLE;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static java.util.stream.Collectors.groupingBy;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.AttributeValue;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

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

  private record Reading(String value, double index, long end, long at, boolean hasChanged) {
    double number() {
      return Attributes.number(new AttributeValue.StringValue(value));
    }
  }

  private final Nodes nodes;
  private final long since;
  private final Map<String, Reading> latest = new HashMap<>();
  private final Map<String, Long> inOtherGroupAt = new HashMap<>();

  /** The nodes that have reported each key and value. */
  private final BoundedMap<List<Object>, Map<String, Reading>> byValue =
      new BoundedMap<>(MAX_KEYS, all -> all.values().iterator().next().at(), () -> {});

  /** For two nodes, the older of their latest equal readings. */
  private final Map<List<String>, Reading> agreed = new HashMap<>();

  private List<Claim> claims = List.of();
  private long violatedAt;

  // The highest value at some recent time. A node that has caught up soon reaches it.
  private double target;
  private long targetAt = NEVER;

  Agreements(Nodes nodes, long now) {
    this.nodes = nodes;
    since = now;
    violatedAt = now;
  }

  void setClaims(List<Claim> current, long now) {
    violatedAt = current.equals(claims) ? violatedAt : now;
    claims = current;
  }

  boolean hasClaimOf(Node node) {
    return claims.stream().anyMatch(each -> each.node().equals(node.name()));
  }

  void addOfOtherGroup(Node node, long now) {
    inOtherGroupAt.put(node.name(), now);
  }

  /** Takes a value of the group; "" for none. {@code per} is empty for {@code converges}. */
  void add(Node node, List<String> per, double index, String value, long end, long now) {
    String name = node.name();
    Reading last = latest.get(name);
    Reading reading =
        new Reading(value, index, end, now, last != null && !last.value().equals(value));
    if (last == null || end > last.end()) {
      latest.put(name, reading);
    }
    if (!value.isEmpty() && !per.isEmpty() && hasClaimOf(node)) {
      Map<String, Reading> equal =
          byValue.getOrAdd(List.of(per, value), any -> new HashMap<>(), now);
      equal.put(name, reading);
      equal.forEach(
          (other, theirs) -> {
            agreed.put(List.of(name, other), theirs.end() < end ? theirs : reading);
            agreed.put(List.of(other, name), theirs.end() < end ? theirs : reading);
          });
    }
  }

  /** Each node must agree with one of another side, at the conflict's key or a later one. */
  Health ofUnique(FindingReport open, long now) {
    Claim last = last();
    Predicate<Reading> isNewer = it -> it != null && it.end() > last.until();
    Predicate<Reading> isLater = isNewer.and(it -> !(it.index() < last.index()));
    List<Claim> present = present(open, now);
    boolean haveMovedOn =
        !last.isShared()
            && present.stream()
                .map(each -> latest.get(each.node()))
                .allMatch(isLater.and(it -> it.index() != last.index()));
    // A replicated state stays diverged while nothing is written. Other conflicts are events.
    boolean isOneOff =
        last.until() - open.since() < MINUTE && !(last.isShared() && !Double.isNaN(last.index()));
    Health health = Health.UNKNOWN;
    if (haveMovedOn || agree(present, isLater)) {
      health = Health.healthy(now);
    } else if (now - violatedAt > MAX_IDLE && (isOneOff || agree(present, isNewer))) {
      return Health.GONE; // if they agree only at lower keys, the cluster was set up again
    }
    return ofSides(open, health, now);
  }

  private Claim last() {
    return Collections.max(claims, Comparator.comparingLong(Claim::until));
  }

  private boolean agree(List<Claim> present, Predicate<Reading> counts) {
    boolean isOneSide = claims.stream().map(Claim::value).distinct().count() == 1;
    return present.stream()
        .allMatch(
            one ->
                claims.stream()
                    .filter(it -> isOneSide ? !it.equals(one) : !it.value().equals(one.value()))
                    .anyMatch(it -> counts.test(agreed.get(List.of(one.node(), it.node())))));
  }

  /**
   * All nodes must have one value. If that {@code mayChange} too fast for equal readings, it is
   * enough that each follows the changes.
   */
  Health ofConverging(FindingReport open, Limits limits, boolean mayChange, long now) {
    List<Claim> present = present(open, now);
    List<Reading> readings =
        present.stream()
            .map(each -> latest.get(each.node()))
            .filter(each -> each != null && now - each.at() <= ConvergingValues.validity(limits))
            .toList();
    if (now - targetAt > limits.nanos(Limit.FOR)) {
      target = readings.stream().mapToDouble(Reading::number).max().orElse(Double.NaN);
      targetAt = readings.size() < present.size() ? NEVER : now;
    }
    boolean differ =
        readings.stream().map(Reading::value).filter(it -> !it.isEmpty()).distinct().count() > 1;
    boolean isStuck = present.stream().anyMatch(it -> hasValue(it.node(), it.value()));
    boolean isComplete = !readings.isEmpty() && readings.size() == present.size();
    if (differ && (!mayChange || (isStuck && isComplete))) {
      return Health.FAULTY;
    }
    boolean follow = readings.stream().allMatch(it -> it.hasChanged() && !(it.number() < target));
    return ofSides(
        open,
        isComplete && (!differ || follow)
            ? Health.healthy(readings.stream().mapToLong(Reading::at).min().orElseThrow())
            : Health.UNKNOWN,
        now);
  }

  private List<Claim> present(FindingReport open, long now) {
    return claims.stream().filter(it -> presenceOf(open, it, now).equals(Health.FAULTY)).toList();
  }

  /** A side without a running node cannot show a recovery, unless a new node has replaced it. */
  private Health ofSides(FindingReport open, Health ofPresent, long now) {
    Health result = ofPresent;
    for (List<Claim> side : claims.stream().collect(groupingBy(Claim::value)).values()) {
      Health presence = Health.ofAll(side.stream().map(it -> presenceOf(open, it, now)));
      if (presence.equals(Health.GONE)
          && side.stream().anyMatch(it -> it.until() == last().until())) {
        return presence;
      } else if (presence.equals(Health.UNKNOWN)
          && !side.stream().allMatch(it -> isReplaced(open, it))) {
        result = presence;
      }
    }
    return result;
  }

  private boolean isReplaced(FindingReport open, Claim claim) {
    return nodes
            .named(open.mesh(), claim.node())
            .filter(it -> it.state() == NodeState.LEFT)
            .isPresent()
        && latest.keySet().stream()
            .flatMap(name -> nodes.named(open.mesh(), name).stream())
            .filter(it -> !hasClaimOf(it) && it.activity().firstSeenAt() > since)
            .map(it -> latest.get(it.name()))
            .anyMatch(
                next ->
                    claims.stream()
                        .filter(it -> !it.value().equals(claim.value()))
                        .anyMatch(it -> hasValue(it.node(), next.value())));
  }

  private boolean hasValue(String node, String value) {
    return latest.containsKey(node) && latest.get(node).value().equals(value);
  }

  /** {@code FAULTY} for a node that runs, and so may still be part of the violation. */
  private Health presenceOf(FindingReport open, Claim claim, long now) {
    long readAt = latest.containsKey(claim.node()) ? latest.get(claim.node()).at() : since;
    return nodes.healthOf(
        open.mesh(),
        claim.node(),
        node -> {
          long away =
              node.state() == NodeState.LEFT
                  ? now - node.activity().lastSeenAt()
                  : inOtherGroupAt.getOrDefault(node.name(), NEVER) - readAt;
          if (away > MAX_ABSENCE) {
            return Health.GONE;
          }
          return node.isUp() ? Health.FAULTY : Health.UNKNOWN;
        });
  }
}
