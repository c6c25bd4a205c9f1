package io.meshspan.diagnosis.finding;

import io.meshspan.diagnosis.support.Texts;
import java.util.Locale;

/** A further sentence of a finding. */
public record Note(Type type, String sentence) {
  private static final int MAX_SENTENCE = 500;

  public enum Type {
    /** What requests at an entry point suffer. */
    IMPACT,
    /** What sets the bad requests apart from the good ones. */
    COMMON,
    /** The versions of a service that run side by side. */
    VERSIONS,
    /** Why the finding ended while its fault goes on. */
    ENDING;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Note {
    sentence = Texts.shortened(sentence, MAX_SENTENCE);
  }
}
