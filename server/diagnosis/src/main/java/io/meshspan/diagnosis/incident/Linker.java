package io.meshspan.diagnosis.incident;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.Causality;
import io.meshspan.diagnosis.finding.CauseLinks;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.topology.Route;
import io.meshspan.diagnosis.topology.Topology;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides which finding is a consequence of which. One explains another if its kind can cause the
 * other's, their times fit, and the topology has a route between them. Not thread-safe.
 */
public final class Linker {
  /**
   * A fault reaches those who depend on it within this time: their timeouts and retries are
   * shorter. What begins later has another reason, and must not hide behind an old alert.
   */
  private static final long REACH = MINUTE;

  /** A finding that has ended can get a cause for this long, since causes may be found later. */
  private static final long LATE_CAUSE = MINUTE;

  /** What is found this long after a fault has ended, and still goes on, is not its consequence. */
  private static final long RECOVERY = MINUTE / 2;

  /** The last spans of nodes that die at once are this far apart: one period of their status. */
  private static final long TOGETHER = MINUTE / 12;

  /** The closest cause; then one that had not ended; then the latest, which tipped the balance. */
  private static final Comparator<Link> BEST_FIRST =
      Comparator.comparing(Link::route)
          .thenComparing(Link::hadEnded)
          .thenComparingLong(each -> -each.cause().report().since());

  private final FindingLog log;
  private final CauseLinks links;
  private final Topology topology;
  private final Supplier<FindingKinds> kinds;

  /** The ids of findings whose links may change merely because they go on. */
  private final Set<Long> unsettled = new HashSet<>();

  private record Link(Finding cause, Route route, boolean hadEnded) {}

  public Linker(FindingLog log, Topology topology, Supplier<FindingKinds> kinds) {
    this.log = log;
    this.links = log.links();
    this.topology = topology;
    this.kinds = kinds;
  }

  /** Compares only the pairs in which a finding has changed, as there may be a thousand. */
  public void link(long now) {
    Set<Long> changed = new HashSet<>(links.takeChanged());
    topology
        .update(key -> log.history().latest(key).isPresent())
        .forEach(key -> log.history().latest(key).ifPresent(each -> changed.add(each.id())));
    Set<Long> changedCauses = Set.copyOf(changed);
    changed.addAll(unsettled);
    unsettled.clear();
    if (changed.isEmpty()) {
      return;
    }

    log.history().findings().forEach(this::release);
    List<Finding> all = log.history().findings();
    List<Finding> changedOnes = all.stream().filter(each -> changed.contains(each.id())).toList();
    // Of two findings that can explain each other, the first in this order becomes the consequence.
    Comparator<Finding> upstreamFirst =
        Comparator.comparing((Finding each) -> kindOf(each.report()).role())
            .thenComparing(each -> isEndOfChain(kindOf(each.report())))
            .thenComparingLong(each -> each.report().since())
            .thenComparingLong(Finding::id);
    all.stream()
        .filter(
            each -> each.isOpen() || Math.max(each.foundAt(), log.endOf(each)) > now - LATE_CAUSE)
        .sorted(upstreamFirst.reversed())
        .forEach(
            each -> {
              boolean isChanged =
                  changed.contains(each.id()) || changedCauses.contains(each.cause().orElse(0));
              link(each, isChanged ? all : changedOnes);
              yieldToSibling(each);
            });
  }

  /** Harm that follows any fault, such as errors in a log, says least about the fault. */
  private static boolean isEndOfChain(FindingKind kind) {
    return kind.role() == Role.HARM && kind.causality().followsAny();
  }

  private void link(Finding effect, List<Finding> candidates) {
    Optional<Finding> cause = links.causeOf(effect);
    Optional<Link> present = cause.flatMap(each -> linkOf(each, effect));
    // It does not move to a cause that had ended before its present one began.
    long notBefore = cause.map(each -> each.report().since()).orElse(Long.MIN_VALUE);
    Optional<Link> better =
        candidates.stream()
            .flatMap(each -> linkOf(each, effect).stream())
            .filter(
                each ->
                    present.isPresent()
                        ? replaces(each, present.get(), effect)
                        : each.route() == Route.TRACED || log.endOf(each.cause()) >= notBefore)
            .filter(
                each -> each.route() == Route.TRACED || !links.descendsFrom(each.cause(), effect))
            .min(BEST_FIRST);
    cause // a peer that stopped with it, for no known reason, stays in its incident
        .filter(it -> better.isPresent() && it.cause().isEmpty() && stoppedTogether(it, effect))
        .ifPresent(peer -> links.link(peer, effect));
    better
        .map(Link::cause)
        .or(() -> earlierCause(effect, candidates).filter(any -> cause.isEmpty()))
        .ifPresent(each -> links.link(effect, each));
  }

  /** A consequence that soon returns, while its cause lasts, has that cause again. */
  private Optional<Finding> earlierCause(Finding effect, List<Finding> all) {
    return (links.isNewAlert(effect) ? all : List.<Finding>of())
        .stream()
            .filter(it -> !it.report().isHint() && keyOf(it).equals(keyOf(effect)))
            .filter(it -> effect.report().since() - log.endOf(it) < 2 * REACH)
            .flatMap(it -> links.causeOf(it).filter(Finding::isOpen).stream())
            .filter(it -> !it.report().isHint() && !isSibling(it, effect))
            .filter(it -> !links.descendsFrom(it, effect))
            .findFirst();
  }

  /**
   * A finding that leaves its incident may fire a new alert. So a link gives way only to a closer
   * one, or to any better one if its cause was last seen before the effect began.
   */
  private boolean replaces(Link other, Link present, Finding effect) {
    long precision = kindOf(effect.report()).causality().precisionNanos();
    return log.endOf(present.cause()) < effect.report().since() - precision
        ? BEST_FIRST.compare(other, present) < 0
        : other.route().compareTo(present.route()) < 0;
  }

  /** The first of several siblings stands for them only while it lasts. */
  private void yieldToSibling(Finding finding) {
    links
        .causeOf(finding)
        .filter(first -> finding.isOpen() && !first.isOpen() && isSibling(first, finding))
        .ifPresent(
            first -> {
              if (log.endOf(finding) - log.endOf(first) > RECOVERY) {
                links.link(first, finding);
              } else {
                unsettled.add(finding.id());
              }
            });
  }

  /** Peers that stop at once share a host or a command, or one has taken the other with it. */
  private boolean stoppedTogether(Finding one, Finding other) {
    return isSibling(one, other)
        && keyOf(one).isAbsence()
        && Math.abs(one.report().since() - other.report().since()) <= TOGETHER
        && topology.arePeers(keyOf(one), keyOf(other));
  }

  private static boolean isSibling(Finding one, Finding other) {
    return keyOf(one).kind().equals(keyOf(other).kind()) && !keyOf(one).equals(keyOf(other));
  }

  private static FindingKey keyOf(Finding finding) {
    return finding.report().findingKey().stable();
  }

  /** A hint that has become an alert may be a fault of its own, or even explain its cause. */
  private void release(Finding finding) {
    if (links.isNewAlert(finding)
        && links.causeOf(finding).filter(cause -> linkOf(cause, finding).isEmpty()).isPresent()) {
      links.unlink(finding);
    }
  }

  private Optional<Link> linkOf(Finding cause, Finding effect) {
    if (cause.id() == effect.id()) {
      return Optional.empty();
    }
    if (topology.isTraced(cause.report().findingKey(), effect.report().findingKey())) {
      return log.history()
          .latest(cause.report().findingKey())
          .filter(latest -> latest.id() == cause.id() && effect.isOpen())
          .map(latest -> new Link(latest, Route.TRACED, false));
    }
    // Findings of one kind that began together are siblings, and the first stands for all.
    if (stoppedTogether(cause, effect)
        && links.causeOf(cause).filter(it -> isSibling(it, cause)).isEmpty()) {
      return Optional.of(new Link(cause, Route.DEPENDENCY, false));
    } else if (isSibling(cause, effect)) {
      long apart = cause.report().since() - effect.report().since();
      // Services that fall silent share a cause, also if one of them has callers that notice it.
      boolean isLackOfData = cause.report().findingKey().isLackOfData();
      if (links.causeOf(cause).filter(it -> !isLackOfData || isSibling(it, cause)).isPresent()
          || apart > REACH) {
        return Optional.empty();
      }
    }
    long end = log.endOf(cause);
    Optional<Route> route = route(cause.report(), end, effect);
    if (route.isEmpty()
        && cause.isOpen()
        && end < effect.foundAt()
        && route(cause.report(), effect.foundAt(), effect).isPresent()) {
      unsettled.add(cause.id()); // its reports may only be late
    }
    return route.map(it -> new Link(cause, it, !cause.isOpen() && end < effect.report().since()));
  }

  /** Whether a finding that is not reported yet would explain another. */
  public boolean wouldExplain(FindingReport cause, long lastSeen, Finding effect) {
    return kindOf(cause).mayCause(kindOf(effect.report()))
        && route(cause, lastSeen, effect).isPresent();
  }

  private Optional<Route> route(FindingReport cause, long causeEnd, Finding finding) {
    FindingReport effect = finding.report();
    FindingKind causeKind = kindOf(cause);
    FindingKind effectKind = kindOf(effect);
    Causality after = effectKind.causality();
    boolean mayCause = causeKind.mayCause(effectKind);
    boolean isReaction = effect.isHint() && !cause.isHint() && after.followsAny();
    // Two symptoms in one place have a common cause, even if no detector finds it.
    boolean areSymptoms = causeKind.role() == Role.HARM && effectKind.role() == Role.HARM;
    if (!(mayCause || isReaction || areSymptoms)
        || (cause.isHint() && !effect.isHint()) // a hint never hides an alert
        || !overlap(cause, causeEnd, finding)
        || cause.findingKey().stable().equals(effect.findingKey().stable())) {
      return Optional.empty();
    }

    boolean isPrompt = effect.since() - after.lagNanos() - cause.since() <= REACH;
    boolean mayBuildUp = mayCause && after.buildsUp();
    boolean isBroken = mayCause && causeKind.role() == Role.FAULT;
    return routeBetween(cause, effect)
        .filter(route -> mayCause || isReaction || route == Route.SAME_PLACE)
        .filter(
            route ->
                route == Route.DEPENDENCY
                    // Those who depend on a component are affected only while it is at fault.
                    ? mayBuildUp
                        || (isPrompt && effect.since() - after.precisionNanos() <= causeEnd)
                    // A cluster that has coped with a broken member needs a second fault to fail.
                    : mayBuildUp || isPrompt || (isBroken && route == Route.SAME_PLACE));
  }

  private Optional<Route> routeBetween(FindingReport cause, FindingReport effect) {
    return topology.route(cause, kindOf(cause).role(), effect, kindOf(effect).role());
  }

  /** Whether the cause began first, and lasted about as long, within what each kind can measure. */
  private boolean overlap(FindingReport cause, long causeEnd, Finding finding) {
    FindingReport effect = finding.report();
    Causality after = kindOf(effect).causality();
    long earliestStart = cause.since() - kindOf(cause).causality().precisionNanos();
    return earliestStart <= effect.since() + after.precisionNanos()
        && earliestStart <= finding.until().orElse(Long.MAX_VALUE)
        && effect.since() - after.lagNanos() <= causeEnd
        && Math.min(finding.foundAt(), log.endOf(finding)) - after.lagNanos() - causeEnd
            <= RECOVERY;
  }

  private FindingKind kindOf(FindingReport report) {
    return kinds.get().get(report.kind());
  }
}
