package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.detect.SpanRule;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes the spans of one declared invariant to its comparison. */
public final class InvariantRule implements SpanRule {
  private static final int MAX_GROUPS = 2_000;

  /** Long enough to notice the blind spot of a rare span. */
  private static final long UNKNOWN_KEY_SHOWN_FOR = 10 * MINUTE;

  private final FindingKind kind;
  private final Evidence evidence;
  private final Invariant invariant;
  private final Nodes nodes;
  private final Comparison comparison;
  private final ViolationReporter violations;
  private final BoundedMap<FindingKey, ComparedGroup> groups;
  private final Runnable onDropped;
  private long evaluatedAt;

  /** The evidence must have an invariant. */
  public InvariantRule(
      FindingKind kind, Evidence evidence, Nodes nodes, Reporter reporter, Runnable onDropped) {
    this.kind = kind;
    this.evidence = evidence;
    this.invariant = evidence.invariant().orElseThrow();
    this.nodes = nodes;
    this.onDropped = onDropped;
    this.groups = new BoundedMap<>(MAX_GROUPS, each -> each.usedAt, onDropped);
    this.violations = new ViolationReporter(kind, invariant, nodes, reporter);
    this.comparison =
        switch (invariant.type()) {
          case UNIQUE -> new UniqueValues(reporter, onDropped);
          case CONVERGES -> new ConvergingValues(kind.same(), reporter, onDropped);
          case NEVER_DECREASES -> new RisingValues(kind.name(), invariant, onDropped);
        };
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(evidence.span(), this);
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
    List<String> per = invariant.per().stream().map(key -> textOf(report.get(key))).toList();
    // A watcher repeats what one server has told it, in the name of all.
    if (node.isWatched() || !evidence.hasKindOf(span) || per.contains("")) {
      return;
    }
    ComparedGroup group = groupOf(textOf(report.get(invariant.group())), node, now);
    long end = Times.bounded(span.endEpochNanos());
    String memberId = textOf(report.get(AttributeNames.MESH_MEMBER_ID));
    ComparedProcess sender = group.onSpan(node.run(), memberId, end, now);
    if (!invariant.members().isEmpty()) {
      group.memberships.add(sender, Attributes.texts(span, invariant.members()), nodes, now);
    }
    Comparison.Key key = new Comparison.Key(group, per);
    if (value.isEmpty() || sender.isOutsider || !evidence.test(report::get, kind.limits())) {
      comparison.addNone(key, sender, end);
    } else {
      SpanRef ref = SpanRef.of(span, node.name());
      comparison.add(key, new ReportedValue(value, sender, end, now, ref), report);
    }
  }

  private ComparedGroup groupOf(String name, Node node, long now) {
    List<Subject> subjects =
        name.isEmpty()
            ? List.of(Subject.Whole.MESH)
            : List.of(Subject.Whole.MESH, new Subject.OfGroup(name));
    FindingKey key = new FindingKey(node.mesh(), kind.name(), subjects);
    if (!name.isEmpty() && groups.get(key) != null && groups.get(key).hasEnded(now)) {
      groups.remove(key);
    }
    return groups.getOrAdd(key, any -> new ComparedGroup(key, onDropped), now);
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
  }

  @Override
  public Stream<BlindSpot> blindSpots() {
    return groups.values().stream()
        .filter(each -> each.unknownKeyAt > evaluatedAt - UNKNOWN_KEY_SHOWN_FOR)
        .limit(1)
        .map(any -> BlindSpot.ofHashes(kind.name(), invariant.attribute()));
  }
}
