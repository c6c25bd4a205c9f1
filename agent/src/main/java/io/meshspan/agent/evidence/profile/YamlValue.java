package io.meshspan.agent.evidence.profile;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A value in a YAML file. A missing one has a null node, and the line of its parent. */
record YamlValue(String name, Node node, int line, BiConsumer<Integer, String> warnings) {
  private static final class InvalidValueException extends IllegalArgumentException {
    final int line;

    InvalidValueException(int line, String message) {
      super(message);
      this.line = line;
    }
  }

  boolean isPresent() {
    return node != null;
  }

  Optional<YamlValue> optional() {
    return Optional.of(this).filter(YamlValue::isPresent);
  }

  YamlValue get(String key) {
    var entry = entries().stream().filter(each -> scalar(each.getKeyNode()).equals(key));
    return child(key, entry.map(NodeTuple::getValueNode).findFirst().orElse(null));
  }

  /** Warns of a mistake that the reader throws, and returns empty. */
  <T> Optional<T> read(Function<YamlValue, T> reader) {
    try {
      return Optional.of(reader.apply(this));
    } catch (IllegalArgumentException e) {
      int at = e instanceof InvalidValueException invalid ? invalid.line : line;
      warnings.accept(at, e.getMessage() + ". This entry is ignored.");
      return Optional.empty();
    }
  }

  /** The items without mistakes. A single value is a list of one. */
  <T> List<T> list(Function<YamlValue, T> reader) {
    return items().stream().flatMap(item -> item.read(reader).stream()).toList();
  }

  List<YamlValue> items() {
    return node instanceof SequenceNode items
        ? items.getValue().stream().map(item -> child("an item of " + name, item)).toList()
        : optional().stream().toList();
  }

  boolean isMapping() {
    return node instanceof MappingNode;
  }

  /** The values of a mapping with any keys, named by those. Empty if it is missing. */
  List<YamlValue> fields() {
    require(!isPresent() || isMapping(), "a mapping");
    return entries().stream().map(it -> child(scalar(it.getKeyNode()), it.getValueNode())).toList();
  }

  String text() {
    require(!scalar(node).isBlank(), "a text, in quotes if it has braces or commas");
    return scalar(node);
  }

  double number() {
    require(scalar(node).matches("\\d+(\\.\\d+)?([eE][-+]?\\d+)?"), "a number such as 0.5");
    return Double.parseDouble(text());
  }

  String oneOf(String words) {
    require(List.of(words.split(", ")).contains(scalar(node)), "one of " + words);
    return text();
  }

  void require(boolean isValid, String allowed) {
    if (!isValid) {
      String found = node instanceof ScalarNode ? "\"" + scalar(node) + "\"" : "invalid";
      throw new InvalidValueException(
          line, name + " is " + (isPresent() ? found : "missing") + "; it must be " + allowed);
    }
  }

  void requireKeys(String keys) {
    require(isMapping(), "a mapping with the keys " + keys);
    checkKeys(keys, "");
  }

  void checkKeys(String keys, String advice) {
    Set<String> seen = new HashSet<>();
    for (NodeTuple entry : entries()) {
      String key = scalar(entry.getKeyNode());
      int at = child(key, entry.getKeyNode()).line;
      if (!List.of(keys.split(", ")).contains(key)) {
        warnings.accept(at, "the key \"" + key + "\" is ignored. Allowed: " + keys + advice + ".");
      } else if (!seen.add(key)) {
        warnings.accept(at, "the second \"" + key + "\" is ignored. Write each key once.");
      }
    }
  }

  private List<NodeTuple> entries() {
    return node instanceof MappingNode map ? map.getValue() : List.of();
  }

  private YamlValue child(String key, Node value) {
    int at = value == null ? line : value.getStartMark().orElseThrow().getLine() + 1;
    return new YamlValue(key, value, at, warnings);
  }

  private static String scalar(Node value) {
    return value instanceof ScalarNode scalar ? scalar.getValue() : "";
  }
}
