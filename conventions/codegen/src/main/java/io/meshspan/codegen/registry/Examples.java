package io.meshspan.codegen.registry;

import io.meshspan.codegen.registry.AttributeType.Enumeration;
import io.meshspan.codegen.registry.AttributeType.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Parses example values. */
final class Examples {
  private Examples() {}

  /** Returns the value, or empty if it is not of this type. */
  static Optional<Object> parse(Node node, AttributeType type) {
    if (type.isList()) {
      return list(node, type == Plain.INTS ? Plain.INT : Plain.STRING);
    }
    if (!(node instanceof ScalarNode scalar)) {
      return Optional.empty();
    }
    String value = scalar.getValue();
    Tag tag = scalar.getTag();
    if (type == Plain.INT) {
      return tag.equals(Tag.INT) ? wholeNumber(value) : Optional.empty();
    }
    if (type == Plain.DOUBLE) {
      return tag.equals(Tag.INT) || tag.equals(Tag.FLOAT) ? realNumber(value) : Optional.empty();
    }
    if (type == Plain.BOOLEAN) {
      return YamlMap.isBoolean(scalar) ? Optional.of(Boolean.valueOf(value)) : Optional.empty();
    }
    boolean isMember =
        !(type instanceof Enumeration enumeration)
            || enumeration.members().stream().anyMatch(member -> member.value().equals(value));
    return tag.equals(Tag.STR) && isMember ? Optional.of(value) : Optional.empty();
  }

  private static Optional<Object> list(Node node, Plain elementType) {
    if (!(node instanceof SequenceNode sequence)) {
      return Optional.empty();
    }
    List<Object> values = new ArrayList<>();
    for (Node element : sequence.getValue()) {
      Optional<Object> value = parse(element, elementType);
      if (value.isEmpty()) {
        return Optional.empty();
      }
      values.add(value.get());
    }
    return Optional.of(List.copyOf(values));
  }

  private static Optional<Object> wholeNumber(String value) {
    try {
      return Optional.of(Long.valueOf(value));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static Optional<Object> realNumber(String value) {
    try {
      double number = Double.parseDouble(value);
      return Double.isFinite(number) ? Optional.of(number) : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
