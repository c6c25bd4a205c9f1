package io.meshspan.conventions.rule;

import io.meshspan.conventions.yaml.YamlMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A part of a declared sentence: {@code {name of whole:format|fallback}}. Absent parts are "". */
public record Placeholder(String name, String whole, String format, String fallback) {
  private static final Pattern BRACES = Pattern.compile("\\{([^{}]*)}");
  private static final List<String> OF_EPISODE =
      YamlMap.keys("subject node nodes lasted first peak");

  /** Reads a text in which only these names stand in braces. Corrects their spelling. */
  public static String template(YamlMap map, String key, List<String> names) {
    String text = map.text(key);
    if (hasStrayBrace(text)) {
      map.problem(key, key + " has a stray brace", "write a name as {subject}");
    }
    return BRACES
        .matcher(text)
        .replaceAll(
            each ->
                "{"
                    + map.known(new YamlMap.Word(each.group(1), map.at(key)), "placeholder", names)
                    + "}");
  }

  static boolean hasStrayBrace(String text) {
    return text.replaceAll("\\{[^{}]+}", "").chars().anyMatch(each -> each == '{' || each == '}');
  }

  /** Whether an invariant fills it with the values that conflict, and their nodes. */
  public boolean isOfInvariant() {
    return name.equals("sides") || name.equals("earlier");
  }

  /** The names in it that are attributes of a span. */
  public Stream<String> attributes() {
    return Stream.of(name, whole).filter(each -> !each.isEmpty() && !OF_EPISODE.contains(each));
  }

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
