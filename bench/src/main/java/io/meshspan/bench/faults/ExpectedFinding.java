package io.meshspan.bench.faults;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A finding that a fault must lead to. */
public record ExpectedFinding(String description, Predicate<ReportedFinding> test) {
  /** A cause of this kind, with only this subject. */
  public static ExpectedFinding cause(String kind, String subject) {
    return cause(kind + " " + subject, causeOrConsequence(kind, subject).test());
  }

  public static ExpectedFinding cause(String description, Predicate<ReportedFinding> test) {
    return new ExpectedFinding(description, test.and(ReportedFinding::isCause));
  }

  /** For what follows from another fault, as a lost quorum does from crashes. */
  public static ExpectedFinding causeOrConsequence(String kind, String subject) {
    return new ExpectedFinding(
        kind + " " + subject,
        each -> each.kind().equals(kind) && each.subjects().equals(List.of(subject)));
  }

  /**
   * A cause of this kind with exactly these subjects. Either side of the nodes names a partition.
   */
  public static ExpectedFinding amongNodes(int nodes, String kind, Set<String> subjects) {
    return cause(
        kind + " " + String.join(",", subjects),
        each -> {
          Set<String> named = Set.copyOf(each.subjects());
          boolean isOtherSide =
              Collections.disjoint(named, subjects) && named.size() + subjects.size() == nodes;
          return each.kind().equals(kind)
              && (named.equals(subjects) || (kind.equals("partition") && isOtherSide));
        });
  }

  public boolean matches(ReportedFinding finding) {
    return !finding.isWithdrawn() && test.test(finding);
  }

  @Override
  public String toString() {
    return description;
  }
}
