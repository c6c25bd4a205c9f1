package io.meshspan.diagnosis.detect.declared;

import io.meshspan.conventions.rule.Wildcards;
import io.meshspan.conventions.yaml.Spelling;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.Condition;
import io.meshspan.diagnosis.finding.Evidence;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides whether a recording has tested a rule, so that "no finding" means "no fault". */
public final class RuleInputs {
  private RuleInputs() {}

  /**
   * What the spans lack, such as {@code span put with a value of kv.digest}. One entry of evidence
   * must have had values, and so must each invariant whose spans are there.
   */
  public static Optional<String> missingIn(List<Span> spans, FindingKind kind) {
    boolean isTested = isInJava(kind);
    String missing = "span that its evidence names";
    for (Evidence entry : kind.evidence()) {
      List<String> names = comparedBy(entry);
      List<SpanReport> reports =
          spans.stream()
              .filter(it -> entry.hasKindOf(it) && Wildcards.matches(entry.span(), it.name()))
              .map(it -> new SpanReport(entry, it, List.of(), null, 0))
              .toList();
      Optional<String> typo = typoIn(entry, reports);
      if (typo.isPresent()) {
        return typo;
      } else if (reports.stream()
          .filter(it -> entry.invariant().isEmpty() || entry.test(it::get, kind.limits()))
          .anyMatch(
              it -> names.stream().noneMatch(name -> SpanReport.text(it.get(name)).isEmpty()))) {
        isTested = true;
      } else if (!reports.isEmpty()) {
        missing = "span " + entry.span() + " with a value of " + String.join(" and ", names);
        if (entry.invariant().isPresent()) {
          return Optional.of(missing);
        }
      }
    }
    return isTested ? Optional.empty() : Optional.of(missing);
  }

  /** A name that the spans lack is taken for a typo if they have a similar one. */
  private static Optional<String> typoIn(Evidence entry, List<SpanReport> reports) {
    Set<String> seen = new TreeSet<>();
    for (SpanReport each : reports) {
      each.span().attributes().forEach(it -> seen.add(it.key()));
      each.span().resource().attributes().forEach(it -> seen.add(it.key()));
      for (Event event : each.span().events()) {
        seen.add(event.name());
        event.attributes().forEach(it -> seen.add(it.key()));
      }
    }
    Stream<Condition> conditions =
        Stream.concat(Stream.of(entry.condition()), entry.and().stream());
    return Stream.concat(Stream.of(entry.event()), conditions.map(Condition::attribute))
        .filter(name -> !seen.contains(name) && !List.of("", "status", "duration").contains(name))
        .flatMap(
            name ->
                Spelling.nearest(name, seen)
                    .map(it -> name + "; did you mean " + it + "?")
                    .stream())
        .findFirst();
  }

  /** Healthy spans may lack an event, and an attribute that is only matched with a text. */
  private static List<String> comparedBy(Evidence entry) {
    return Stream.concat(
            entry.invariant().stream()
                .flatMap(it -> Stream.concat(Stream.of(it.attribute()), it.per().stream())),
            Stream.concat(Stream.of(entry.condition()), entry.and().stream())
                .filter(it -> it.bound().isPresent() && entry.event().isEmpty())
                .flatMap(it -> Stream.of(it.attribute(), it.whole())))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /** Whether a blind spot stands for spans that this kind's rule may have had to compare. */
  public static boolean isHiddenBy(BlindSpot spot, FindingKind kind) {
    return switch (spot.reason()) {
      case TOO_MANY_SUBJECTS, TOO_MANY_NODES, TOO_MANY_FINDINGS, LONG_NAMES, FAILURE -> true;
      case INCOMPARABLE_HASHES ->
          kind.invariants().stream()
              .anyMatch(it -> spot.equals(BlindSpot.ofHashes(kind.name(), it.attribute())));
      default -> isInJava(kind) && spot.reason().label().startsWith("too_many");
    };
  }

  private static boolean isInJava(FindingKind kind) {
    return kind.evidence().stream().allMatch(each -> each.sentence().isEmpty());
  }
}
