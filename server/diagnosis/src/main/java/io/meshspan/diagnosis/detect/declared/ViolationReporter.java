package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.diagnosis.detect.declared.Comparison.Violation;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.store.model.AttributeValue;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns the violations of an invariant into findings, if their sides belong to one cluster. */
record ViolationReporter(
    FindingKind kind,
    Invariant invariant,
    Nodes nodes,
    Reporter reporter,
    Function<Violation, List<Criterion>> criteriaOf) {
  /** Nodes that start at the same time may form apart. Their protocols merge them within this. */
  private static final long FORMING = MINUTE;

  /** A conflict of two spans has no duration. It stays open so that alerting systems see it. */
  private static final long KEEP_CONFLICT = 90 * SECOND;

  private static final int MAX_SIDES = 4;
  private static final String LATEST = " Most recently, ";

  /** The first violation stands for all with its finding. */
  void report(List<Violation> violations, long now) {
    Set<FindingKey> reported = new HashSet<>();
    for (Violation each : violations) {
      if (reported.add(each.findingKey())) {
        ComparedGroup group = each.group();
        boolean comparesNodes = !invariant.type().isOrdered();
        boolean hasDuplicateIds =
            comparesNodes && !invariant.members().isEmpty() && group.hasDuplicateIds();
        long clusters = each.values().stream().map(group.memberships::clusterOf).distinct().count();
        if (!hasDuplicateIds && (clusters == 1 || invariant.type() == InvariantType.UNIQUE)) {
          group.violatedUntil = each.until();
          send(each, each.since(), kind.confidence(), false, now);
        } else if (invariant.type() == InvariantType.CONVERGES) {
          reportUnrelated(each, hasDuplicateIds, now);
        }
      }
    }
  }

  /**
   * A node that cannot discover its peers is alone, and runs the same service. Two sides of several
   * nodes, or of different services, are more often two clusters.
   */
  private void reportUnrelated(Violation violation, boolean hasDuplicateIds, long now) {
    ComparedGroup group = violation.group();
    List<List<ReportedValue>> sides = sidesOf(violation.values());
    Confidence open =
        reporter.find(violation.findingKey()).map(FindingReport::confidence).orElse(null);
    boolean isAlertOpen = open != null && open.compareTo(Confidence.LIKELY) > 0;
    if (isAlertOpen && group.violatedUntil == NEVER) {
      group.violatedUntil = violation.until();
    }
    long since = Math.max(violation.since(), group.violatedUntil + FORMING / 2);
    if (!isAlertOpen && (open != null || violation.until() - since >= FORMING)) {
      boolean isLikely =
          !hasDuplicateIds
              && sides.get(1).size() == 1
              && violation.values().stream().map(it -> it.node().service()).distinct().count() == 1;
      send(violation, since, isLikely ? Confidence.LIKELY : Confidence.POSSIBLE, true, now);
    }
  }

  /** The largest side comes first. */
  private static List<List<ReportedValue>> sidesOf(List<ReportedValue> values) {
    return values.stream()
        .sorted(Comparator.comparing(each -> each.node().name()))
        .collect(Collectors.groupingBy(ReportedValue::value, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .sorted(Comparator.comparingInt(side -> -side.size()))
        .toList();
  }

  private void send(
      Violation violation, long since, Confidence confidence, boolean mayBeTwoClusters, long now) {
    List<List<ReportedValue>> sides = sidesOf(violation.values());
    FindingKey key = violation.findingKey();
    Statement latest = statementOf(violation, sides);
    Statement statement =
        invariant.type() == InvariantType.NEVER_STALE
            ? reporter.find(key).map(open -> after(open, latest)).orElse(latest)
            : latest;
    Limits limits = reporter.limits(key);
    boolean hasOwnKeep = limits.has(Limit.KEEP) || invariant.type() == InvariantType.CONVERGES;
    long keep = hasOwnKeep ? limits.nanos(Limit.KEEP) : KEEP_CONFLICT;
    boolean isCapped = !violation.isRepeated() || confidence.compareTo(kind.confidence()) > 0;
    boolean isHint =
        (isCapped || confidence == Confidence.POSSIBLE) && !reporter.alertsOnHints(key);
    reporter.report(
        new Detection(
            key,
            isCapped ? Confidence.POSSIBLE : confidence,
            since,
            violation.until(),
            mayBeTwoClusters ? Sentence.SPLIT_OR_TWO_CLUSTERS.with(statement) : statement,
            (invariant.type().isOrdered()
                    ? violation.values().stream()
                    : sides.stream().map(side -> side.get(0)))
                .map(ReportedValue::span)
                .toList(),
            isHint ? List.of() : criteriaOf.apply(violation)),
        invariant.type() == InvariantType.UNIQUE
            ? Math.max(FindingLog.HOLD, keep - UniqueValues.CONFIRMATION)
            : keep,
        now);
    DeclaredFindings.addCheck(kind, key, reporter);
  }

  /** The first stale read is nearest to the cause, and is the one that the diagram shows. */
  private static Statement after(FindingReport open, Statement latest) {
    String first = open.sentence().split(LATEST, -1)[0];
    return new Statement(
        "{}" + LATEST + latest.template(), it -> it.isEmpty() ? first : latest.values().apply(it));
  }

  private Statement statementOf(Violation violation, List<List<ReportedValue>> sides) {
    ReportedValue earlier = violation.values().get(0);
    AttributeValue first = new AttributeValue.StringValue(earlier.value());
    String texts =
        sides.stream().limit(MAX_SIDES).map(this::textOf).collect(Collectors.joining("; "));
    String call = earlier.isWrite() ? "write" : invariant.writes().isEmpty() ? "call" : "read";
    int more = sides.size() - MAX_SIDES;
    List<Subject> subjects = violation.findingKey().subjects();
    Map<String, Object> words =
        Map.ofEntries(
            Map.entry("subject", subjects.get(subjects.size() - 1).text()),
            Map.entry(
                "nodes",
                sides.stream().flatMap(List::stream).map(it -> it.node()).distinct().toList()),
            Map.entry("lasted", Duration.ofNanos(violation.until() - violation.since())),
            Map.entry("first", first),
            Map.entry("peak", first),
            Map.entry("earlier", earlier.node().name() + "'s " + call),
            Map.entry("sides", more > 0 ? texts + "; and " + more + " more" : texts));
    return new DeclaredSentence(kind, violation.example(), words).statement();
  }

  /** For example {@code node-1 and node-2 report node-1}. */
  private String textOf(List<ReportedValue> side) {
    List<String> names = side.stream().map(each -> each.node().name()).distinct().toList();
    String value = side.get(0).value();
    String shown =
        invariant.members().isEmpty()
            ? value
            : nodes.find(side.get(0).node(), value).map(Node::name).orElse(value);
    return Texts.listed(names) + (names.size() == 1 ? " reports " : " report ") + shown;
  }
}
