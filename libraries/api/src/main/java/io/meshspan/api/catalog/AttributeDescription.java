package io.meshspan.api.catalog;

import java.util.List;

/**
 * An attribute of a span or an event.
 *
 * @param key for example {@code raft.term}
 * @param type the type of its value
 * @param brief a one-sentence description
 * @param unit in UCUM notation; empty if there is none
 * @param setter the Java name of its setter or parameter, for example {@code votesReceived}
 * @param outcome whether it is the outcome of the operation
 * @param sensitive whether its value is hashed or dropped on export
 * @param min the minimum; negative infinity if unbounded
 * @param max the maximum; positive infinity if unbounded
 * @param members the values of an enumeration; empty for other types
 * @param examples values of its type: String, Long, Double, Boolean or a list of String; never
 *     empty for a built-in attribute
 */
public record AttributeDescription(
    String key,
    ValueType type,
    String brief,
    String unit,
    String setter,
    boolean outcome,
    boolean sensitive,
    double min,
    double max,
    List<String> members,
    List<Object> examples) {
  public AttributeDescription {
    members = List.copyOf(members);
    examples = List.copyOf(examples);
  }

  /** Describes only the name and the type. */
  static AttributeDescription of(String key, ValueType type, String setter, List<String> members) {
    return new AttributeDescription(
        key,
        type,
        "",
        "",
        setter,
        false,
        false,
        Double.NEGATIVE_INFINITY,
        Double.POSITIVE_INFINITY,
        members,
        List.of());
  }
}
