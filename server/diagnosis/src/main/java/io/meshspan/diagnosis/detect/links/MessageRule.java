package io.meshspan.diagnosis.detect.links;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.RecentValues;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.contact.Contact;
import io.meshspan.diagnosis.topology.contact.ContactFinder;
import io.meshspan.diagnosis.topology.contact.RecentSpans;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeActivity;
import io.meshspan.diagnosis.topology.node.NodePair;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Follows messages from hop to hop, and finds those that are lost ({@code drop}), slow ({@code
 * delay}) or sent back ({@code routing-loop}). Needs no reports about links.
 */
public final class MessageRule implements Rule {
  public static final String SPAN = SpanNames.MESH_MESSAGE_FORWARD;

  private static final int MAX_PENDING = 20_000;

  /** How long a message may take, besides the usual gaps of its receiver. */
  private static final long TRANSIT = 4 * SECOND;

  private static final long WINDOW = 16 * SECOND;

  /** A healthy link also loses or delays a single message. */
  private static final int MIN_EVENTS = 3;

  private static final int MIN_HOPS = 20;

  /** Under load, many links of a mesh are slow. */
  private static final int MAX_SLOW_LINKS = 2;

  private static final String LATENCY = "latency";

  private final Nodes nodes;
  private final Reporter reporter;
  private final RecentSpans recent;
  private final ContactFinder contacts;
  private final LinkFaultFilter linkFaults;
  private final LinkStateRule reported;
  private final Deque<Sent> pending = new ArrayDeque<>();
  private final BoundedMap<NodePair, Traffic> links;

  /** The links with a slow or lost message that has not been evaluated. */
  private final Set<Traffic> suspicious = new LinkedHashSet<>();

  private final Deque<Sent> returned = new ArrayDeque<>();
  private final List<Sent> forwarded = new ArrayList<>();

  private record Sent(long id, long parent, int tag, Node from, Node to, long at, SpanRef span) {}

  /** The messages of a link. */
  private static final class Traffic {
    final NodePair pair;
    final RecentValues usualLosses = new RecentValues(256);
    final RecentValues usualNanos = new RecentValues(128);
    final Deque<Outcome> outcomes = new ArrayDeque<>();

    /** Slow messages since the last usual one. */
    final List<Contact> slow = new ArrayList<>();

    long slowAbove = Long.MAX_VALUE;
    boolean hasNewLoss;
    long usedAt;
    long fastAt = NEVER;
    int hops;

    Traffic(NodePair pair) {
      this.pair = pair;
    }
  }

  private record Outcome(long at, boolean isLost, SpanRef span) {}

  public MessageRule(
      Nodes nodes,
      Reporter reporter,
      RecentSpans recent,
      ContactFinder contacts,
      LinkFaultFilter linkFaults,
      LinkStateRule reported,
      Runnable onActiveDropped) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.links = new BoundedMap<>(NodePair.MAX_PAIRS, link -> link.usedAt, onActiveDropped);
    this.recent = recent;
    this.contacts = contacts;
    this.linkFaults = linkFaults;
    this.reported = reported;
  }

  /**
   * Returns a hash that is equal for a CONSUMER span and a child PRODUCER span that sends the same
   * message back. A reply is in the same trace, but has another message id.
   */
  public static int tag(Span span) {
    String neighbour =
        span.kind() == SpanKind.CONSUMER
            ? AttributeNames.MESH_PREVIOUS_HOP_ID
            : AttributeNames.MESH_NEXT_HOP_ID;
    return 31 * Attributes.text(span, neighbour).hashCode()
        + Attributes.text(span, AttributeNames.MESSAGING_MESSAGE_ID).hashCode();
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SPAN, this::onMessage);
    spans.addContacts(this::onContact);
  }

  private void onMessage(Span span, Node node, long now) {
    if (span.kind() != SpanKind.PRODUCER
        || span.failed()
        || !reporter.admits(pending.size(), MAX_PENDING)) {
      return;
    }
    Node next =
        nodes.find(node, Attributes.text(span, AttributeNames.MESH_NEXT_HOP_ID)).orElse(null);
    if (next != null && !next.equals(node) && next.sampling().keeps(span.traceId())) {
      long parent = SpanKeys.ofParent(span);
      Sent sent =
          new Sent(
              SpanKeys.of(span), parent, tag(span), node, next, now, SpanRef.of(span, node.name()));
      pending.addLast(sent);
      if (parent != 0) {
        forwarded.add(sent);
      }
    }
  }

  private Traffic traffic(NodePair pair, long now) {
    Traffic link = links.getOrAdd(pair, Traffic::new, now);
    link.usedAt = now;
    return link;
  }

  private void onContact(Contact contact) {
    if (contact.child().isHop() && contact.from().mesh().equals(contact.to().mesh())) {
      measure(
          traffic(NodePair.of(contact.from(), contact.to()), contact.child().arrivedAt()), contact);
    }
  }

  private void measure(Traffic link, Contact hop) {
    if (hop.offset() <= link.slowAbove) {
      link.slow.clear();
      link.fastAt = hop.child().arrivedAt();
      link.usualNanos.add(Math.max(0, hop.offset()));
      if (++link.hops == MIN_HOPS
          || (link.hops > MIN_HOPS && link.hops % (link.hops < 128 ? 16 : 128) == 0)) {
        link.slowAbove = 2 * link.usualNanos.quantile(0.95) + 60 * MILLI;
      }
    } else {
      link.slow.add(hop);
      suspicious.add(link);
      if (link.slow.size() > 64) {
        link.slow.remove(1);
      }
    }
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    findLoops(now);
    while (!pending.isEmpty()
        && now - pending.peekFirst().at()
            > TRANSIT + 2 * Math.min(pending.peekFirst().to().activity().longestGap(), WINDOW)) {
      checkArrival(pending.removeFirst(), now);
    }
    Map<MeshId, List<Traffic>> slow = new HashMap<>();
    for (Traffic link : suspicious) {
      findLoss(link.pair, link, now);
      if (link.hops >= MIN_HOPS
          && isSlow(link, now)
          && isSteady(link.pair, link.slow.get(0).at())
          && !linkFaults.isExplained(link.pair, now)) {
        slow.computeIfAbsent(link.pair.low().mesh(), any -> new ArrayList<>()).add(link);
      }
    }
    suspicious.removeIf(link -> link.slow.isEmpty() || now - link.usedAt > WINDOW);
    slow.values().stream()
        .filter(MessageRule::areUnrelated)
        .flatMap(List::stream)
        .forEach(link -> reportDelay(link, now));
    verify(KindNames.DROP, (open, link) -> lossOf(link, now), now);
    verify(KindNames.DELAY, (open, link) -> delayOf(open, link, now), now);
    reporter.verify(
        KindNames.ROUTING_LOOP,
        open -> nodes.healthOf(open, node -> routingOf(node, now), now),
        now);
  }

  private void verify(String kind, BiFunction<FindingReport, Traffic, Health> check, long now) {
    reporter.verify(
        kind,
        SPAN,
        open ->
            nodes.healthOfLink(
                open, pair -> check.apply(open, links.getOrAdd(pair, Traffic::new, now))),
        now);
  }

  private static Health lossOf(Traffic link, long now) {
    Outcome last = link.outcomes.peekLast();
    if (last == null || last.at() < now) {
      return Health.UNKNOWN;
    }
    boolean isLossy =
        link.outcomes.stream().filter(Outcome::isLost).count() * 5 >= link.outcomes.size();
    return !isLossy ? Health.healthy(now) : last.isLost() ? Health.FAULTY : Health.UNKNOWN;
  }

  /** Also keeps the link's threshold at its value from before the fault. */
  private static Health delayOf(FindingReport open, Traffic link, long now) {
    open.criteria().stream()
        .filter(each -> each.name().equals(LATENCY))
        .forEach(each -> link.slowAbove = each.number());
    if (link.slow.isEmpty() && link.slowAbove != Long.MAX_VALUE) {
      return Health.healthy(link.fastAt);
    }
    return isSlow(link, now) ? Health.FAULTY : Health.UNKNOWN;
  }

  /** A node that is sent messages, and returns none, is in no loop. */
  private Health routingOf(Node node, long now) {
    if (returned.stream().anyMatch(each -> each.from().equals(node) && now - each.at() < SECOND)) {
      return Health.FAULTY;
    }
    boolean getsMessages = pending.stream().anyMatch(each -> each.to().equals(node));
    return getsMessages && node.isSending(now) ? Health.healthy(now) : Health.UNKNOWN;
  }

  @Override
  public void accept(FindingReport accepted, long now) {
    Predicate<Traffic> isAccepted =
        link -> link.pair.findingKey(accepted.kind()).equals(accepted.findingKey());
    links.values().removeIf(isAccepted);
    suspicious.removeIf(isAccepted);
  }

  /** Slow links with a common node show that this node is busy. */
  private static boolean areUnrelated(List<Traffic> slow) {
    return slow.size() <= MAX_SLOW_LINKS
        && slow.stream().flatMap(link -> link.pair.nodes().stream()).distinct().count()
            == 2L * slow.size();
  }

  private void checkArrival(Sent sent, long now) {
    int slot = recent.find(sent.id());
    NodePair pair = NodePair.of(sent.from(), sent.to());
    if (slot == RecentSpans.MISSING || !contacts.isCompleteSince(sent.at() - WINDOW)) {
      return;
    }
    boolean isLost = !recent.hasRemoteChild(slot);
    // Skip delivered messages in that time too, or the baseline would be biased.
    if (!isSteady(pair, sent.at()) || (isLost && linkFaults.isExplained(pair, now))) {
      return;
    }
    Traffic link = traffic(pair, now);
    link.outcomes.addLast(new Outcome(now, isLost, sent.span()));
    while (link.outcomes.size() > 64 || now - link.outcomes.peekFirst().at() > WINDOW) {
      age(pair, link);
    }
    if (isLost) {
      link.hasNewLoss = true;
      suspicious.add(link);
    }
  }

  /** Returns true if no known fault can have affected a message since this time. */
  private boolean isSteady(NodePair pair, long since) {
    long from = since - TRANSIT;
    return pair.low().steadySince() < from
        && pair.high().steadySince() < from
        && Math.max(
                pair.low().activity().samplingReducedAt(),
                pair.high().activity().samplingReducedAt())
            < from
        && !reported.wasFaultyAfter(pair, from);
  }

  /** Moves the oldest outcome to the baseline, unless it is part of a fault. */
  private void age(NodePair pair, Traffic link) {
    boolean isLost = link.outcomes.removeFirst().isLost();
    if (!isLost || !reporter.isOpen(pair.findingKey(KindNames.DROP))) {
      link.usualLosses.add(isLost ? 1 : 0);
    }
  }

  private void findLoss(NodePair pair, Traffic link, long now) {
    if (!link.hasNewLoss) {
      return;
    }
    link.hasNewLoss = false;
    List<Outcome> lost = link.outcomes.stream().filter(Outcome::isLost).toList();
    if (lost.size() >= MIN_EVENTS
        && lost.size() * 5 >= link.outcomes.size()
        && link.usualLosses.chanceOf(each -> each == 1, lost.size(), link.outcomes.size()) < 1e-4) {
      NodeActivity clock = pair.low().activity();
      reporter.report(
          new Detection(
              pair.findingKey(KindNames.DROP),
              Confidence.LIKELY,
              clock.spanTime(lost.get(0).at() - TRANSIT),
              clock.spanTime(now - TRANSIT),
              Sentence.MESSAGES_LOST.with(pair.nodes(), lost.size(), link.outcomes.size()),
              lost.stream().map(Outcome::span).toList(),
              List.of(new Criterion("", "loss", "", true))),
          now);
    }
  }

  /** A wrong clock makes only one direction look slow. */
  private static boolean isSlow(Traffic link, long now) {
    if (link.slow.size() < MIN_EVENTS) {
      return false;
    }
    Contact first = link.slow.get(0);
    long last = link.slow.get(link.slow.size() - 1).at();
    return now - last < 2 * SECOND
        && last - first.at() > 2 * SECOND
        && link.slow.stream().anyMatch(each -> !each.from().equals(first.from()));
  }

  private void reportDelay(Traffic link, long now) {
    long fastest = link.slow.stream().mapToLong(Contact::offset).min().orElseThrow();
    reporter.report(
        new Detection(
            link.pair.findingKey(KindNames.DELAY),
            Confidence.LIKELY,
            link.slow.get(0).child().start(),
            link.slow.get(link.slow.size() - 1).child().start(),
            Sentence.MESSAGES_SLOW.with(
                link.pair.nodes(),
                Duration.ofNanos(fastest),
                Duration.ofNanos(link.usualNanos.quantile(0.5))),
            link.slow.stream().limit(8).map(each -> each.child().ref()).toList(),
            List.of(new Criterion("", LATENCY, "" + link.slowAbove, true))),
        now);
  }

  private void findLoops(long now) {
    int before = returned.size();
    for (Sent sent : forwarded) {
      int slot = recent.find(sent.parent());
      if (slot != RecentSpans.MISSING
          && recent.tag(slot) == sent.tag()
          && recent.node(slot).equals(sent.from())) {
        returned.addLast(sent);
      }
    }
    forwarded.clear();
    if (returned.size() == before) {
      return;
    }
    while (returned.size() > 256 || now - returned.peekFirst().at() > WINDOW) {
      returned.removeFirst();
    }
    // While routes change, many nodes return a message once.
    Node node = returned.peekLast().from();
    List<Sent> own = returned.stream().filter(each -> each.from().equals(node)).toList();
    if (own.size() >= MIN_EVENTS
        && own.size()
            >= 0.7
                * returned.stream().filter(each -> each.from().mesh().equals(node.mesh())).count()
        && own.get(own.size() - 1).at() - own.get(0).at() > SECOND
        && node.isPastStartup(now)
        && !reported.hasRecoveredSince(own.get(0).at() - TRANSIT)) {
      reporter.report(
          new Detection(
              node.findingKey(KindNames.ROUTING_LOOP),
              Confidence.VERY_LIKELY,
              node.activity().spanTime(own.get(0).at()),
              node.activity().spanTime(now),
              Sentence.ROUTING_LOOP.with(node),
              own.stream().map(Sent::span).toList()),
          now);
      // Routes change on all nodes when any link fails.
      reporter
          .topology()
          .dependsOn(
              node.findingKey(KindNames.ROUTING_LOOP), List.of(Place.ofCluster(node.mesh())));
    }
  }
}
