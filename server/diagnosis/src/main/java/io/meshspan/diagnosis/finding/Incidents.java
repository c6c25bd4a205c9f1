package io.meshspan.diagnosis.finding;

import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Decides which finding is a consequence of which. */
final class Incidents {
  /** A consequence may be seen before its cause. */
  private static final long LEAD = Duration.ofSeconds(4).toNanos();

  private final FindingKinds kinds;
  private final ToLongFunction<Finding> endOf;

  Incidents(FindingKinds kinds, ToLongFunction<Finding> endOf) {
    this.kinds = kinds;
    this.endOf = endOf;
  }

  /** Returns the latest candidate that explains a finding. All candidates must be in its mesh. */
  Optional<Finding> causeOf(Finding effect, Stream<Finding> candidates, Map<Long, Finding> all) {
    return candidates
        .filter(cause -> explains(cause, effect) && !descendsFrom(cause, effect, all))
        .max(Comparator.comparingLong(cause -> cause.report().since()));
  }

  private boolean explains(Finding cause, Finding effect) {
    FindingReport first = cause.report();
    FindingReport second = effect.report();
    return second.since() >= first.since() - LEAD
        && kinds.get(first.kind()).explains().contains(second.kind())
        && second.since() - kinds.get(second.kind()).lagNanos() <= endOf.applyAsLong(cause)
        && (first.kind().equals(second.kind())
            ? isAboutFunction(first) && !isAboutFunction(second)
            : first.findingKey().overlaps(second.findingKey()) || changesRoutes(first, second));
  }

  /** A partition also disturbs routing on its larger side, whose nodes are not its subjects. */
  private static boolean changesRoutes(FindingReport first, FindingReport second) {
    return first.kind().equals(KindNames.PARTITION) && second.kind().equals(KindNames.ROUTING_LOOP);
  }

  private static boolean isAboutFunction(FindingReport report) {
    return report.subjects().stream().anyMatch(Subject.OfFunction.class::isInstance);
  }

  /** Follows a finding's causes as far as they are still kept. */
  static Finding rootOf(Finding finding, Map<Long, Finding> all) {
    Finding root = finding;
    for (int i = 0; i < all.size() && all.containsKey(root.cause().orElse(0)); i++) {
      root = all.get(root.cause().getAsLong());
    }
    return root;
  }

  /** Detects cycles: two kinds may explain each other, but two findings must not. */
  static boolean descendsFrom(Finding finding, Finding ancestor, Map<Long, Finding> all) {
    Finding each = finding;
    for (int i = 0; i < all.size() && each != null && each.id() != ancestor.id(); i++) {
      each = each.cause().isPresent() ? all.get(each.cause().getAsLong()) : null;
    }
    return each != null;
  }
}
