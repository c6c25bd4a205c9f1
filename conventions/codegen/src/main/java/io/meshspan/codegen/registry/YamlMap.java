package io.meshspan.codegen.registry;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** A YAML mapping with a known set of keys. Reports unknown keys and values of the wrong type. */
final class YamlMap {
  private final Problems problems;
  private final String file;
  private final String what;
  private final Location at;
  private final Map<String, Node> values = new LinkedHashMap<>();

  private YamlMap(Problems problems, String file, String what, Location at) {
    this.problems = problems;
    this.file = file;
    this.what = what;
    this.at = at;
  }

  /** Parses a file. Reports an empty file or invalid YAML, and returns empty. */
  static Optional<YamlMap> parse(Problems problems, RegistrySource source, List<String> allowed) {
    String file = source.path();
    try {
      LoadSettings settings = LoadSettings.builder().setLabel(file).build();
      Optional<Node> root = new Compose(settings).composeString(source.text());
      if (root.isPresent()) {
        return of(problems, file, root.get(), "the file", allowed);
      }
      problems.add(
          new Location(file, 1, 1),
          "the file is empty",
          "begin it with \"" + allowed.get(0) + ":\"");
    } catch (MarkedYamlEngineException e) {
      problems.add(
          Problems.locate(file, e.getProblemMark().orElse(null)),
          "invalid YAML: " + e.getProblem(),
          "fix the syntax");
    } catch (YamlEngineException e) {
      problems.add(
          new Location(file, 1, 1),
          "invalid YAML: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
          "fix the syntax");
    }
    return Optional.empty();
  }

  /** Reports a node that is not a mapping, and returns empty. */
  static Optional<YamlMap> of(
      Problems problems, String file, Node node, String what, List<String> allowed) {
    Location at = Problems.locate(file, node);
    if (!(node instanceof MappingNode mapping)) {
      problems.add(at, what + " must be a mapping", "write it as key: value lines");
      return Optional.empty();
    }
    YamlMap map = new YamlMap(problems, file, what, at);
    for (NodeTuple entry : mapping.getValue()) {
      map.put(entry, allowed);
    }
    return Optional.of(map);
  }

  static List<String> keys(String words) {
    return List.of(words.split(" "));
  }

  /** Finds the value of a key before the allowed keys are known. */
  static Optional<Node> find(Node node, String key) {
    return node instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(entry -> key(entry).equals(key))
            .map(NodeTuple::getValueNode)
            .findFirst()
        : Optional.empty();
  }

  private static String key(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "?";
  }

  private void put(NodeTuple entry, List<String> allowed) {
    Location keyAt = Problems.locate(file, entry.getKeyNode());
    String key = key(entry);
    if (!allowed.contains(key)) {
      problems.add(
          keyAt,
          what + " has an unknown key \"" + key + "\"",
          "use one of " + String.join(", ", allowed));
    } else if (values.putIfAbsent(key, entry.getValueNode()) != null) {
      problems.add(keyAt, what + " has a duplicate key \"" + key + "\"", "remove one of them");
    }
  }

  Location at() {
    return at;
  }

  Location at(String key) {
    return has(key) ? Problems.locate(file, values.get(key)) : at;
  }

  boolean has(String key) {
    return values.containsKey(key);
  }

  Optional<Node> node(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /** Returns the string at a key, or "". */
  String text(String key) {
    Node node = values.get(key);
    if (node == null) {
      return "";
    }
    if (node instanceof ScalarNode scalar && scalar.getTag().equals(Tag.STR)) {
      return scalar.getValue().strip();
    }
    problems.add(
        at(key),
        what + ": \"" + key + "\" must be a string",
        node instanceof SequenceNode ? "write one value, not a list" : "put it in quotes");
    return "";
  }

  /** Returns the string at a key. Reports a missing one. */
  String required(String key) {
    String text = text(key);
    if (text.isEmpty()) {
      problems.add(at(key), what + " has no " + key, "add a line \"" + key + ": …\"");
    }
    return text;
  }

  /** The parser knows only JSON's spelling, but YAML also has True and TRUE. */
  static boolean isBoolean(ScalarNode scalar) {
    return scalar.isPlain() && scalar.getValue().matches("(?i)true|false");
  }

  boolean flag(String key) {
    Node node = values.get(key);
    if (node instanceof ScalarNode scalar && isBoolean(scalar)) {
      return Boolean.parseBoolean(scalar.getValue());
    }
    if (node != null) {
      problems.add(at(key), what + ": \"" + key + "\" must be true or false", "write true");
    }
    return false;
  }

  double number(String key, double otherwise) {
    return has(key) ? number(key, values.get(key), otherwise) : otherwise;
  }

  private double number(String key, Node node, double otherwise) {
    if (node instanceof ScalarNode scalar
        && (scalar.getTag().equals(Tag.INT) || scalar.getTag().equals(Tag.FLOAT))) {
      try {
        // Unlike parseDouble, BigDecimal rejects an overflow such as 1e999.
        return BigDecimal.valueOf(Double.parseDouble(scalar.getValue())).doubleValue();
      } catch (NumberFormatException e) {
        problems.add(at(key), what + ": \"" + key + "\" must be finite", "write a finite number");
        return otherwise;
      }
    }
    problems.add(at(key), what + ": \"" + key + "\" must be a number", "remove the quotes");
    return otherwise;
  }

  List<Double> numbers(String key) {
    return list(key).stream().map(node -> number(key, node, 0)).toList();
  }

  /** Returns the values at those of the keys that it has, as maps, lists, numbers and texts. */
  Map<String, Object> plain(List<String> keys) {
    Map<String, Object> plain = new LinkedHashMap<>();
    keys.stream().filter(this::has).forEach(key -> plain.put(key, plain(key, values.get(key))));
    return plain;
  }

  private Object plain(String key, Node node) {
    if (node.isRecursive()) {
      problem(key, "an alias refers to itself", "remove it");
      return "";
    }
    if (node instanceof MappingNode mapping) {
      Map<String, Object> plain = new LinkedHashMap<>();
      mapping.getValue().forEach(each -> plain.put(key(each), plain(key, each.getValueNode())));
      return plain;
    }
    if (node instanceof SequenceNode list) {
      return list.getValue().stream().map(each -> plain(key, each)).toList();
    }
    if (node.getTag().equals(Tag.INT) || node.getTag().equals(Tag.FLOAT)) {
      return new BigDecimal(
          BigDecimal.valueOf(number(key, node, 0)).stripTrailingZeros().toPlainString());
    }
    String text = ((ScalarNode) node).getValue().strip();
    return isBoolean((ScalarNode) node) ? Boolean.valueOf(text) : text;
  }

  /** Returns the mapping at a key. */
  Optional<YamlMap> map(String key, List<String> allowed) {
    return node(key).flatMap(node -> of(problems, file, node, key, allowed));
  }

  /** Returns the mapping, or list of mappings, at a key. */
  List<YamlMap> maps(String key, List<String> allowed) {
    List<Node> nodes = values.get(key) instanceof MappingNode one ? List.of(one) : list(key);
    return nodes.stream().flatMap(node -> of(problems, file, node, key, allowed).stream()).toList();
  }

  /** Returns the elements at a key, or an empty list. */
  List<Node> list(String key) {
    Node node = values.get(key);
    if (node instanceof SequenceNode sequence) {
      return sequence.getValue();
    }
    if (node != null) {
      problems.add(at(key), what + ": \"" + key + "\" must be a list", "write it as [a, b]");
    }
    return List.of();
  }

  /** Returns the string, or list of strings, at a key. */
  List<Word> words(String key) {
    Node node = values.get(key);
    if (node == null) {
      return List.of();
    }
    List<Node> nodes = node instanceof ScalarNode ? List.of(node) : list(key);
    List<Word> words = new ArrayList<>();
    for (Node each : nodes) {
      if (each instanceof ScalarNode scalar && scalar.getTag().equals(Tag.STR)) {
        words.add(new Word(scalar.getValue(), Problems.locate(file, each)));
      } else {
        problems.add(
            Problems.locate(file, each),
            what + ": \"" + key + "\" must contain strings",
            "quote it");
      }
    }
    return words;
  }

  /**
   * Finds a constant by its lower-case name. Reports an unknown name, and returns the first
   * constant.
   */
  <E extends Enum<E>> E constant(Word word, String key, E[] constants) {
    for (E constant : constants) {
      if (lower(constant).equals(word.text())) {
        return constant;
      }
    }
    problems.add(
        word.at(),
        what + ": unknown " + key + " \"" + word.text() + "\"",
        "use one of " + String.join(", ", Arrays.stream(constants).map(YamlMap::lower).toList()));
    return constants[0];
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  void problem(String key, String message, String advice) {
    problems.add(at(key), what + ": " + message, advice);
  }

  /** A string and its location. */
  record Word(String text, Location at) {}
}
