package io.meshspan.api.catalog;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Suggests the name that a mistyped one stands for. */
public final class NearestName {
  private static final int MIN_PREFIX = 14;

  private NearestName() {}

  /** The closest name; empty if more than a third of the characters would have to change. */
  public static Optional<String> to(String wrong, Collection<String> names) {
    return to(wrong, names, Math.max(2, wrong.length() / 3));
  }

  /**
   * The closest name, where only near misses count.
   *
   * @param maxEdits how many characters may be missing, added or different, unless the name begins
   *     with {@code wrong} and that has 14 characters or more
   */
  public static Optional<String> to(String wrong, Collection<String> names, int maxEdits) {
    return names.stream()
        .filter(name -> distance(wrong, name) <= maxEdits || isPrefix(wrong, name))
        .min(Comparator.comparingInt(name -> distance(wrong, name)));
  }

  private static boolean isPrefix(String wrong, String name) {
    return wrong.length() >= MIN_PREFIX && name.startsWith(wrong);
  }

  /** Levenshtein distance, one row at a time. */
  private static int distance(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int change = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
        int best = Math.min(Math.min(row[j] + 1, row[j - 1] + 1), diagonal + change);
        diagonal = row[j];
        row[j] = best;
      }
    }
    return row[to.length()];
  }
}
