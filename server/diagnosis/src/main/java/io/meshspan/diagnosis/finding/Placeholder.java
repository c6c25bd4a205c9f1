package io.meshspan.diagnosis.finding;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A part of a declared sentence: {@code {name of whole:format|fallback}}. Absent parts are "". */
public record Placeholder(String name, String whole, String format, String fallback) {
  private static final Pattern BRACES = Pattern.compile("\\{([^{}]*)}");

  public static Stream<Placeholder> allIn(String sentence) {
    return BRACES.matcher(sentence).results().map(each -> of(each.group(1)));
  }

  /** Parses the text between the braces. */
  public static Placeholder of(String text) {
    String[] fallback = (text + "|").split("\\|", -1);
    String[] format = (fallback[0] + ":").split(":", -1);
    String[] whole = (format[0] + " of ").split(" of ", -1);
    return new Placeholder(whole[0].strip(), whole[1].strip(), format[1].strip(), fallback[1]);
  }
}
