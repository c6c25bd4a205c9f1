package io.meshspan.agent.evidence.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the parts of a thread's name that the program built, and their sequence numbers. */
record ThreadNameRules(ProgramIndex index) {
  private static final Pattern GENERIC =
      Pattern.compile(
          "(?:^ForkJoin|common)?(?i:main|pool|thread|worker|timer|exec(?:utor)?|scheduler"
              + "|(?:event-)?handler)(?![A-Za-z])");
  private static final Pattern NUMBER =
      Pattern.compile("\\d{1,3}(?:-\\d{1,3})?(?![\\p{Alnum}]|[ .-]\\d)");

  /** Unlike a value, it is in camel case, or has separators that join it to other parts. */
  private static final Pattern FRAGMENT =
      Pattern.compile("(?:[A-Z]+[a-z]+){2,9}|[-.]\\S+[-.]|[-.]\\w+[-.]\\S+|\\S+[-.A-Z]\\w+[-.:#]");

  private static final Pattern INNER = Pattern.compile("[a-z]+-[a-z-]+");

  void apply(Excerpt name) {
    String source = name.source;
    for (int start = 0; start < source.length(); start++) {
      if (name.splitsWord(start) || name.followsSecretLabel(start)) {
        continue;
      }
      boolean continues =
          start == 0
              || name.kept.get(start - 1)
              || (start > 1
                  && name.kept.get(start - 2)
                  && !Character.isLetterOrDigit(source.charAt(start - 1)));
      int end = index.match(ProgramIndex.Kind.THREAD_NAME, name, start);
      String piece = source.substring(start, end);
      boolean isFirst = start == 0 && !source.startsWith(" ", end);
      boolean isInner =
          INNER.matcher(piece).matches()
              && (source.startsWith("-", end) || source.startsWith(".", end));
      if (Format.countWords(piece) > 0
          && (isFirst || isInner || FRAGMENT.matcher(piece).matches())) {
        name.kept.set(start, end);
      }
      boolean followsNumber =
          start > 1
              && (Character.isDigit(source.charAt(start - 1))
                  || Character.isDigit(source.charAt(start - 2)));
      Matcher next =
          (Character.isDigit(source.charAt(start)) && start > 0 && !followsNumber
                  ? NUMBER
                  : GENERIC)
              .matcher(source);
      if (continues && next.useAnchoringBounds(false).region(start, source.length()).lookingAt()) {
        name.kept.set(start, next.end());
      }
    }
  }
}
