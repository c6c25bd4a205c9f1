package io.meshspan.store;

import static java.util.Objects.requireNonNull;

import io.meshspan.store.model.FragmentMerger;
import io.meshspan.store.model.Span;
import java.util.List;

/** The outcome of appending a batch. */
public sealed interface AppendOutcome {
  /**
   * The batch was accepted.
   *
   * @param added new spans
   * @param duplicates spans that were already stored, and fragments that were merged into a span
   * @param beyondTraceLimit spans that were rejected because their trace is full
   * @param beyondFragmentLimit fragments that were rejected because their span is full
   * @param completed the spans that this batch's fragments have completed with a start and an end
   */
  record Stored(
      int added,
      int duplicates,
      int beyondTraceLimit,
      int beyondFragmentLimit,
      List<Span> completed)
      implements AppendOutcome {
    public Stored {
      completed = List.copyOf(completed);
    }

    /** Combines the counts of a batch's fragments with those of its other spans. */
    public static Stored of(
        FragmentMerger fragments, int batchSize, int wholeAdded, int wholeRejected) {
      int added = fragments.added() + wholeAdded;
      int rejected = fragments.beyondTraceLimit() + wholeRejected;
      return new Stored(
          added,
          batchSize - added - rejected - fragments.beyondFragmentLimit(),
          rejected,
          fragments.beyondFragmentLimit(),
          fragments.completed());
    }

    /** The outcome of a batch without fragments. */
    public Stored(int added, int duplicates, int beyondTraceLimit) {
      this(added, duplicates, beyondTraceLimit, 0, List.of());
    }
  }

  /** The whole batch was rejected and may be sent again. */
  record Refused(Reason reason) implements AppendOutcome {
    public Refused {
      requireNonNull(reason, "reason");
    }
  }

  enum Reason {
    /** The store cannot make room. */
    FULL,
    /** The store cannot reach its database. */
    UNAVAILABLE,
    CLOSED
  }
}
