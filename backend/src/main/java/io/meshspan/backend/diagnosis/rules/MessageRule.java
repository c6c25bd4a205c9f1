package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.MILLI;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.SpanId;
import io.meshspan.store.SpanKind;
import io.meshspan.store.TraceId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows messages from hop to hop, and finds those that are lost ({@code drop}), slow ({@code
 * delay}) or sent back ({@code routing-loop}). Needs no reports about links.
 */
final class MessageRule implements Rule {
  static final String SPAN = "mesh.message_forward";

  private static final int MAX_PENDING = 20_000;

  /** How long a message may take, besides the usual gaps of its receiver. */
  private static final long TRANSIT = 4 * SECOND;

  private static final long WINDOW = 16 * SECOND;
  private static final int MIN_EVENTS = 3;

  private final Nodes nodes;
  private final FindingLog log;
  private final RecentSpans recent;
  private final ContactFinder contacts;
  private final LinkSuspects suspects;
  private final LinkStateRule reported;
  private final Deque<Sent> pending = new ArrayDeque<>();
  private final Map<Pair, Traffic> links = new HashMap<>();
  private final Deque<Sent> returned = new ArrayDeque<>();
  private final List<Sent> forwarded = new ArrayList<>();

  private record Sent(long id, long parent, int tag, Node from, Node to, long at, TraceId trace) {}

  /** The messages of a link. */
  private static final class Traffic {
    final Samples usualLosses = new Samples(256);
    final Samples usualNanos = new Samples(128);
    final Deque<Outcome> outcomes = new ArrayDeque<>();

    /** Slow messages since the last usual one. */
    final List<Contact> slow = new ArrayList<>();

    long slowAbove = Long.MAX_VALUE;
    boolean hasNewLoss;
  }

  private record Outcome(long at, boolean isLost, TraceId trace) {}

  MessageRule(
      Nodes nodes,
      FindingLog log,
      RecentSpans recent,
      ContactFinder contacts,
      LinkSuspects suspects,
      LinkStateRule reported) {
    this.nodes = nodes;
    this.log = log;
    this.recent = recent;
    this.contacts = contacts;
    this.suspects = suspects;
    this.reported = reported;
  }

  /**
   * Equal for a CONSUMER span, and a PRODUCER span below it that returns the message. A reply is in
   * the same trace, but has another id.
   */
  static int tag(Span span) {
    String neighbour =
        span.kind() == SpanKind.CONSUMER ? "mesh.previous_hop.id" : "mesh.next_hop.id";
    return 31 * Attributes.text(span, neighbour).hashCode()
        + Attributes.text(span, "messaging.message.id").hashCode();
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SPAN, this::onMessage);
  }

  private void onMessage(Span span, Node node, long now) {
    if (span.kind() != SpanKind.PRODUCER || span.failed() || pending.size() >= MAX_PENDING) {
      return;
    }
    Node next = nodes.named(Attributes.text(span, "mesh.next_hop.id"), false, now);
    if (next != null && !next.equals(node) && next.sampling.keeps(span.traceId())) {
      long parent = span.parent().map(SpanId::bits).orElse(0L);
      Sent sent =
          new Sent(span.spanId().bits(), parent, tag(span), node, next, now, span.traceId());
      pending.addLast(sent);
      if (parent != 0) {
        forwarded.add(sent);
      }
    }
  }

  private Optional<Traffic> traffic(Pair pair) {
    return Optional.ofNullable(
        links.size() < Pair.MAX_PAIRS
            ? links.computeIfAbsent(pair, any -> new Traffic())
            : links.get(pair));
  }

  @Override
  public void onContact(Contact contact) {
    if (contact.isHop()) {
      traffic(Pair.of(contact.from(), contact.to())).ifPresent(link -> measure(link, contact));
    }
  }

  private static void measure(Traffic link, Contact hop) {
    if (hop.offset() <= link.slowAbove) {
      link.slow.clear();
      link.usualNanos.add(Math.max(0, hop.offset()));
    } else {
      link.slow.add(hop);
      if (link.slow.size() > 64) {
        link.slow.remove(1);
      }
    }
  }

  @Override
  public void evaluate(long now) {
    findLoops(now);
    while (!pending.isEmpty()
        && now - pending.peekFirst().at()
            > TRANSIT + 2 * Math.min(pending.peekFirst().to().longestGap(), WINDOW)) {
      judge(pending.removeFirst(), now);
    }
    links.keySet().removeIf(Pair::isRetired);
    List<Pair> slow = new ArrayList<>();
    links.forEach(
        (pair, link) -> {
          findLoss(pair, link, now);
          if (link.usualNanos.size() >= 20) {
            link.slowAbove = 2 * link.usualNanos.quantile(0.95) + 60 * MILLI;
          }
          if (isSlow(link, now)
              && isSteady(pair, link.slow.get(0).at())
              && !suspects.isExplained(pair, now)) {
            slow.add(pair);
          }
        });
    if (slow.size() == 1) { // under load, many are slow
      reportDelay(slow.get(0), now);
    }
  }

  private void judge(Sent sent, long now) {
    int slot = recent.find(sent.id());
    Pair pair = Pair.of(sent.from(), sent.to());
    if (slot == RecentSpans.MISSING || !contacts.isCompleteSince(sent.at() - WINDOW)) {
      return;
    }
    boolean isLost = !recent.hasRemoteChild(slot);
    // Messages that arrive meanwhile are left out too, or the baseline would be too good.
    if (!isSteady(pair, sent.at()) || (isLost && suspects.isExplained(pair, now))) {
      return;
    }
    traffic(pair)
        .ifPresent(
            link -> {
              link.outcomes.addLast(new Outcome(now, isLost, sent.trace()));
              link.hasNewLoss |= isLost;
              if (link.outcomes.size() > 64) {
                age(pair, link);
              }
            });
  }

  /** Whether no known fault can have met a message since this time. */
  private boolean isSteady(Pair pair, long since) {
    long from = since - TRANSIT;
    return pair.low().steadySince() < from
        && pair.high().steadySince() < from
        && Math.max(pair.low().thinnedAt, pair.high().thinnedAt) < from
        && !reported.wasFaultyAfter(pair, from);
  }

  /** Moves the oldest outcome to the baseline, unless it is part of a fault. */
  private void age(Pair pair, Traffic link) {
    boolean isLost = link.outcomes.removeFirst().isLost();
    if (!isLost || !log.isOpen("drop", pair.subjects())) {
      link.usualLosses.add(isLost ? 1 : 0);
    }
  }

  private void findLoss(Pair pair, Traffic link, long now) {
    while (!link.outcomes.isEmpty() && now - link.outcomes.peekFirst().at() > WINDOW) {
      age(pair, link);
    }
    if (!link.hasNewLoss) {
      return;
    }
    link.hasNewLoss = false;
    List<Outcome> lost = link.outcomes.stream().filter(Outcome::isLost).toList();
    if (lost.size() >= MIN_EVENTS
        && lost.size() * 5 >= link.outcomes.size()
        && link.usualLosses.chanceOf(each -> each == 1, lost.size(), link.outcomes.size()) < 1e-4) {
      String sentence =
          "%s loses messages: %d of the last %d did not arrive."
              .formatted(pair.link(), lost.size(), link.outcomes.size());
      log.report(
          new Report(
              "drop",
              pair.subjects(),
              lost.get(0).at() - TRANSIT,
              Confidence.LIKELY,
              sentence,
              lost.stream().map(Outcome::trace).toList()),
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

  private void reportDelay(Pair pair, long now) {
    Traffic link = links.get(pair);
    long fastest = link.slow.stream().mapToLong(Contact::offset).min().orElseThrow();
    String sentence =
        "%s is slow: a message takes %s, usually %s."
            .formatted(pair.link(), Times.text(fastest), Times.text(link.usualNanos.quantile(0.5)));
    log.report(
        new Report(
            "delay",
            pair.subjects(),
            link.slow.get(0).at(),
            Confidence.LIKELY,
            sentence,
            link.slow.stream().map(Contact::trace).toList()),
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
        && own.size() >= 0.7 * returned.size()
        && own.get(own.size() - 1).at() - own.get(0).at() > SECOND
        && node.isSettled(now)
        && !reported.hasRecoveredSince(own.get(0).at() - TRANSIT)) {
      String sentence = node.name + " sends messages back to the neighbour they came from.";
      log.report(
          new Report(
              "routing-loop",
              List.of(node.name),
              own.get(0).at(),
              Confidence.VERY_LIKELY,
              sentence,
              own.stream().map(Sent::trace).toList()),
          now);
    }
  }
}
