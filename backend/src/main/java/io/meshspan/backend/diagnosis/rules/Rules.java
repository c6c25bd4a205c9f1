package io.meshspan.backend.diagnosis.rules;

import io.meshspan.backend.diagnosis.finding.Evidence;
import io.meshspan.backend.diagnosis.finding.FindingKind;
import io.meshspan.backend.diagnosis.finding.FindingKinds;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Aliases;
import io.meshspan.store.Resource;
import io.meshspan.store.Span;
import io.meshspan.store.SpanKind;
import io.meshspan.store.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** All rules, and the pass over spans that feeds them. */
public final class Rules {
  /** How often {@link #evaluate} must be called. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  private final Nodes nodes = new Nodes();
  private final RecentSpans recent = new RecentSpans();
  private final ContactFinder contacts = new ContactFinder(recent, this::onContact);
  private final List<Rule> rules = new ArrayList<>();
  private final Map<String, List<Rule.Handler>> handlers = new HashMap<>();
  private final Set<String> events = new HashSet<>(Set.of(SilenceRule.LOST, SilenceRule.LEFT));
  private final SilenceRule silence;
  private final ElectionRule elections;
  private final SlowReplicaRule replicas;

  public Rules(FindingKinds kinds, FindingLog log) {
    silence = new SilenceRule(nodes, log);
    PartitionRule partitions = new PartitionRule(nodes, log);
    LinkSuspects suspects = new LinkSuspects(partitions, log, kinds);
    // Causes come before the rules that ask for them.
    rules.add(silence);
    rules.add(partitions);
    LinkStateRule linkStates = new LinkStateRule(nodes, log, suspects);
    rules.add(linkStates);
    rules.add(new MessageRule(nodes, log, recent, contacts, suspects, linkStates));
    rules.add(new ClockRule(log));
    elections = new ElectionRule(log);
    rules.add(elections);
    replicas = new SlowReplicaRule(log);
    rules.add(replicas);
    ContractRule contracts = new ContractRule(log);
    rules.add(new ContractCalls(recent, contracts));
    rules.add(contracts);
    for (FindingKind kind : kinds.byName().values()) {
      for (Evidence each : kind.sentence().isEmpty() ? List.<Evidence>of() : kind.evidence()) {
        rules.add(
            each.slow().isEmpty()
                ? new DeclaredRule(nodes, log, kind, each)
                : new SlowNodeRule(log, kind, each, SlowNodeRule.Patience.SHORT));
        events.add(each.event());
      }
    }
    kinds.spans().forEach(name -> handlers.put(name, new ArrayList<>()));
    Rule.Subscriptions spans =
        (name, handler) -> handlers.computeIfAbsent(name, any -> new ArrayList<>()).add(handler);
    rules.forEach(rule -> rule.subscribe(spans));
    for (String name : List.of("spiffe.svid_fetch", "spiffe.svid_renewal")) {
      spans.add(name, (span, node, now) -> aliasOf(span).ifPresent(id -> nodes.alias(id, node)));
    }
  }

  private static Optional<String> aliasOf(Span span) {
    return Optional.of(Attributes.text(span, "spiffe.id")).filter(id -> !id.isEmpty());
  }

  /** Continues the open findings of an earlier run of the backend. */
  public void restore(Stream<Report> open, long now) {
    open.forEach(each -> rules.forEach(rule -> rule.restore(each, now)));
  }

  /** Takes spans that arrive now. */
  public void observe(List<Span> batch, long now) {
    recent.prefetch(batch);
    for (Span span : batch) {
      observe(span, now);
    }
    contacts.joinBatch();
  }

  private void observe(Span span, long now) {
    List<Rule.Handler> subscribed = handlers.get(span.name());
    Node node = nodes.of(span, subscribed != null, now);
    if (node == null) {
      return;
    }
    node.heardAt = now;
    node.lastTrace = span.traceId();
    node.sampling.add(span.traceState(), now);
    if (node.isSilent) {
      silence.onReturn(span, node);
    }
    node.lastEnd = span.endEpochNanos();
    boolean isMessage = subscribed != null && span.name().equals(MessageRule.SPAN);
    boolean isHop = isMessage && span.kind() == SpanKind.CONSUMER;
    int tag = isHop ? MessageRule.tag(span) : span.name().hashCode();
    recent.put(span.spanId().bits(), node, span.startEpochNanos(), tag, now);
    if (span.parent().isEmpty()) {
      recent.put(RecentSpans.rootOf(span.traceId()), node, span.startEpochNanos(), tag, now);
    }
    Optional<TraceId> alias = Aliases.declaredBy(span);
    if (alias.isPresent()) {
      recent.put(alias.get().low(), node, span.startEpochNanos(), tag, now);
    }
    contacts.add(span, node, isHop, now);
    if (subscribed != null && Nodes.isCurrent(span, now)) {
      for (int i = 0; i < subscribed.size(); i++) {
        subscribed.get(i).on(span, node, now);
      }
    } else if (span.kind() == SpanKind.SERVER && Nodes.isCurrent(span, now)) {
      replicas.onRequest(span, node, now);
    }
  }

  private void onContact(Contact contact) {
    for (int i = 0; i < rules.size(); i++) {
      rules.get(i).onContact(contact);
    }
  }

  public void evaluate(long now) {
    contacts.join();
    rules.forEach(rule -> rule.evaluate(now));
  }

  /** A span without what no rule reads, to hold many of them. */
  public Span reduce(Span span, Resource resource) {
    List<Rule.Handler> subscribed = handlers.get(span.name());
    boolean isRead = subscribed != null && !subscribed.isEmpty();
    return Span.builder(span.traceId(), span.spanId(), span.name())
        .parent(span.parent())
        .kind(span.kind())
        .lasting(span.startEpochNanos(), span.endEpochNanos())
        .status(span.status())
        .traceState(span.traceState())
        .attributes(
            span.attributes().stream()
                .filter(each -> isRead || each.key().equals("mesh.node.id"))
                .toList())
        .events(span.events().stream().filter(each -> events.contains(each.name())).toList())
        .links(span.links().stream().limit(1).toList())
        .resource(resource)
        .build();
  }

  /** Whether the mesh is starting, so that the absence of findings says little. */
  public boolean isForming(long now) {
    return silence.isForming(now) || elections.isForming(now);
  }

  /** The number of nodes that are watched. */
  public int nodes() {
    return nodes.all().size();
  }

  /** The number of spans that were ignored because there are too many nodes. */
  public long ignoredSpans() {
    return nodes.ignored();
  }
}
