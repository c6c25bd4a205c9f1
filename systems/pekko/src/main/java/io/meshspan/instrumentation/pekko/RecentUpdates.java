package io.meshspan.instrumentation.pekko;

import io.meshspan.api.propagation.TraceContext;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The latest updates of a value, newest first, at most {@link #MOST}. Joining is commutative,
 * associative and idempotent, as a merge must be. Immutable.
 */
record Causes(List<Cause> newest) {
  static final int MOST = 16;
  static final Causes NONE = new Causes(List.of());

  Causes {
    newest = List.copyOf(newest);
  }

  static Causes of(Collection<Cause> causes) {
    return causes.isEmpty() ? NONE : newestOf(causes.stream());
  }

  private static Causes newestOf(Stream<Cause> causes) {
    return new Causes(causes.distinct().sorted(Cause.NEWEST_FIRST).limit(MOST).toList());
  }

  Causes and(Cause cause) {
    return newestOf(Stream.concat(Stream.of(cause), newest.stream()));
  }

  Causes join(Causes other) {
    return newest.equals(other.newest)
        ? this
        : newestOf(Stream.concat(newest.stream(), other.newest.stream()));
  }

  /** The causes that the other one lacks, newest first. */
  List<Cause> missingFrom(Causes other) {
    return newest.stream().filter(cause -> !other.hasSeen(cause)).toList();
  }

  /** A cause that is older than all kept ones was evicted, or arrived too late. */
  private boolean hasSeen(Cause cause) {
    boolean isTooOld =
        newest.size() == MOST && Cause.NEWEST_FIRST.compare(cause, newest.get(MOST - 1)) > 0;
    return isTooOld || newest.contains(cause);
  }

  static List<TraceContext> traces(List<Cause> causes) {
    return causes.stream().map(Cause::trace).toList();
  }
}
