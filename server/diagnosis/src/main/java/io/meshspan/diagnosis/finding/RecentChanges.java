package io.meshspan.diagnosis.finding;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/** The latest changes, to be shown with the findings that follow them. */
final class RecentChanges {
  private static final int MAX_CHANGES = 1_000;

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final Runnable onDropped;

  /** A change for findings that begin between two times. A finding shows each ID once. */
  record Entry(Object id, long from, long to, Change change, ToIntFunction<FindingReport> rank) {
    int rankFor(FindingReport report) {
      return from < report.since() && report.since() < to ? rank.applyAsInt(report) : 0;
    }
  }

  RecentChanges(Runnable onDropped) {
    this.onDropped = onDropped;
  }

  void add(Entry entry) {
    entries.addLast(entry);
    if (entries.size() > MAX_CHANGES && entries.removeFirst().to() > entry.change().at()) {
      onDropped.run();
    }
  }

  /** Returns up to three changes that may have caused a finding: by rank, then newest first. */
  List<Change> before(FindingReport report) {
    Set<Object> shown = new HashSet<>();
    return entries.stream()
        .filter(each -> each.rankFor(report) > 0)
        .sorted(
            Comparator.<Entry>comparingInt(each -> -each.rankFor(report))
                .thenComparingLong(each -> -each.change().at()))
        .filter(each -> shown.add(each.id()))
        .map(Entry::change)
        .limit(3)
        .toList();
  }
}
