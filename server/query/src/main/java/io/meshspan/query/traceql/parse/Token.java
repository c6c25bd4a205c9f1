package io.meshspan.query.traceql.parse;

import java.util.Set;

/**
 * A token of a query.
 *
 * @param text the value of a string, or the name of an attribute
 * @param position index of its first character
 */
public record Token(Kind kind, String text, int position) {
  public enum Kind {
    WORD,
    ATTRIBUTE,
    STRING,
    INTEGER,
    REAL,
    DURATION,
    SYMBOL,
    END
  }

  boolean is(String symbolOrWord) {
    return (kind == Kind.SYMBOL || kind == Kind.WORD) && text.equals(symbolOrWord);
  }

  boolean isOneOf(Set<String> symbolsOrWords) {
    return (kind == Kind.SYMBOL || kind == Kind.WORD) && symbolsOrWords.contains(text);
  }

  String shown() {
    return kind == Kind.END ? "the end" : "\"" + text + "\"";
  }
}
