package io.meshspan.conventions.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Resolves the names that people type. */
public final class Spelling {
  private static final int MAX_QUOTED = 60;

  private Spelling() {}

  /**
   * Finds a name regardless of case and separators, so {@code minSilence} is {@code min-silence}.
   */
  public static Optional<String> find(String typed, Collection<String> names) {
    String letters = letters(typed);
    return names.contains(typed)
        ? Optional.of(typed)
        : names.stream().filter(each -> letters(each).equals(letters)).findFirst();
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
  }

  /** Says what to write instead of an unknown name. */
  public static String advice(String typed, Collection<String> names) {
    return nearest(typed, names)
        .map(each -> "did you mean " + each + "?")
        .orElse(names.isEmpty() ? "remove it" : "use one of " + String.join(", ", names));
  }

  /** The name that is at most two edits away; one edit for a short name. */
  public static Optional<String> nearest(String typed, Collection<String> names) {
    return nearest(typed, names, typed.length() > 4 ? 2 : 1);
  }

  public static Optional<String> nearest(String typed, Collection<String> names, int maxEdits) {
    String lower = typed.toLowerCase(Locale.ROOT);
    return names.stream()
        .filter(each -> Math.abs(each.length() - lower.length()) <= maxEdits)
        .filter(each -> each.length() <= MAX_QUOTED && distance(lower, each) <= maxEdits)
        .min(Comparator.comparingInt(each -> distance(lower, each)));
  }

  /** Levenshtein distance. The API's {@code NearestName} is built after this module. */
  private static int distance(String from, String to) {
    int[] row = IntStream.rangeClosed(0, to.length()).toArray();
    for (int i = 0; i < from.length(); i++) {
      int diagonal = row[0]++;
      for (int j = 0; j < to.length(); j++) {
        int replaced = diagonal + (from.charAt(i) == to.charAt(j) ? 0 : 1);
        diagonal = row[j + 1];
        row[j + 1] = Math.min(replaced, Math.min(row[j], row[j + 1]) + 1);
      }
    }
    return row[to.length()];
  }

  /** Quotes and shortens a part of a file for a message. */
  public static String quote(String text) {
    return text.codePointCount(0, text.length()) <= MAX_QUOTED
        ? '"' + text + '"'
        : '"' + text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED)) + "…\"";
  }
}
