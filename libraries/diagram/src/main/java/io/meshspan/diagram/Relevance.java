package io.meshspan.diagram;

import static java.util.stream.Collectors.toCollection;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects the rows that explain a violation. Its whole causal past would be most of the run. */
final class Relevance {
  /** The rows begin this many of the conflicting nodes' rows before the first conflict. */
  private static final int LEAD = 12;

  private static final int UNRELATED = 7;

  /** For clients' calls, the servers' states with such an attribute are shown. */
  private static final Predicate<String> OF_LEADERSHIP =
      Pattern.compile("\\.(role|term|epoch|ballot|leader\\.id)$").asPredicate();

  private final Violation violation;
  private final List<Step> conflicts;
  private final Set<String> nodes;
  private final Set<String> traces;
  private final Set<DiagramSpan.Id> ancestors = new HashSet<>();
  private final DiagramSpan example;

  /** Whether the conflict is between clients. Their servers then show how it came about. */
  private final boolean isOfCalls;

  /** Some of the steps must be conflicts. */
  Relevance(Violation violation, List<Step> steps, Map<DiagramSpan.Id, DiagramSpan> spans) {
    this.violation = violation;
    conflicts = steps.stream().filter(it -> it.isConflict).toList();
    example = conflicts.get(0).span;
    isOfCalls = conflicts.stream().allMatch(it -> it.span.kind() == DiagramSpan.Kind.CLIENT);
    nodes = conflicts.stream().map(it -> it.span.node()).collect(toCollection(HashSet::new));
    // A status is a trace of its own. The election or the write with its key has the messages.
    traces =
        steps.stream()
            .filter(
                it ->
                    it.isConflict
                        || (it.type == Diagram.RowType.ACTION
                            && !isOfCalls
                            && isOwn(it)
                            && isOfGroup(it.span)
                            && sharesKey(it)))
            .map(it -> it.span.id().trace())
            .collect(Collectors.toSet());
    for (Step each : steps) {
      if (isOfCalls && traces.contains(each.span.id().trace())) {
        nodes.add(each.to);
      }
    }
    for (Step each : conflicts) {
      for (DiagramSpan span = each.span; span != null && ancestors.add(span.id()); ) {
        span = span.parent().map(spans::get).orElse(null);
      }
    }
  }

  /**
   * The related steps up to the last conflict, the most relevant first. Takes them oldest first.
   */
  List<Step> rank(List<Step> steps, long earliest) {
    Step last = conflicts.get(conflicts.size() - 1);
    // A span's children explain the outcome that it has at its end.
    long end = last.at + last.span.end() - last.span.start();
    List<Step> past =
        steps.stream()
            .filter(
                it -> (it.at >= earliest || it.isConflict) && it.at <= end && isOfGroup(it.span))
            .toList();
    List<Step> earlier =
        past.stream()
            .filter(it -> it.at < conflicts.get(0).at && isOwn(it) && isOfFamily(it))
            .toList();
    long lead =
        earlier.isEmpty() || isOfCalls
            ? conflicts.get(0).at
            : earlier.get(Math.max(0, earlier.size() - LEAD)).at;
    Map<String, Long> changedAt = new HashMap<>();
    // Without a key, the nodes' last changes of state have led to the conflict.
    earlier.stream()
        .filter(it -> it.type == Diagram.RowType.STATE && violation.per().isEmpty())
        .forEach(it -> changedAt.put(it.from, it.at));
    lead = changedAt.values().stream().reduce(lead, Math::min);
    long start =
        past.stream()
            .filter(it -> ancestors.contains(it.span.id()) || (!isOfCalls && sharesKey(it)))
            .mapToLong(it -> it.at)
            .reduce(lead, Math::min);
    record Ranked(Step step, int tier, long distance) {}
    return past.stream()
        .filter(it -> it.at >= start)
        .map(
            it ->
                new Ranked(
                    it,
                    tierOf(it),
                    conflicts.stream()
                        .mapToLong(each -> Math.abs(each.at - it.at))
                        .min()
                        .orElseThrow()))
        .filter(it -> it.tier() < UNRELATED)
        .sorted(Comparator.comparingInt(Ranked::tier).thenComparingLong(Ranked::distance))
        .map(Ranked::step)
        .toList();
  }

  private int tierOf(Step step) {
    boolean isContext = step.isContext() && isOfFamily(step) && !step.text.equals("start");
    if (ancestors.contains(step.span.id())) {
      return step.isConflict ? 0 : 1;
    } else if (isContext && isOwn(step)) {
      return 2;
    } else if (isOfCalls) {
      // Kernel events are in the traces that they interrupt.
      boolean isOfCall =
          traces.contains(step.span.id().trace()) && !step.span.family().equals("ebpf");
      return isOfCall ? 3 : isContext ? 5 : UNRELATED;
    } else if (sharesKey(step)) {
      return 3;
    } else if (traces.contains(step.span.id().trace())) {
      return 4;
    }
    return isContext ? 5 : isOwn(step) && isOfFamily(step) ? 6 : UNRELATED;
  }

  private boolean isOwn(Step step) {
    return nodes.contains(step.from) || nodes.contains(step.to);
  }

  /** An invariant of one family may compare the attributes of another. */
  boolean isOfFamily(Step step) {
    String family = step.span.family();
    return step.isOfProcess()
        || family.equals(example.family())
        || (isOfCalls && step.span.attributes().keySet().stream().anyMatch(OF_LEADERSHIP))
        || violation.attribute().startsWith(family + ".");
  }

  boolean isOfGroup(DiagramSpan span) {
    return violation.group().stream()
        .allMatch(
            key ->
                !span.attributes().containsKey(key)
                    || span.attributes().get(key).equals(example.attributes().get(key)));
  }

  /** Keys match by their last word, as a log index does a commit index. */
  private boolean sharesKey(Step step) {
    Map<String, String> attributes = step.span.attributes();
    for (String key :
        step.type == Diagram.RowType.LIFECYCLE ? List.<String>of() : violation.per()) {
      String value = example.attributes().getOrDefault(key, "");
      String word = key.substring(Math.max(0, key.lastIndexOf('.')));
      boolean isIndex = value.matches("\\d{1,18}") && !word.equals(".id");
      for (var each : attributes.entrySet()) {
        if (isIndex
            ? (each.getKey().equals(key) || (each.getKey().endsWith(word) && isOfFamily(step)))
                && covers(attributes, each.getValue(), Long.parseLong(value), word)
            : each.getKey().equals(key)
                && each.getValue().equals(value)
                && !nodes.contains(value)) {
          return true;
        }
      }
    }
    return false;
  }

  /** A batch has the index of its last entry, and a count. */
  private static boolean covers(
      Map<String, String> attributes, String value, long index, String word) {
    double count =
        word.equals(".index")
            ? attributes.entrySet().stream()
                .filter(it -> it.getKey().endsWith(".count"))
                .mapToDouble(it -> numberOf(it.getValue()))
                .max()
                .orElse(1)
            : 1;
    return numberOf(value) >= (double) index
        && numberOf(value) - Math.max(1, count) < (double) index;
  }

  private static double numberOf(String text) {
    return text.matches("\\d{1,18}") ? (double) Long.parseLong(text) : Double.NaN;
  }
}
