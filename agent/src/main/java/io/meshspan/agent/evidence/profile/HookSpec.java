package io.meshspan.agent.evidence.profile;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An entry of a profile's {@code hooks}: the objects of a class, reported as a span.
 *
 * @param isTimed whether the span is the longest call of the methods, rather than a status
 * @param when conditions that must all hold
 * @param unless conditions of which none may hold
 * @param ids templates for the text of an object, by the name of its class or a superclass
 */
public record HookSpec(
    String file,
    Text className,
    SpanDescription span,
    List<Text> methods,
    boolean isTimed,
    List<Condition> when,
    List<Condition> unless,
    Map<String, Text> ids,
    List<Attribute> attributes) {
  /** In a template: a path, and {@code :hex} if it has that suffix. */
  public static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w$.]+)(:hex)?}");

  /** A name, a path or a template, with its line in the file. */
  public record Text(String value, int line) {}

  /** Holds if the path has this value. Without one, if it is neither null nor false. */
  public record Condition(Text path, Optional<String> value) {}

  /**
   * Where an attribute's value is.
   *
   * @param values the attribute's value for each text of the field; empty except for an enumeration
   * @param absent the text that stands for no value
   */
  public record Attribute(
      AttributeDescription description,
      Text path,
      Map<String, String> values,
      Optional<String> absent) {}

  /** Starts a message with the file and the line of a text. */
  public String locate(Text text, String message) {
    return file + ":" + text.line + ": " + message;
  }
}
