package io.meshspan.query.traceql.parse;

import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compiles a user's regular expression in bounded time and memory. RE2/J has no limits of its own:
 * {@code ((a{1000}){1000}){1000}} would exhaust the memory.
 */
public final class RegexCompiler {
  private static final long MAX_SIZE = 10_000;
  private static final int MAX_DEPTH = 200;
  private static final int MAX_LITERAL = 64;

  /** RE2/J recurses for each step that reads no character. */
  private static final long MAX_EMPTY_STEPS = 4_000;

  /**
   * RE2/J copies the rest of the text for each escape and flag, and twice for a member of a class.
   */
  private static final long MAX_WORK = 2_000;

  // RE2/J 1.8 never finishes folding the case of these old Cyrillic letters.
  private static final int FIRST_UNFOLDABLE = 0x1C80;
  private static final int LAST_UNFOLDABLE = 0x1C88;

  private static final List<String> EMPTY_STEPS =
      List.of("|", "^", "$", "\\b", "\\B", "\\A", "\\z");
  private static final Pattern COUNT = Pattern.compile("\\{(\\d++)(?:,(\\d*+))?}");
  private static final Pattern GROUP =
      Pattern.compile("\\((?:\\?([imsU]*+)[-imsU]*+[:)]|\\?P?<\\w*+>)?");
  private static final Pattern NAMED_CLASS = Pattern.compile("\\[:\\^?[a-z]++:]");
  private static final Pattern ESCAPED_CLASS =
      Pattern.compile("\\\\(?:[pP](?:\\{[\\w^]*+}|.)|[dDsSwW])");
  private static final Pattern ESCAPE =
      Pattern.compile("(?s)\\\\(?:x\\{0*(\\p{XDigit}{1,6})}|x\\p{XDigit}{2}|[0-7]{1,3}|.)");

  private final String text;
  private final Matcher matcher;
  private final StringBuilder rewritten = new StringBuilder();
  private final Deque<Size> outer = new ArrayDeque<>(); // sizes before each open group
  private int at;
  private int copiedTo;
  private int literal; // elements since the last break
  private Size size = Size.NONE;
  private Size last = Size.NONE; // of the last element, which a count repeats
  private long work;
  private boolean ignoresCase;

  /** With all repetitions expanded. */
  private record Size(long elements, long emptySteps) {
    static final Size NONE = new Size(0, 0);
    static final Size CHARACTER = new Size(1, 0);
    static final Size STEP = new Size(1, 1);
    static final Size GROUP = new Size(1, 3);

    Size plus(Size other) {
      return new Size(elements + other.elements, emptySteps + other.emptySteps);
    }

    Size times(long count) {
      return new Size(elements * count, emptySteps * count);
    }
  }

  private RegexCompiler(String text) {
    this.text = text;
    this.matcher = COUNT.matcher(text);
  }

  /**
   * Compiles with RE2/J's flags, except that for case.
   *
   * @throws IllegalArgumentException with a message for the user, if it is invalid or too large
   */
  public static com.google.re2j.Pattern compile(String text, int flags) {
    try {
      return com.google.re2j.Pattern.compile(new RegexCompiler(text).checked(), flags);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException("invalid regular expression: " + e.getDescription(), e);
    }
  }

  private String checked() {
    while (at < text.length()) {
      element();
      if (size.elements > MAX_SIZE
          || size.emptySteps > MAX_EMPTY_STEPS
          || work > MAX_WORK
          || outer.size() > MAX_DEPTH) {
        throw new IllegalArgumentException(
            "the regular expression has too many repetitions, groups, classes or escapes; shorten it");
      }
    }
    return rewritten.append(text, copiedTo, text.length()).toString();
  }

  private void element() {
    if (accept('{', COUNT)) {
      long times = Math.max(times(matcher.group(1)), times(matcher.group(2)));
      growLast(last.times(times - 1).plus(new Size(0, 1)));
    } else if (accept('(', GROUP)) {
      work += matcher.group().length() > 1 ? 1 : 0;
      ignoresCase |= matcher.group(1) != null && matcher.group(1).contains("i");
      // Flags are no element: a count after them repeats what precedes them.
      if (text.charAt(at - 1) != ')') {
        outer.push(size);
        size = Size.GROUP;
      }
    } else if (accept(")")) {
      last = size;
      size = size.plus(outer.isEmpty() ? Size.NONE : outer.pop());
    } else if (accept("*") || accept("+") || accept("?")) {
      growLast(Size.STEP);
    } else if (acceptEmptyStep()) {
      literal = 0;
      last = Size.STEP;
      size = size.plus(last);
    } else if (accept("\\Q")) {
      work++;
      while (at < text.length() && !accept("\\E")) {
        add("\\E(?:)\\Q");
        check(codePoint());
      }
    } else {
      add("(?:)");
      work += text.charAt(at) == '\\' ? 1 : 0;
      if (accept("[")) {
        characterClass();
      } else if (!escapedClass()) {
        check(character());
      }
    }
  }

  private boolean acceptEmptyStep() {
    return EMPTY_STEPS.stream().anyMatch(this::accept);
  }

  private void growLast(Size more) {
    last = last.plus(more);
    size = size.plus(more);
  }

  private static long times(String digits) {
    if (digits == null || digits.isEmpty()) {
      return 1;
    }
    return digits.length() > 9 ? MAX_SIZE + 1 : Math.max(1, Long.parseLong(digits));
  }

  /** RE2/J copies a literal for each of its characters, so an empty group breaks up long ones. */
  private void add(String emptyGroup) {
    last = Size.CHARACTER;
    size = size.plus(last);
    if (++literal % MAX_LITERAL == 0) {
      rewritten.append(text, copiedTo, at).append(emptyGroup);
      copiedTo = at;
    }
  }

  /** Reads the rest of a class such as {@code [^]a-z[:digit:]]}. */
  private void characterClass() {
    accept("^");
    for (int first = at; at < text.length() && (at == first || !accept("]")); work += 2) {
      if (!accept('[', NAMED_CLASS) && !escapedClass()) {

        int low = character();
        boolean isRange = at + 1 < text.length() && !text.startsWith("-]", at) && accept("-");
        check(low, isRange ? character() : low);
      }
    }
  }

  private boolean escapedClass() {
    int start = at;
    boolean isClass = accept('\\', ESCAPED_CLASS);
    work += at - start > 2 ? 10 : 0; // a class of Unicode has hundreds of ranges
    return isClass;
  }

  /** Reads a character; 0 for the short escapes, which are all below the unfoldable letters. */
  private int character() {
    if (!accept('\\', ESCAPE)) {
      return codePoint();
    }
    if (matcher.group(1) != null) {
      return Integer.parseInt(matcher.group(1), 16);
    }
    int escaped = text.codePointBefore(at);
    return escaped < 0x80 ? 0 : escaped;
  }

  private int codePoint() {
    int codePoint = text.codePointAt(at);
    at += Character.charCount(codePoint);
    return codePoint;
  }

  private void check(int character) {
    check(character, character);
  }

  private void check(int low, int high) {
    if (ignoresCase) {
      if (low <= LAST_UNFOLDABLE && high >= FIRST_UNFOLDABLE) {
        throw new IllegalArgumentException(
            "the regular expression cannot ignore the case of U+1C80 to U+1C88; narrow its range, or remove (?i)");
      }
      work += Math.max(0, Math.min(high, Character.MAX_VALUE) - low) / 256;
    }
  }

  private boolean accept(String expected) {
    boolean isThere = text.startsWith(expected, at);
    at += isThere ? expected.length() : 0;
    return isThere;
  }

  private boolean accept(char first, Pattern pattern) {
    boolean isThere =
        text.charAt(at) == first
            && matcher.usePattern(pattern).region(at, text.length()).lookingAt();
    at = isThere ? matcher.end() : at;
    return isThere;
  }
}
