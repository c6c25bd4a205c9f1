package io.meshspan.diagnosis.report;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Answers for the open findings of some kinds, by the latest span about each criterion. A criterion
 * with a node takes the spans of that node, or of a replica that has replaced it.
 */
public final class Observations {
  /** After this time without a span, an operation that need not recur counts as gone. */
  public static final long MAX_IDLE = 15 * MINUTE;

  private static final String ANY_KIND = "";

  /** What a span shows. */
  public enum Outcome {
    /** The fault goes on. */
    FAULTY,
    /** It may go on; the rule's reports decide. */
    SUSPECT,
    /** Its sender would report the fault, and is working. */
    UNREPORTED,
    /** The operation could have shown the fault, and did not. */
    HEALTHY,
    /** The fault is over. */
    RECOVERED
  }

  private record Key(FindingKey finding, String node, String name) {}

  private static final class Awaited {
    final FindingKey finding;
    final long since;
    Criterion criterion;
    Outcome outcome = Outcome.SUSPECT;
    Optional<Node> node = Optional.empty(); // a second replica changes its name
    Node observer; // null before the first span
    long at;
    long end = NEVER;

    /** Whether faults may come between healthy spans, so that one of those proves little. */
    boolean isIntermittent;

    Awaited(FindingKey finding, boolean isIntermittent, long now) {
      this.finding = finding;
      this.isIntermittent = isIntermittent;
      since = now;
      at = now;
    }

    boolean isOf(String kind) {
      return kind.equals(ANY_KIND) || kind.equals(finding.kind());
    }

    void set(Outcome next, long now) {
      isIntermittent |= outcome == Outcome.HEALTHY && next.compareTo(Outcome.SUSPECT) <= 0;
      outcome = next;
      at = now;
    }
  }

  private final List<String> kinds;
  private final Nodes nodes;
  private final Reporter reporter;
  private final Predicate<FindingReport> mayNotRecur;
  private Map<Key, Awaited> awaited = new LinkedHashMap<>();

  /** A finding whose operation {@code mayNotRecur} closes after {@link #MAX_IDLE}. */
  public Observations(
      List<String> kinds, Nodes nodes, Reporter reporter, Predicate<FindingReport> mayNotRecur) {
    this.kinds = kinds;
    this.nodes = nodes;
    this.reporter = reporter;
    this.mayNotRecur = mayNotRecur;
  }

  public boolean isEmpty() {
    return awaited.isEmpty();
  }

  /** Reports a fault that the latest span shows. */
  public void report(Detection detection, long hold, long now) {
    reporter.report(detection, hold, now);
    for (Criterion each : detection.criteria()) {
      await(detection.findingKey(), each, false, now).set(Outcome.FAULTY, now);
    }
  }

  /** Begins to watch the criteria of a fault whose spans have been added before. */
  public void await(Detection detection, long now) {
    detection.criteria().forEach(each -> await(detection.findingKey(), each, false, now));
  }

  private Awaited await(FindingKey finding, Criterion criterion, boolean isRestored, long now) {
    Awaited entry =
        awaited.computeIfAbsent(
            new Key(finding, criterion.node(), criterion.name()),
            any -> new Awaited(finding, isRestored, now));
    entry.criterion = criterion;
    entry.node =
        nodes
            .named(finding.mesh(), criterion.node())
            .or(() -> entry.node)
            .filter(it -> !it.isRetired());
    return entry;
  }

  /** Takes a span that ended at {@code end}. Returns whether it is about any criterion. */
  public boolean add(Node node, Predicate<Criterion> isAbout, Outcome outcome, long end, long now) {
    return add(ANY_KIND, node, isAbout, outcome, end, now);
  }

  /** Takes a span for the findings of one kind. */
  public boolean add(
      String kind, Node node, Predicate<Criterion> isAbout, Outcome outcome, long end, long now) {
    boolean isAwaited = false;
    for (Awaited each : awaited.values()) {
      if (each.isOf(kind) && isAbout.test(each.criterion) && isObserver(node, each, now)) {
        isAwaited = true;
        if (each.outcome != Outcome.RECOVERED || outcome.compareTo(Outcome.SUSPECT) <= 0) {
          each.set(outcome, now);
          each.observer = node;
          each.end = end;
        }
        // A successor's reports open another finding, so they cannot keep this one.
        boolean isOfSuccessor = !List.of("", node.name()).contains(each.criterion.node());
        if ((outcome == Outcome.FAULTY || (outcome == Outcome.SUSPECT && isOfSuccessor))
            && reporter.isAlerting(each.finding)) {
          reporter.answer(each.finding, Health.FAULTY, now);
        }
      }
    }
    return isAwaited;
  }

  /** Returns a criterion of an open alert that this node's spans decide. */
  public Optional<Criterion> ofAlert(
      String kind, Node node, Predicate<Criterion> isAbout, long now) {
    return awaited.values().stream()
        .filter(each -> each.isOf(kind) && isAbout.test(each.criterion))
        .filter(each -> isObserver(node, each, now) && reporter.isAlerting(each.finding))
        .map(each -> each.criterion)
        .findFirst();
  }

  private boolean isObserver(Node node, Awaited entry, long now) {
    String name = entry.criterion.node();
    if (!node.mesh().equals(entry.finding.mesh())) {
      return false;
    } else if (name.isEmpty() || name.equals(node.name()) || entry.node.equals(Optional.of(node))) {
      return true;
    }
    Optional<Node> old = entry.node;
    return old.isEmpty()
        ? (name + " ").startsWith(node.service().name() + " ") && !node.isMember()
        : old.get().service().equals(node.service())
            && !old.get().isMember()
            && !old.get().isSending(now)
            && node.activity().firstSeenAt() > entry.since;
  }

  public void verify(long now) {
    verify(FindingReport::criteria, now);
  }

  /** Answers for each open finding. Call it in each evaluation. */
  public void verify(Function<FindingReport, List<Criterion>> criteriaOf, long now) {
    Map<Key, Awaited> current = new LinkedHashMap<>();
    for (FindingReport open : reporter.open(kinds::contains)) {
      List<Awaited> parts =
          criteriaOf.apply(open).stream()
              .map(it -> await(open.findingKey(), it, true, now))
              .toList();
      parts.forEach(
          it -> current.put(new Key(it.finding, it.criterion.node(), it.criterion.name()), it));
      reporter.answer(
          open.findingKey(), Health.ofAll(parts.stream().map(it -> healthOf(open, it, now))), now);
    }
    awaited = current;
  }

  private Health healthOf(FindingReport open, Awaited entry, long now) {
    if (entry.outcome == Outcome.RECOVERED) {
      return Health.recovered(now, entry.end);
    }
    boolean isHealthy = entry.outcome == Outcome.HEALTHY;
    if (now - entry.at > MAX_IDLE && (isHealthy || mayNotRecur.test(open))) {
      return Health.GONE;
    } else if (isHealthy && !entry.isIntermittent) { // a rare operation need not succeed twice
      return Health.healthy(entry.observer.activity().lastSeenAt());
    } else if (isHealthy || (entry.outcome == Outcome.UNREPORTED && !entry.observer.isRetired())) {
      return Health.healthy(entry.at);
    }
    String node = entry.criterion.node();
    return node.isEmpty() || now - entry.at <= MAX_IDLE // a successor may still show it
        ? Health.UNKNOWN
        : nodes.healthOf(open.mesh(), node, any -> Health.UNKNOWN);
  }
}
