package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.contact.ChildSpan;
import io.meshspan.diagnosis.topology.contact.Contact;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Detects clock skew from spans that are out of order with their parents on other nodes. */
public final class ClockRule implements Rule {
  private static final String KIND = KindNames.CLOCK_SKEW;

  /** Long enough for a few calls of a quiet service. */
  private static final long WINDOW = MINUTE;

  /**
   * With only one peer, wait this long for other nodes to show which of the two clocks is wrong.
   */
  private static final long WAIT = 3 * SECOND;

  private static final int MIN_VIOLATIONS = 3;

  /** A server's span may really begin after the call, if that only queued the request. */
  private static final int MIN_LATE_VIOLATIONS = 8;

  private static final int MAX_VIOLATIONS = 512;

  /** The criterion of a finding that only the age of spans has shown. */
  private static final String AGE = "age";

  private final Nodes nodes;
  private final Reporter reporter;
  private final Deque<Violation> violations = new ArrayDeque<>();

  /** The latest consistent contacts of each node in a violation: one per peer and direction. */
  private final Map<Node, Map<Peer, Contact>> inOrder = new HashMap<>();

  private final Map<Node, Long> provenAt = new HashMap<>();

  /** The open findings that contacts have shown, by the node whose contacts can end them. */
  private final Map<Node, FindingReport> alerting = new HashMap<>();

  private int fresh;

  /** A contact that shows that one clock is behind the other by at least the skew. */
  private record Violation(Node behind, Node ahead, long skew, Contact contact) {
    /**
     * Returns true if the child began after its parent ended, and false if it began before its
     * parent.
     */
    boolean isLate() {
      return contact.to().equals(ahead);
    }
  }

  private record Peer(Node node, boolean isParent) {}

  /** A node that is behind the others, or ahead of them. */
  private record Suspect(Node node, boolean isBehind) {
    Node peerIn(Violation violation) {
      return isBehind ? violation.ahead() : violation.behind();
    }

    boolean explains(Violation violation) {
      return node.equals(isBehind ? violation.behind() : violation.ahead());
    }
  }

  public ClockRule(Nodes nodes, Reporter reporter) {
    this.nodes = nodes;
    this.reporter = reporter;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.addContacts(this::onContact);
  }

  private void onContact(Contact contact) {
    ChildSpan child = contact.child();
    // Only a server span must begin after its parent. A consumer span may begin with its poll.
    boolean beginsWithCause = child.kind() == SpanKind.SERVER && !child.isLinked();
    long early = -contact.offset() - (beginsWithCause ? 0 : child.duration());
    long late =
        contact.callerWaited() >= child.duration() ? contact.offset() - contact.callerWaited() : 0;
    if (early > tolerance()) {
      add(new Violation(contact.to(), contact.from(), early, contact));
    } else if (late > Math.max(tolerance(), SECOND)) {
      add(new Violation(contact.from(), contact.to(), late, contact));
    } else if (!inOrder.isEmpty() || !alerting.isEmpty()) {
      remember(contact.from(), new Peer(contact.to(), false), contact);
      remember(contact.to(), new Peer(contact.from(), true), contact);
    }
  }

  private void add(Violation violation) {
    violations.addLast(violation);
    fresh++;
    if (violations.size() > MAX_VIOLATIONS) {
      violations.removeFirst();
    }
    inOrder.computeIfAbsent(violation.behind(), any -> new HashMap<>());
    inOrder.computeIfAbsent(violation.ahead(), any -> new HashMap<>());
  }

  private void remember(Node node, Peer peer, Contact contact) {
    FindingReport open = alerting.get(node);
    if (open != null && couldHaveShown(open, peer, contact)) {
      long at = contact.child().arrivedAt();
      reporter.answer(open.findingKey(), Health.healthy(at), at);
    }
    Map<Peer, Contact> known = inOrder.get(node);
    if (known != null && (known.size() < MAX_VIOLATIONS || known.containsKey(peer))) {
      known.put(peer, contact);
    }
  }

  /** A wrong clock may show in only one direction, and only in calls. */
  private static boolean couldHaveShown(FindingReport open, Peer peer, Contact contact) {
    return open.evidence().stream()
        .filter(span -> span.node().equals(open.subjects().get(0).text()) == peer.isParent())
        .anyMatch(span -> contact.isCall() || span.name().equals(contact.child().name()));
  }

  @Override
  public void evaluate(long now) {
    if (!violations.isEmpty()) {
      violations.removeIf(each -> now - each.contact().child().arrivedAt() > WINDOW);
      Set<Node> involved = new HashSet<>();
      violations.forEach(each -> involved.addAll(List.of(each.behind(), each.ahead())));
      inOrder.keySet().retainAll(involved);
      if (fresh > 0) {
        explainViolations(now);
      }
    }
    fresh = 0;
    provenAt.values().removeIf(at -> now - at > WINDOW);
    reportAgeOffsets(now);
    alerting.clear();
    reporter.verify(
        KIND,
        open ->
            open.cites(SpanNames.REPLICATION_PEER_STATUS)
                ? Health.UNKNOWN
                : nodes.healthOf(open, node -> healthOf(open, node), now),
        now);
  }

  private Health healthOf(FindingReport open, Node node) {
    if (open.criteria().isEmpty()) {
      alerting.put(node, open);
      return Health.UNKNOWN;
    }
    boolean isInStep =
        node.hasPeers()
            && node.sampleOfPeers().stream()
                .allMatch(peer -> Math.abs(ageOf(peer) - ageOf(node)) < MINUTE / 2);
    return node.isUp() && (isInStep || ageOf(node) == 0)
        ? Health.healthy(node.activity().lastSeenAt())
        : Health.UNKNOWN;
  }

  private long ageOf(Node node) {
    return nodes.ageOffsets().getOrDefault(node, 0L);
  }

  private void explainViolations(long now) {
    // Drop violations between nodes that have had consistent contacts since.
    violations.removeIf(this::isOutdated);
    List<Violation> unexplained = new ArrayList<>(violations);
    while (unexplained.size() >= MIN_VIOLATIONS) {
      Suspect suspect = likeliest(unexplained);
      report(suspect, unexplained.stream().filter(suspect::explains).toList(), now);
      unexplained.removeIf(suspect::explains);
    }
  }

  private boolean isOutdated(Violation violation) {
    Contact old = violation.contact();
    Contact latest = inOrder.get(old.to()).get(new Peer(old.from(), true));
    return latest != null && latest.child().arrivedAt() - old.child().arrivedAt() > 2 * WAIT;
  }

  /** Returns the node that disagrees with the most peers and agrees with the fewest. */
  private Suspect likeliest(List<Violation> unexplained) {
    Map<Suspect, List<Violation>> explained = new LinkedHashMap<>();
    for (Violation each : unexplained) {
      for (Suspect suspect :
          List.of(new Suspect(each.behind(), true), new Suspect(each.ahead(), false))) {
        explained.computeIfAbsent(suspect, any -> new ArrayList<>()).add(each);
      }
    }
    Map<Suspect, Long> scores = new HashMap<>();
    explained.forEach((suspect, own) -> scores.put(suspect, score(suspect, own)));
    return Collections.max(
        explained.keySet(),
        Comparator.<Suspect, Boolean>comparing(
                each -> reporter.isOpen(each.node().findingKey(KIND)) && scores.get(each) > 0)
            .thenComparing(scores::get));
  }

  private long score(Suspect suspect, List<Violation> own) {
    Set<Node> against = own.stream().map(suspect::peerIn).collect(Collectors.toSet());
    long since = own.get(0).contact().child().arrivedAt();
    long skew = own.stream().mapToLong(Violation::skew).max().orElseThrow();
    long agreeing =
        inOrder.get(suspect.node()).entrySet().stream()
            .filter(each -> !against.contains(each.getKey().node()))
            .filter(each -> each.getValue().child().arrivedAt() >= since)
            .filter(each -> Math.abs(each.getValue().offset()) < skew / 2)
            .map(each -> each.getKey().node())
            .distinct()
            .count();
    return against.size() - agreeing;
  }

  private void report(Suspect suspect, List<Violation> own, long now) {
    Set<Node> peers = own.stream().map(suspect::peerIn).collect(Collectors.toSet());
    ChildSpan first = own.get(0).contact().child();
    ChildSpan last = own.get(own.size() - 1).contact().child();
    boolean isProven = own.stream().filter(each -> !each.isLate()).count() >= MIN_VIOLATIONS;
    boolean isNew = now - last.arrivedAt() < FindingLog.HOLD / 2;
    if (isNew
        && (isProven || isSteady(own))
        && (peers.size() > 1 || now - first.arrivedAt() > WAIT)) {
      Node node = suspect.node();
      long skew = own.stream().mapToLong(Violation::skew).max().orElseThrow();
      long interval = (last.arrivedAt() - first.arrivedAt()) / (own.size() - 1);
      provenAt.put(node, now);
      reporter.report(
          new Detection(
              node.findingKey(KIND),
              isProven && peers.size() > 1 ? Confidence.VERY_LIKELY : Confidence.LIKELY,
              rightTime(first, own.get(0), suspect),
              rightTime(last, own.get(own.size() - 1), suspect),
              (suspect.isBehind() ? Sentence.CLOCK_BEHIND : Sentence.CLOCK_AHEAD)
                  .with(node, Duration.ofNanos(skew), peers),
              evidence(own)),
          Math.max(FindingLog.HOLD, 5 * interval),
          now);
    }
  }

  /** Returns the time of a contact by the clock that is not suspected. */
  private static long rightTime(ChildSpan child, Violation violation, Suspect suspect) {
    return child.start() - (child.node().equals(suspect.node()) ? violation.contact().offset() : 0);
  }

  /** Clock skew shifts all calls by the same amount; queueing does not. */
  private static boolean isSteady(List<Violation> own) {
    long[] offsets =
        own.stream().mapToLong(each -> Math.abs(each.contact().offset())).sorted().toArray();
    return offsets.length >= MIN_LATE_VIOLATIONS
        && offsets[offsets.length * 9 / 10] - offsets[0] < Math.max(30 * MILLI, offsets[0] / 100);
  }

  /** Prefers traces that have both spans, and so show the skew. */
  private static List<SpanRef> evidence(List<Violation> own) {
    return own.stream()
        .map(each -> each.contact().child())
        .sorted(Comparator.comparing(ChildSpan::isLinked))
        .limit(8)
        .map(ChildSpan::ref)
        .toList();
  }

  /**
   * Reports nodes whose spans arrive with a constant age. If most do, the backend's clock or a
   * Collector is the cause.
   */
  private void reportAgeOffsets(long now) {
    if (nodes.ageOffsets().isEmpty()
        || 2L * nodes.ageOffsets().size()
            >= nodes.all().stream()
                .filter(each -> each.isSending(now) || ageOf(each) != 0)
                .count()) {
      return;
    }
    nodes
        .ageOffsets()
        .forEach(
            (node, age) -> {
              // A Collector would delay the spans of all peers.
              boolean hasPunctualPeer =
                  node.sampleOfPeers().stream()
                      .anyMatch(peer -> !nodes.ageOffsets().containsKey(peer));
              if (!provenAt.containsKey(node) && (age < 0 || hasPunctualPeer)) {
                Sentence sentence = age < 0 ? Sentence.SPANS_FROM_FUTURE : Sentence.SPANS_FROM_PAST;
                reporter.report(
                    new Detection(
                        node.findingKey(KIND),
                        Confidence.LIKELY,
                        now,
                        now,
                        sentence.with(node, Duration.ofNanos(Math.abs(age))),
                        node.lastSpan().stream().toList(),
                        List.of(Criterion.of(node.name(), AGE))),
                    now);
              }
            });
  }

  private long tolerance() {
    return reporter.settings().clockTolerance().toNanos();
  }
}
