package io.meshspan.diagnosis.finding;

import io.meshspan.store.node.MeshId;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Divides the room for findings among pools. A pool has the hints, or the alerts, of one kind in
 * one mesh.
 *
 * <p>A displacement replaces a hint by an alert, evens out two pools, or replaces a finding by a
 * stronger one. None can be reversed, so repeated reports cause no churn.
 */
final class Quotas {
  private static final int MAX_OPEN = 500;

  /** The last places are for small pools of alerts, which then come and go without displacing. */
  private static final int RESERVE = 50;

  private static final int MAX_HINTS_IN_POOL = 100;

  /** Clients of the stream must get to see that a hint has ended. */
  private static final int MIN_ENDED_HINTS = 50;

  private static final Comparator<Claim> STRENGTH =
      Comparator.comparing(Claim::priority)
          .thenComparing(each -> each.key().isAbsence())
          .thenComparing(Claim::confidence);
  private static final Comparator<Claim> WEAKEST_AND_NEWEST_FIRST =
      STRENGTH.thenComparingLong(each -> -each.id());

  private final Map<Pool, NavigableSet<Claim>> pools = new LinkedHashMap<>();
  private final Map<FindingKey, Claim> claims = new HashMap<>();

  private record Pool(MeshId mesh, String kind, boolean isOfHints) {
    static Pool of(FindingKey key, Confidence confidence) {
      return new Pool(key.mesh(), key.stable().kind(), confidence == Confidence.POSSIBLE);
    }
  }

  /** A finding that is open, or wants to be. The key is the stable one. */
  record Claim(long id, FindingKey key, Confidence confidence, Priority priority) {
    private Pool pool() {
      return Pool.of(key, confidence);
    }
  }

  /** Adds or updates an open finding. */
  void put(Claim claim) {
    if (!Overflow.isSummary(claim.key()) && !claim.equals(claims.get(claim.key()))) {
      remove(claim.key());
      claims.put(claim.key(), claim);
      pools
          .computeIfAbsent(claim.pool(), any -> new TreeSet<>(WEAKEST_AND_NEWEST_FIRST))
          .add(claim);
    }
  }

  void remove(FindingKey key) {
    Claim claim = claims.remove(key);
    if (claim != null) {
      NavigableSet<Claim> pool = pools.get(claim.pool());
      pool.remove(claim);
      if (pool.isEmpty()) {
        pools.remove(claim.pool());
      }
    }
  }

  boolean hasRoomFor(Claim claim) {
    if (Overflow.isSummary(claim.key())) {
      return true; // summaries have a limit of their own
    }
    boolean isCrowded = claims.size() >= MAX_OPEN - RESERVE;
    return claim.pool().isOfHints()
        ? !isCrowded && poolSize(claim) < MAX_HINTS_IN_POOL
        : !isCrowded || (claims.size() < MAX_OPEN && poolSize(claim) < RESERVE);
  }

  /** Returns the open finding that must give way to a new one, if any. */
  Optional<FindingKey> displacedBy(Claim claim) {
    return pools.values().stream()
        .map(NavigableSet::first)
        .filter(weakest -> givesWay(weakest, claim))
        .max(
            Comparator.comparing((Claim each) -> each.pool().isOfHints())
                .thenComparingInt(this::poolSize)
                .thenComparing(WEAKEST_AND_NEWEST_FIRST.reversed()))
        .map(Claim::key);
  }

  private boolean givesWay(Claim old, Claim claim) {
    if (old.pool().isOfHints() != claim.pool().isOfHints()) {
      return old.pool().isOfHints();
    }
    int surplus = old.pool().equals(claim.pool()) ? 0 : poolSize(old) - poolSize(claim) - 1;
    return surplus > 0 || (surplus == 0 && STRENGTH.compare(old, claim) < 0);
  }

  private int poolSize(Claim claim) {
    return pools.getOrDefault(claim.pool(), Collections.emptyNavigableSet()).size();
  }

  /** Chooses the ended finding that leaves a full history: the first to end in the largest pool. */
  static Optional<Finding> toEvict(Collection<Finding> all) {
    Map<Boolean, List<Finding>> ended =
        all.stream()
            .filter(each -> !each.isOpen())
            .collect(Collectors.partitioningBy(each -> each.report().isHint()));
    List<Finding> hints = ended.get(true);
    List<Finding> candidates = hints.size() > MIN_ENDED_HINTS ? hints : ended.get(false);
    return candidates.stream()
        .collect(
            Collectors.groupingBy(
                each -> Pool.of(each.report().findingKey(), each.report().confidence()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .max(Comparator.comparingInt(List::size))
        .map(
            pool ->
                Collections.min(
                    pool, Comparator.comparingLong(each -> each.until().orElseThrow())));
  }
}
