package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.detect.declared.Agreements.number;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.detect.SpanRule;
import io.meshspan.diagnosis.detect.declared.Agreements.Claim;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Observations;
import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes the spans of one declared invariant to its comparison, and verifies its alerts. */
public final class InvariantRule implements SpanRule {
  /**
   * How much a rule remembers.
   *
   * @param blindSpotNanos how long it reports that it could not compare two hashes
   */
  public record Memory(int keys, int groups, long blindSpotNanos) {
    /** At a hundred keys a second, this remembers the last 100 s. */
    public static final Memory LIVE = new Memory(10_000, 2_000, 10 * MINUTE);

    /** All spans of a recording are in memory anyway. */
    public static final Memory ALL =
        new Memory(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  private final FindingKind kind;
  private final Evidence evidence;
  private final Invariant invariant;
  private final Nodes nodes;
  private final Memory memory;
  private final Comparison comparison;
  private final ViolationReporter violations;
  private final BoundedMap<FindingKey, ComparedGroup> groups;
  private final Runnable onDropped;
  private final Reporter reporter;
  private final Observations peaks;
  private final Map<FindingKey, Agreements> alerts = new HashMap<>();
  private long evaluatedAt;

  /** The evidence must have an invariant. */
  public InvariantRule(
      FindingKind kind,
      Evidence evidence,
      Nodes nodes,
      Reporter reporter,
      Memory memory,
      Runnable onDropped) {
    this.kind = kind;
    this.evidence = evidence;
    this.invariant = evidence.invariant().orElseThrow();
    this.nodes = nodes;
    this.memory = memory;
    this.onDropped = onDropped;
    this.reporter = reporter;
    this.peaks = new Observations(List.of(kind.name()), nodes, reporter, any -> true);
    this.groups = new BoundedMap<>(memory.groups(), each -> each.usedAt, onDropped);
    this.violations = new ViolationReporter(kind, invariant, nodes, reporter, this::criteriaOf);
    this.comparison =
        switch (invariant.type()) {
          case UNIQUE -> new UniqueValues(reporter, isPerNode(), memory.keys(), onDropped);
          case CONVERGES ->
              new ConvergingValues(
                  kind.same(), !invariant.members().isEmpty(), reporter, memory.keys(), onDropped);
          case NEVER_DECREASES ->
              new RisingValues(kind.name(), invariant, memory.keys(), onDropped);
          case NEVER_STALE -> new FreshValues(memory.keys(), onDropped);
        };
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(evidence.span(), this);
    String family = evidence.span().replaceFirst("\\..*", ".");
    reporter.kinds().byName().values().stream()
        .filter(reporter.kinds()::declaresNamesOf)
        .flatMap(each -> each.evidence().stream())
        .filter(each -> each.span().startsWith(family) && !each.span().equals(evidence.span()))
        .filter(each -> each.invariant().filter(this::isStatusOfGroup).isPresent())
        .forEach(each -> spans.add(each.span(), this::onStatus));
  }

  private boolean isStatusOfGroup(Invariant other) {
    return other.type() == InvariantType.CONVERGES && other.group().equals(invariant.group());
  }

  /** Members that only report their status, as followers do, show that the group goes on. */
  private void onStatus(Span span, Node node, long now) {
    SpanReport report = new SpanReport(evidence, span, List.of(), node, now);
    ComparedGroup group = groups.size() == 0 ? null : groups.get(findingKeyOf(report));
    if (group != null && !node.isWatched()) {
      var unused = senderOf(report, group);
    }
  }

  private static ComparedProcess senderOf(SpanReport report, ComparedGroup group) {
    String memberId = textOf(report.get(AttributeNames.MESH_MEMBER_ID));
    long end = Times.bounded(report.span().endEpochNanos());
    return group.onSpan(report.node().run(), memberId, end, report.at());
  }

  @Override
  public void on(Span span, Node node, long now) {
    SpanReport report = new SpanReport(evidence, span, List.of(), node, now);
    String value = textOf(report.get(invariant.attribute()));
    if (value.isEmpty()
        && invariant.type() == InvariantType.UNIQUE
        && invariant.members().isEmpty()) {
      return; // most senders of a frequent span do not opt in
    }
    List<String> per = keyOf(report);
    // A watcher repeats what one server has told it, in the name of all.
    if (node.isWatched() || !evidence.hasKindOf(span) || per.contains("")) {
      return;
    }
    ComparedGroup group =
        groups.getOrAdd(findingKeyOf(report), key -> new ComparedGroup(key, onDropped), now);
    long end = Times.bounded(span.endEpochNanos());
    ComparedProcess sender = senderOf(report, group);
    if (!invariant.members().isEmpty()) {
      group.memberships.add(sender, Attributes.texts(span, invariant.members()), nodes, now);
    }
    boolean hasValue =
        !value.isEmpty() && !sender.isOutsider && evidence.test(report::get, kind.limits());
    observe(report, group, hasValue || invariant.type() == InvariantType.UNIQUE ? value : "", end);
    if (!hasValue) {
      comparison.addNone(new Comparison.Key(group, per, group.run), sender, end);
      return;
    }
    boolean isWrite = invariant.writes().stream().anyMatch(it -> it.test(report::get));
    ReportedValue reported =
        new ReportedValue(value, sender, end, now, SpanRef.of(span, node.name()), isWrite);
    if (!hasRuns() || group.addRising(indexOf(report), span.startEpochNanos(), reported)) {
      comparison.add(new Comparison.Key(group, per, group.run), reported, report);
    }
  }

  private boolean isPerNode() {
    return invariant.type() == InvariantType.UNIQUE
        && invariant.per().contains(AttributeNames.MESH_NODE_ID);
  }

  private boolean hasRuns() {
    return kind.isRising() && invariant.type() == InvariantType.UNIQUE;
  }

  private List<String> keyOf(SpanReport report) {
    return invariant.per().stream().map(key -> textOf(report.get(key))).toList();
  }

  /** The key if it is one integer, and so has an order; else NaN. */
  private double indexOf(SpanReport report) {
    AttributeValue key = invariant.per().size() == 1 ? report.get(invariant.per().get(0)) : null;
    return key instanceof AttributeValue.LongValue ? Attributes.number(key) : Double.NaN;
  }

  /** Also a follower shows who leads a term, although it cannot violate {@code unique}. */
  private void observe(SpanReport report, ComparedGroup group, String value, long end) {
    Node node = report.node();
    if (!peaks.isEmpty() && !value.isEmpty()) {
      String name = nameOfPeak(report);
      peaks.add(
          node,
          it -> it.name().equals(name) && number(value) >= number(it.value()),
          Outcome.HEALTHY,
          end,
          report.at());
    }
    alerts.forEach(
        (key, alert) -> {
          if (key.equals(group.findingKey)) {
            double index = hasRuns() ? Double.NaN : indexOf(report);
            alert.add(node.name(), keyOf(report), index, value, end, report.at());
          } else if (invariant.type() != InvariantType.UNIQUE && key.mesh().equals(node.mesh())) {
            alert.addOfOtherGroup(node.name(), report.at());
          }
        });
  }

  private String name() {
    return evidence.span() + " with " + invariant.attribute();
  }

  private String nameOfPeak(SpanReport report) {
    return name() + " " + textOf(report.get(invariant.group())) + keyOf(report);
  }

  private List<Criterion> criteriaOf(Comparison.Violation violation) {
    if (invariant.type().isOrdered()) {
      String node = violation.example().node().name();
      String peak = violation.values().get(0).value();
      return List.of(new Criterion(node, nameOfPeak(violation.example()), peak, false));
    }
    double index = hasRuns() ? Double.NaN : indexOf(violation.example());
    ComparedGroup group = violation.group();
    boolean isShared =
        invariant.type() == InvariantType.UNIQUE
            ? 4 * group.sharedKeys > group.keys
            : violation.values().stream().map(group.memberships::clusterOf).distinct().count() == 1;
    return violation.values().stream()
        .map(it -> new Claim(it.node().name(), violation.until(), index, isShared, it.value()))
        .map(each -> each.toCriterion(name()))
        .toList();
  }

  private FindingKey findingKeyOf(SpanReport report) {
    String name = textOf(report.get(invariant.group()));
    List<Subject> subjects =
        name.isEmpty()
            ? List.of(Subject.Whole.MESH)
            : List.of(Subject.Whole.MESH, new Subject.OfGroup(name));
    return new FindingKey(report.node().mesh(), kind.name(), subjects);
  }

  /** A short text that tells values apart; "" for none. The order of a list does not count. */
  private static String textOf(AttributeValue value) {
    String whole =
        value instanceof AttributeValue.ArrayValue list
            ? list.values().stream().map(it -> it.text()).sorted().collect(Collectors.joining(", "))
            : value == null ? "" : value.text();
    String shown = SpanReport.text(new AttributeValue.StringValue(whole));
    if (value instanceof AttributeValue.DoubleValue && whole.endsWith(".0")) {
      return whole.substring(0, whole.length() - 2); // other languages send 7.0 as 7
    }
    return shown.equals(whole) ? whole : shown + " #" + Integer.toHexString(whole.hashCode());
  }

  @Override
  public void evaluate(long now) {
    evaluatedAt = now;
    violations.report(comparison.violations(now), now);
    if (invariant.type().isOrdered()) {
      peaks.verify(
          it ->
              it.criteria().stream().filter(each -> each.name().startsWith(name() + " ")).toList(),
          now);
      return;
    }
    alerts.keySet().removeIf(key -> !reporter.isOpen(key));
    reporter.verify(kind.name(), open -> healthOf(open, now), now);
  }

  @Override
  public void finish(long now) {
    if (comparison instanceof RisingValues || isPerNode()) {
      violations.report(comparison.violations(now + RisingValues.RESTART_CONFIRMED_AFTER), now);
    }
  }

  private Health healthOf(FindingReport open, long now) {
    List<Claim> claims = claimsOf(open);
    if (claims.isEmpty()) {
      return Health.UNKNOWN;
    }
    FindingKey key = open.findingKey();
    Agreements alert = alerts.computeIfAbsent(key, any -> new Agreements(nodes, key.mesh(), now));
    alert.setClaims(claims, now);
    ComparedGroup group = groups.get(key);
    if (group != null && !invariant.members().isEmpty()) {
      claims.stream()
          .filter(Claim::isShared)
          .flatMap(it -> nodes.named(key.mesh(), it.node()).stream())
          .forEach(group.memberships::addOfAlert);
    }
    return invariant.type() == InvariantType.UNIQUE
        ? alert.ofUnique(open.since(), now)
        : alert.ofConverging(reporter.limits(key), invariant.members().isEmpty(), now);
  }

  /** An alert of the last release, or of a rule that has changed since, has only its evidence. */
  private List<Claim> claimsOf(FindingReport open) {
    List<Claim> own =
        open.criteria().stream().filter(it -> it.name().equals(name())).map(Claim::of).toList();
    if (invariant.type() == InvariantType.CONVERGES && own.stream().anyMatch(Claim::isShared)) {
      return own.stream().filter(Claim::isShared).toList(); // the others may be a second cluster
    }
    boolean isOneCluster = open.confidence() == kind.confidence();
    return !own.isEmpty() || open.isHint() || kind.evidence().size() > 1
        ? own
        : open.evidence().stream()
            .map(each -> new Claim(each.node(), open.since(), 0, isOneCluster, each.node()))
            .toList();
  }

  @Override
  public Stream<BlindSpot> blindSpots() {
    return groups.values().stream()
        .filter(each -> each.unknownKeyAt > Math.max(NEVER, evaluatedAt - memory.blindSpotNanos()))
        .limit(1)
        .map(any -> BlindSpot.ofHashes(kind.name(), invariant.attribute()));
  }
}
