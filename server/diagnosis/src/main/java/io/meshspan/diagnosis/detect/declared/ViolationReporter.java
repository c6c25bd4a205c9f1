package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.diagnosis.detect.declared.Comparison.Violation;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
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
import java.util.stream.Collectors;

/** Turns the violations of an invariant into findings, if their sides belong to one cluster. */
record ViolationReporter(FindingKind kind, Invariant invariant, Nodes nodes, Reporter reporter) {
  /** Nodes that start at the same time may form apart. Their protocols merge them within this. */
  private static final long FORMING = MINUTE;

  /** A conflict of two spans has no duration. It stays open so that alerting systems see it. */
  private static final long KEEP_CONFLICT = 5 * MINUTE;

  private static final int MAX_SIDES = 4;

  /** The first violation stands for all with its finding. */
  void report(List<Violation> violations, long now) {
    Set<FindingKey> reported = new HashSet<>();
    violations.stream()
        .filter(each -> reported.add(each.findingKey()))
        .forEach(each -> report(each, now));
  }

  private void report(Violation violation, long now) {
    List<List<ReportedValue>> sides = sidesOf(violation.values());
    if (invariant.members().isEmpty() || invariant.type() == InvariantType.NEVER_DECREASES) {
      report(violation, sides, kind.confidence(), false, now);
      return;
    }
    ComparedGroup group = violation.group();
    boolean hasDuplicateIds = group.hasDuplicateIds();
    List<List<ReportedValue>> related =
        sides.stream()
            .filter(one -> sides.stream().anyMatch(other -> areRelated(group, one, other)))
            .toList();
    if (!related.isEmpty() && !hasDuplicateIds) {
      report(violation, related, kind.confidence(), false, now);
    } else if (invariant.type() == InvariantType.CONVERGES) {
      reportUnrelated(violation, sides, hasDuplicateIds, now);
    }
  }

  /**
   * A node that cannot discover its peers is alone, and runs the same service. Two sides of several
   * nodes, or of different services, are more often two clusters.
   */
  private void reportUnrelated(
      Violation violation, List<List<ReportedValue>> sides, boolean hasDuplicateIds, long now) {
    // The backend may have restarted since the sides were together.
    boolean isKnownSplit =
        reporter
            .find(violation.findingKey())
            .filter(open -> open.confidence().compareTo(Confidence.LIKELY) > 0)
            .isPresent();
    if (isKnownSplit) {
      report(violation, sides, kind.confidence(), false, now);
    } else if (violation.until() - violation.since() >= FORMING
        || reporter.isOpen(violation.findingKey())) {
      boolean isLikely =
          !hasDuplicateIds
              && sides.get(1).size() == 1
              && violation.values().stream().map(it -> it.node().service()).distinct().count() == 1;
      report(violation, sides, isLikely ? Confidence.LIKELY : Confidence.POSSIBLE, true, now);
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

  private static boolean areRelated(
      ComparedGroup group, List<ReportedValue> one, List<ReportedValue> other) {
    return !one.get(0).value().equals(other.get(0).value())
        && one.stream()
            .anyMatch(a -> other.stream().anyMatch(b -> group.areRelated(a.node(), b.node())));
  }

  private void report(
      Violation violation,
      List<List<ReportedValue>> sides,
      Confidence confidence,
      boolean mayBeTwoClusters,
      long now) {
    FindingKey key = violation.findingKey();
    Statement statement = statementOf(violation, sides);
    Limits limits = reporter.limits(key);
    boolean hasOwnKeep = limits.has(Limit.KEEP) || invariant.type() == InvariantType.CONVERGES;
    boolean isCapped = !violation.isRepeated() || confidence.compareTo(kind.confidence()) > 0;
    reporter.report(
        new Detection(
            key,
            isCapped ? Confidence.POSSIBLE : confidence,
            violation.since(),
            violation.until(),
            mayBeTwoClusters ? Sentence.SPLIT_OR_TWO_CLUSTERS.with(statement) : statement,
            sides.stream().map(side -> side.get(0).span()).toList()),
        hasOwnKeep ? limits.nanos(Limit.KEEP) : KEEP_CONFLICT,
        now);
    DeclaredFindings.addCheck(kind, key, reporter);
  }

  private Statement statementOf(Violation violation, List<List<ReportedValue>> sides) {
    AttributeValue first = new AttributeValue.StringValue(violation.values().get(0).value());
    String texts =
        sides.stream().limit(MAX_SIDES).map(this::textOf).collect(Collectors.joining("; "));
    int more = sides.size() - MAX_SIDES;
    List<?> subjects = violation.findingKey().subjects();
    return new DeclaredSentence(
            kind,
            violation.example(),
            Map.of(
                "subject",
                violation.findingKey().subjects().get(subjects.size() - 1).text(),
                "nodes",
                sides.stream().flatMap(List::stream).map(it -> it.node()).distinct().toList(),
                "lasted",
                Duration.ofNanos(violation.until() - violation.since()),
                "first",
                first,
                "peak",
                first,
                "sides",
                more > 0 ? texts + "; and " + more + " more" : texts))
        .statement();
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
