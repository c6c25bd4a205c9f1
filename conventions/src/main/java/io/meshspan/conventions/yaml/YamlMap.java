package io.meshspan.conventions.yaml;

import static io.meshspan.conventions.yaml.Spelling.quote;

import io.meshspan.log.text.YamlText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A YAML mapping. A getter reports a mistake to {@link Problems} and returns a neutral value, as it
 * does for an absent key. Keys and choices may be typed in any {@link Spelling}, and a single value
 * is a list of one.
 */
public final class YamlMap {
  /** YAML keeps curly quotes in a value, and straight ones in a list without brackets. */
  private static final Pattern QUOTES = Pattern.compile("^[“‘„\"']([^“”\"]*)[”’“\"']$");

  private final Problems problems;
  private final String file;
  private final MappingNode node;
  private final Map<String, NodeTuple> entries = new LinkedHashMap<>();

  /** A text and its location. */
  public record Word(String text, Location at) {}

  private YamlMap(Problems problems, String file, MappingNode node) {
    this.problems = problems;
    this.file = file;
    this.node = node;
  }

  /** Parses a file with these keys. Returns empty after reporting that it is no such mapping. */
  public static Optional<YamlMap> parse(
      Problems problems, String file, String text, List<String> keys) {
    try {
      Optional<Node> root = YamlText.parse(text);
      if (root.orElse(null) instanceof MappingNode mapping) {
        return Optional.of(new YamlMap(problems, file, mapping).withKeys(keys));
      }
      problems.add(
          locate(file, root.flatMap(Node::getStartMark)),
          "expected \"" + keys.get(0) + (keys.size() > 1 ? ":\" or another key" : ":\""),
          "write \"key: value\", with a space after the colon");
    } catch (YamlText.InvalidException e) {
      problems.add(new Location(file, e.line, e.column), e.getMessage(), e.advice);
    }
    return Optional.empty();
  }

  /** Splits a list of keys or choices at spaces. */
  public static List<String> keys(String words) {
    return List.of(words.split(" "));
  }

  /** Returns this mapping after reporting duplicate keys, and all but these. */
  public YamlMap withKeys(List<String> keys) {
    YamlMap map = new YamlMap(problems, file, node);
    for (NodeTuple each : node.getValue()) {
      Word typed = new Word(keyOf(each), locate(each.getKeyNode()));
      if (node.getFlowStyle() == FlowStyle.FLOW
          && isEmpty(each.getValueNode())
          && !keys.contains(typed.text())) {
        problems.add(
            typed.at(),
            quote(typed.text()) + " is read as a key",
            "within braces, quote a text that has a comma, and put a space after each colon");
        continue;
      }
      String key = known(typed, "key", keys);
      if (map.has(key)) {
        problems.add(
            typed.at(),
            key + " is already set in line " + map.at(key).line(),
            "keep one, or begin a new entry with -");
      } else if (!key.isEmpty()) {
        map.entries.put(key, each);
      }
    }
    return map;
  }

  private static String keyOf(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode key ? unquoted(key.getValue()) : "?";
  }

  private static boolean isEmpty(Node value) {
    return value instanceof ScalarNode scalar && scalar.isPlain() && scalar.getValue().isEmpty();
  }

  private static String unquoted(String text) {
    return QUOTES.matcher(text.strip()).replaceFirst("$1");
  }

  private static Location locate(String file, Optional<Mark> mark) {
    return mark.map(it -> new Location(file, it.getLine() + 1, it.getColumn() + 1))
        .orElse(new Location(file, 1, 1));
  }

  private Location locate(Node value) {
    return locate(file, value.getStartMark());
  }

  public Location at() {
    return locate(node);
  }

  /** The location of a single value, or of the key of several; of the mapping without the key. */
  public Location at(String key) {
    return has(key)
        ? locate(value(key) instanceof ScalarNode ? value(key) : entries.get(key).getKeyNode())
        : at();
  }

  public boolean has(String key) {
    return entries.containsKey(key);
  }

  /** Whether the key is there, and something follows its colon. */
  public boolean hasValue(String key) {
    return has(key) && !isEmpty(value(key));
  }

  public boolean hasMapping(String key) {
    return value(key) instanceof MappingNode;
  }

  /** The keys that it has. */
  public Set<String> keySet() {
    return entries.keySet();
  }

  private Node value(String key) {
    return has(key) ? entries.get(key).getValueNode() : null;
  }

  private List<Node> elements(String key) {
    return value(key) instanceof SequenceNode list
        ? list.getValue()
        : Stream.ofNullable(value(key)).toList();
  }

  public void problem(String key, String message, String advice) {
    problems.add(at(key), message, advice);
  }

  public void warn(String key, String message, String advice) {
    problems.warn(at(key), message, advice);
  }

  /** Reports a value, with a description of a valid one. */
  public void invalid(String key, String expected) {
    if (value(key) instanceof ScalarNode scalar && !isEmpty(scalar)) {
      problem(key, key + " cannot be " + quote(scalar.getValue()), "write " + expected);
    }
  }

  /** Returns the text at a key, or "". */
  public String text(String key) {
    return has(key) ? text(key, value(key)) : "";
  }

  private String text(String key, Node value) {
    if (value instanceof ScalarNode scalar && !isEmpty(scalar)) {
      return scalar.isPlain() ? unquoted(scalar.getValue()) : scalar.getValue().strip();
    }
    problem(key, key + " takes one value", "write it, in quotes if it begins with { or [");
    return "";
  }

  /** Returns the text at a key. Reports a missing one. */
  public String required(String key) {
    if (!has(key)
        || (value(key) instanceof ScalarNode scalar
            && !scalar.isPlain()
            && scalar.getValue().isBlank())) {
      problem(key, "this entry has no " + key, "add \"" + key + ": …\"");
    }
    return text(key);
  }

  /** Returns one of the choices as it is spelled there, or "". */
  public String oneOf(String key, Collection<String> choices) {
    String typed = has(key) ? required(key) : "";
    if (choices.contains("true") && choices.contains("false")) {
      typed = typed.replaceAll("(?i)^(yes|on)$", "true").replaceAll("(?i)^(no|off)$", "false");
    }
    return typed.isEmpty() ? "" : resolve(new Word(typed, at(key)), key + " cannot be ", choices);
  }

  public boolean flag(String key) {
    return oneOf(key, keys("true false")).equals("true");
  }

  /** Returns one of the names as it is spelled there. Reports any other, and returns "". */
  public String known(Word word, String what, Collection<String> names) {
    return resolve(word, "unknown " + what + " ", names);
  }

  private String resolve(Word word, String problem, Collection<String> names) {
    Optional<String> found = Spelling.find(word.text(), names);
    if (found.isEmpty()) {
      problems.add(word.at(), problem + quote(word.text()), Spelling.advice(word.text(), names));
    }
    return found.orElse("");
  }

  /** Reads a list, or names with commas between them. */
  public List<Word> words(String key) {
    List<Word> words = new ArrayList<>();
    for (Node each : elements(key)) {
      if (!(each instanceof ScalarNode scalar && scalar.isPlain())) {
        words.add(new Word(text(key, each), locate(each)));
        continue;
      }
      String[] names = scalar.getValue().split(",", YamlText.MAX_NODES + 1);
      if (words.size() + names.length > YamlText.MAX_NODES) {
        problem(key, key + " exceeds the limit of " + YamlText.MAX_NODES + " names", "shorten it");
        return List.of();
      }
      for (String name : names) {
        String text = unquoted(name);
        if (text.equals(name.strip()) && text.matches("(?s)|.*[\\s\\p{Z}\\p{Cf};\"'].*")) {
          problem(key, quote(text) + " is not one name", "write a list such as [a, \"b c\"]");
        }
        words.add(new Word(text, locate(each)));
      }
    }
    return words;
  }

  public List<String> texts(String key) {
    return words(key).stream().map(Word::text).toList();
  }

  /** Reads a list of some of the choices. */
  public List<String> someOf(String key, String what, Collection<String> choices) {
    return words(key).stream()
        .map(each -> known(each, what, choices))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Reads a list of the names of some of the choices. */
  public <T> List<T> someOf(String key, String what, List<T> choices, Function<T, String> nameOf) {
    List<String> names = choices.stream().map(nameOf).toList();
    return someOf(key, what, names).stream().map(each -> choices.get(names.indexOf(each))).toList();
  }

  /** Reads a list of constants, by their names in lower case. */
  public <E extends Enum<E>> List<E> constants(String key, E[] all) {
    return someOf(
        key, key.replace('_', ' '), List.of(all), it -> it.name().toLowerCase(Locale.ROOT));
  }

  /** Reads a quantity in one of these units. */
  public Optional<Quantity> quantity(String key, Quantity.Unit... units) {
    Optional<Quantity> quantity =
        Quantity.parse(text(key)).filter(each -> List.of(units).contains(each.unit()));
    if (quantity.isEmpty()) {
      invalid(key, units.length == 1 ? units[0].description : Quantity.DESCRIPTION);
    }
    return quantity;
  }

  public double number(String key, double otherwise) {
    return quantity(key, Quantity.Unit.NUMBER).map(Quantity::value).orElse(otherwise);
  }

  /** Reads a list of any content: maps, lists, longs, doubles, booleans and strings. */
  public List<Object> values(String key) {
    return elements(key).stream().map(YamlMap::plain).toList();
  }

  private static Object plain(Node value) {
    if (value instanceof MappingNode mapping) {
      Map<String, Object> plain = new LinkedHashMap<>();
      mapping.getValue().forEach(each -> plain.put(keyOf(each), plain(each.getValueNode())));
      return plain;
    }
    if (value instanceof SequenceNode list) {
      return list.getValue().stream().map(YamlMap::plain).toList();
    }
    String text = ((ScalarNode) value).getValue();
    Tag tag = value.getTag();
    if (tag.equals(Tag.INT)
        && text.matches("-?\\d{1,19}")
        && new BigInteger(text).bitLength() < 64) {
      return Long.valueOf(text);
    }
    if (tag.equals(Tag.INT) || tag.equals(Tag.FLOAT)) {
      return Quantity.parse(text).<Object>map(Quantity::value).orElse(text);
    }
    return tag.equals(Tag.BOOL) ? Boolean.valueOf(text) : text.strip();
  }

  /** Returns the mappings at a key. Call {@link #withKeys} once their content tells the keys. */
  public List<YamlMap> maps(String key) {
    List<YamlMap> maps = new ArrayList<>();
    for (Node each : isEmpty(value(key)) ? List.<Node>of() : elements(key)) {
      if (each instanceof MappingNode mapping) {
        YamlMap map = new YamlMap(problems, file, mapping);
        mapping.getValue().forEach(entry -> map.entries.putIfAbsent(keyOf(entry), entry));
        maps.add(map);
      } else {
        problems.add(
            locate(each),
            key + " takes keys with values",
            "write \"key: value\", with a space after the colon");
      }
    }
    return maps;
  }

  public List<YamlMap> maps(String key, List<String> keys) {
    return maps(key).stream().map(each -> each.withKeys(keys)).toList();
  }

  /** Returns the single mapping at a key. */
  public Optional<YamlMap> map(String key, List<String> keys) {
    if (has(key) && !hasMapping(key)) {
      problem(key, key + " takes one mapping", "write it as {" + keys.get(0) + ": …}");
      return Optional.empty();
    }
    return maps(key, keys).stream().findFirst();
  }
}
