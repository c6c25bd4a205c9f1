package io.meshspan.agent.evidence.text;

import io.meshspan.log.text.Secrets;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A string constant, split at its placeholders and at whatever looks like data.
 *
 * @param isValue whether it may be an argument of a message, rather than a part of its wording
 */
record Format(List<String> pieces, int words, boolean isValue) {
  private static final Pattern HOLE =
      Pattern.compile(
          """
      (?xs) [\\x01\\x02] | \\{(?:\\d+(?:,[^}]*)?)?} | %[\\d$,.\\#+-]*[a-zA-Z%] | ''
      | \\{\\s*".*                                                       # JSON
      | \\b(?: (?:SELECT|INSERT|UPDATE|DELETE|ALTER|CREATE|WHERE|VALUES)\\s.*
        | (?i:(?:^select\\s|select\\s[^=]{1,99}\\sfrom\\s\\S+\\swhere|select\\s\\*|^insert\\sinto
          |insert\\sinto\\s\\S+\\s?(?:\\(|values)|update\\s\\S+\\sset\\s\\S+\\s?=
          |delete\\sfrom\\s\\S+\\swhere).*)
        | [\\w:.]{1,40}(?://|@\\w)\\S*                                   # URL, mail address
        | (?=[\\w-]{0,40}\\d)(?=[\\w-]{0,40}[a-z])[\\w-]{6,} | \\d{4,})  # identifier, number
      """);
  private static final Pattern ASSIGNED_SECRET =
      Pattern.compile(
          "(?i)((?:key|" + Secrets.NAME + ")(?: ?= ?|: (?=\\S+$)| (?=['\"])))['\"]?\\w[^,;]*");
  private static final Pattern WORD = Pattern.compile("\\p{L}\\S*");

  /** A fragment, a sentence, or a complaint. */
  private static final Pattern WORDING =
      Pattern.compile(
          "^(?:\\x01|\\{\\d?}|%\\w)?[,.:;)'\"\\]]* |[:=('\"\\[] ?$|^\\W*\\p{Lu}.* (?:\\p{Ll}|$)"
              + "|\\b(?:not?|cannot|unable|failed|error|invalid|too|already|must) ");

  /** Other constants without a space build keys, paths and identifiers. */
  private static final Pattern TEXT =
      Pattern.compile("\\s|=$|^[A-Z][a-z]+[.!:]?$|^[a-z]+(?:ed|out)$");

  static Format of(String constant) {
    List<String> pieces =
        List.of(HOLE.split(ASSIGNED_SECRET.matcher(constant).replaceAll("$1{}"), -1));
    int words =
        TEXT.matcher(constant).find() ? pieces.stream().mapToInt(Format::countWords).sum() : 0;
    return new Format(pieces, words, !WORDING.matcher(constant).find());
  }

  /** Whether something is meant to be put into it, or after it. */
  boolean isOpen() {
    return pieces.size() > 1 || pieces.get(0).endsWith(" ");
  }

  static int countWords(String text) {
    return (int) WORD.matcher(text).results().count();
  }

  /** The positions of the pieces in a text; empty unless all occur in order. */
  BitSet find(Excerpt text, int from) {
    BitSet found = new BitSet(0);
    int end = from;
    for (String piece : pieces) {
      int start = text.source.indexOf(piece, end);
      while (start >= 0
          && !piece.isEmpty()
          && (text.splitsWord(start)
              || (text.splitsWord(start + piece.length()) && !piece.endsWith("0x")))) {
        start = text.source.indexOf(piece, start + 1);
      }
      if (start < 0) {
        return new BitSet(0);
      }
      end = start + piece.length();
      found.set(start, end);
    }
    return found;
  }
}
