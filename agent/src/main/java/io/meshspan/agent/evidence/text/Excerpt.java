package io.meshspan.agent.evidence.text;

import io.meshspan.log.text.Secrets;
import java.util.BitSet;
import java.util.regex.Pattern;

/** A text, and the parts of it that may leave the node. */
final class Excerpt {
  private static final Pattern BLANKS = Pattern.compile("[\\p{C}\\p{Z}]+");
  private static final Pattern PUNCTUATION = Pattern.compile("[\\s.,:;()\\[\\]'\"`=/#_-]{0,4}");
  private static final Pattern GAP =
      Pattern.compile("(?s)([.,:;]?\\s|[/:.-])?.*?(?:([\\s.(-])['\"(\\[]?)?\\z");
  private static final Pattern ENCLOSED =
      Pattern.compile("0x…|(?<!\\w)[(\\[{'\"]…(?:[)\\]}'\"]|$)");
  private static final Pattern PACKAGE =
      Pattern.compile("\\b(?:[a-z]\\w*+\\.){1,12}(?=[A-Z][A-Za-z$]+(?:Exception|Error)\\b)");
  private static final Pattern RUN = Pattern.compile("…[…\\s,:;=/.@#_-]*…");
  private static final Pattern SECRET_LABEL =
      Pattern.compile("(?i)(?:key|pin|user|" + Secrets.NAME + ")(?: is)?[\\s=:'\"\\[(-]{1,4}$");

  final String source;
  final BitSet kept = new BitSet();

  /** Of a long text, only both ends are used. The joint matches no word or name. */
  Excerpt(String text) {
    source =
        text.length() <= 2000
            ? text
            : text.substring(0, 1500) + "x0x" + text.substring(text.length() - 500);
  }

  boolean splitsWord(int at) {
    return isLetter(at - 1) && isLetter(at);
  }

  private boolean isLetter(int at) {
    return at >= 0 && at < source.length() && Character.isLetter(source.charAt(at));
  }

  /** Whether a removed word stands next to the range, which may then be a part of users' prose. */
  boolean touchesRemovedWord(int start, int end) {
    return (isLetter(start - 2) && !kept.get(start - 2))
        || (isLetter(end + 1) && !kept.get(end + 1) && source.charAt(end) == ' ');
  }

  boolean follows(Pattern label, int at) {
    return label.matcher(source).region(Math.max(0, at - 24), at).find();
  }

  boolean followsSecretLabel(int at) {
    return follows(SECRET_LABEL, at);
  }

  /** Whether a part that is not kept contains the pattern. */
  boolean removes(Pattern pattern, int from) {
    char[] removed = source.toCharArray();
    kept.stream().forEach(i -> removed[i] = '\n');
    return pattern.matcher(new String(removed)).find(from);
  }

  /** The source, with each letter and digit that is not kept replaced by a question mark. */
  String keptOnly() {
    char[] text = source.toCharArray();
    for (int i = kept.nextClearBit(0); i < text.length; i = kept.nextClearBit(i + 1)) {
      text[i] = Character.isLetterOrDigit(text[i]) ? '?' : text[i];
    }
    return new String(text);
  }

  /** The kept parts of a range, with an ellipsis for each gap. Exceptions lose their package. */
  String render(int from, int to) {
    StringBuilder out = new StringBuilder();
    for (int start = from, end; start < to; start = end) {
      end = kept.get(start) ? kept.nextClearBit(start) : kept.nextSetBit(start);
      end = end < 0 ? to : Math.min(end, to);
      String part = source.substring(start, end);
      if (kept.get(start) || PUNCTUATION.matcher(part).matches()) {
        out.append(part);
      } else {
        boolean followsWord = start > from && Character.isLetterOrDigit(source.charAt(start - 1));
        out.append(
            GAP.matcher(part)
                .replaceFirst(
                    (followsWord ? "$1…" : "…")
                        + (end < to && source.charAt(end) != ' ' ? "$2" : "")));
      }
    }
    String merged = RUN.matcher(PACKAGE.matcher(out).replaceAll("")).replaceAll("…");
    merged = balance(balance(ENCLOSED.matcher(merged).replaceAll("…"), '(', ')'), '[', ']');
    return RUN.matcher(merged).replaceAll("…");
  }

  /** Removes brackets whose partners fell into a gap. */
  private static String balance(String text, char open, char close) {
    int excess = text.chars().map(c -> c == open ? 1 : c == close ? -1 : 0).sum();
    return excess == 0 ? text : text.replace(open, ' ').replace(String.valueOf(close), "");
  }

  /** Truncates a text, and replaces line breaks, control characters and halves of surrogates. */
  static String oneLine(String text, int limit) {
    String head = text.length() > limit ? text.substring(0, limit - 1) + "…" : text;
    return BLANKS.matcher(head).replaceAll(" ").strip();
  }
}
