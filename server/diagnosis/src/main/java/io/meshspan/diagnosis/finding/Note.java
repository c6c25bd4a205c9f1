package io.meshspan.diagnosis.finding;

import io.meshspan.diagnosis.support.Texts;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An additional sentence of a finding.
 *
 * @param isFailure whether it shows that requests fail, and are not only slow
 * @param advice of a cause; it replaces that of the finding's kind, which is about the symptom
 */
public record Note(
    Type type,
    String sentence,
    Optional<Source> source,
    boolean isFailure,
    Optional<Advice> advice) {
  /** A number with its unit or noun. Digits within a name, as in {@code node-2}, are no figure. */
  private static final Pattern FIGURE = Pattern.compile("(?<![^\\s(])\\d[\\d.,]*(?: \\S+|(?!\\w))");

  private static final int MAX_SENTENCE = 500;

  /** Precedes the text of an OTLP log record, which may hold personal data. */
  public static final String LOG_TEXT = " Log text: ";

  /** The node on which evidence was first seen, and when, in epoch nanoseconds. */
  public record Source(String node, long at) {}

  /** An incident's title and next step. */
  public record Advice(String title, String nextStep) {}

  public enum Type {
    /** The culprit, where the finding's own sentence only has the symptom. */
    CAUSE,
    /** What a node logged, where its threads are stuck, or why it ended. */
    EVIDENCE,
    /** How requests are affected. */
    IMPACT,
    /** What distinguishes the bad requests from the good ones. */
    COMMON,
    /** The versions of a service that run side by side. */
    VERSIONS,
    /** Which members of a group or cluster are affected, or what their own spans show. */
    MEMBER,
    /** What to check. It replaces the advice of the finding's kind. */
    CHECK,
    /** Why the finding ended although its fault continues. */
    ENDING;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Note {
    sentence = Texts.shortened(sentence, MAX_SENTENCE);
  }

  public Note(Type type, String sentence, Optional<Source> source, boolean isFailure) {
    this(type, sentence, source, isFailure, Optional.empty());
  }

  public Note(Type type, String sentence, Optional<Source> source) {
    this(type, sentence, source, false);
  }

  public Note(Type type, String sentence) {
    this(type, sentence, Optional.empty());
  }

  /** Whether it is an impact that happened once, such as an election, and is no measure of harm. */
  public boolean isEvent() {
    return type == Type.IMPACT && source.isPresent();
  }

  /** The sentence for receivers outside the backend, without the text of a log record. */
  public String forAlerts() {
    return withoutLogText(sentence);
  }

  /** Cuts a text where it quotes a log record. */
  public static String withoutLogText(String text) {
    return text.split(LOG_TEXT, 2)[0];
  }

  /** The sentence without its figures: equal for notes that say the same at different times. */
  public String gist() {
    return FIGURE.matcher(sentence).replaceAll("#");
  }
}
