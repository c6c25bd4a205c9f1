package io.meshspan.diagnosis.finding;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/** The latest changes, to be shown with the findings that follow them. */
final class RecentChanges {
  private static final int MAX_CHANGES = 1_000;

  private final Deque<Entry> entries = new ArrayDeque<>();

  private record Entry(long at, long reach, Change change, Predicate<FindingKey> mayCause) {}

  void add(Change change, long reach, Predicate<FindingKey> mayCause) {
    entries.addLast(new Entry(change.at(), reach, change, mayCause));
    if (entries.size() > MAX_CHANGES) {
      entries.removeFirst();
    }
  }

  /** Returns up to three changes that may have caused a finding, newest first. */
  List<Change> before(FindingReport report) {
    return entries.stream()
        .filter(each -> each.at() < report.since())
        .filter(each -> each.at() > report.since() - each.reach())
        .filter(each -> each.mayCause().test(report.findingKey()))
        .map(Entry::change)
        .sorted(Comparator.comparingLong(Change::at).reversed())
        .limit(3)
        .toList();
  }
}
