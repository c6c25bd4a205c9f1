package io.meshspan.diagram;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Describes spans by the few attributes that tell them apart. */
final class Labels {
  private static final Pattern TYPED =
      Pattern.compile("(?!runtime\\.)[a-z][a-z\\d_]*\\.[a-z][a-z\\d_.]*");
  private static final Pattern IGNORED =
      Pattern.compile(
          "(thread|code|error|otel|runtime|meshspan)\\..*|.*(stacktrace|message\\.id|message\\.type|\\.size)");

  /** Their values speak for themselves. */
  private static final Pattern BARE = Pattern.compile(".*[._](outcome|role)");

  /** These are shown even if all spans have the same value. */
  private static final Pattern TELLING =
      Pattern.compile(".*\\.(state|reason|(peer|leader|follower|candidate|coordinator)\\.id)");

  private static final Pattern OF_NO_NODE =
      Pattern.compile(".*\\.(group|chain|message|transaction|proposal|view|partition)\\.id");
  private static final List<String> RECEIVERS =
      List.of(".next_hop.id", ".peer.id", ".peer", ".follower.id", ".destination.id");

  /** These come first if there is no room for all. */
  private static final Pattern TERM = Pattern.compile(".*\\.(term|epoch|ballot)");

  private static final Pattern NUMBERS = Pattern.compile("[-\\d.,E\\[\\] ]+");

  /** The start of a hash, or of a fraction. */
  private static final Pattern LONG_DIGITS =
      Pattern.compile("(?<!\\.)\\b((?:0x)?[0-9a-f]{10})[0-9a-f-]{10,}|^(-?\\d+\\.0*\\d{3})\\d+$");

  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
  private static final int MIN_REPEATS = 4;
  private static final int VARIES = Integer.MIN_VALUE;
  private static final int MAX_ATTRIBUTES = 6;
  private static final int MAX_VALUE = 60;

  private final Predicate<String> isCompared;

  /** The node of each ID; "" if several nodes have it. */
  private final Map<String, String> nodes = new HashMap<>();

  /** For each key, how many spans have it; {@link #VARIES} once they differ in it. */
  private final Map<String, Integer> repeats = new HashMap<>();

  /** By span name and key: the regular expressions would take most of a large diagram's time. */
  private final Map<List<String>, String> words = new HashMap<>();

  Labels(Collection<DiagramSpan> spans, Predicate<String> isCompared) {
    this.isCompared = isCompared;
    Map<String, String> firsts = new HashMap<>();
    for (DiagramSpan span : spans) {
      for (String key : DiagramSpan.NODE_KEYS) {
        nodes.merge(
            span.attributes().getOrDefault(key, span.node()),
            span.node(),
            (a, b) -> a.equals(b) ? a : "");
      }
      span.attributes()
          .forEach(
              (key, value) -> {
                boolean isSame = firsts.computeIfAbsent(key, any -> value).equals(value);
                repeats.merge(
                    key,
                    isSame ? 1 : VARIES,
                    (old, next) -> old < 0 || next < 0 ? VARIES : old + 1);
              });
    }
  }

  /** Whether this is the name of a protocol's span or event, such as {@code raft.commit}. */
  static boolean isTyped(String name) {
    return TYPED.matcher(name).matches();
  }

  static boolean isNumeric(String value) {
    return NUMBERS.matcher(value).matches();
  }

  /** The node that an attribute names; "" for none. */
  String nodeOf(String key, String value) {
    String node = nodes.getOrDefault(value, "");
    return node.isEmpty()
            || OF_NO_NODE.matcher(key).matches()
            || (isNumeric(value) && !key.endsWith(".id") && !key.endsWith(".peer"))
        ? ""
        : node;
  }

  /** The receiver that the attributes name, or else the only other node; "" for none. */
  String peerOf(String sender, Map<String, String> attributes) {
    Map<String, String> named = new HashMap<>();
    attributes.forEach((key, value) -> named.put(key, nodeOf(key, value)));
    named
        .entrySet()
        .removeIf(
            it ->
                it.getValue().isEmpty()
                    || it.getValue().equals(sender)
                    || it.getKey().matches(".*\\.(source|previous_hop)\\.id"));
    return RECEIVERS.stream()
        .flatMap(
            suffix ->
                named.keySet().stream().filter(it -> it.endsWith(suffix)).sorted().map(named::get))
        .findFirst()
        .orElse(Set.copyOf(named.values()).size() == 1 ? named.values().iterator().next() : "");
  }

  /** A message's type, or the name without its family. */
  static String kindOf(String name, Map<String, String> attributes) {
    String words =
        isTyped(name)
            ? name.substring(name.indexOf('.') + 1).replace('_', ' ').replace('.', ' ')
            : name;
    return line(attributes.getOrDefault("mesh.message.type", words), 2 * MAX_VALUE);
  }

  /** For example {@code won, term 4}. It leaves out attributes that only name these nodes. */
  String describe(String name, Map<String, String> attributes, Set<String> obvious) {
    List<String> parts = new ArrayList<>();
    int compared = 0;
    for (var each : new TreeMap<>(isTyped(name) ? attributes : Map.of()).entrySet()) {
      String key = each.getKey();
      String label = words.computeIfAbsent(List.of(name, key), any -> labelOf(name, key));
      String node = nodeOf(key, each.getValue());
      String part =
          (label
                  + " "
                  + (node.isEmpty()
                      ? isCompared.test(key)
                          ? line(each.getValue(), 2 * MAX_VALUE)
                          : valueOf(each.getValue())
                      : line(node, MAX_VALUE)))
              .strip();
      if (isCompared.test(key)
          || label.isEmpty()
          || (attributes.size() > MAX_ATTRIBUTES + 2 && TERM.matcher(key).matches())) {
        parts.add(label.isEmpty() ? 0 : compared, part);
        compared++;
      } else if (!label.equals("-")
          && !obvious.contains(node)
          && !DiagramSpan.NODE_KEYS.contains(key)
          && (repeats.getOrDefault(key, 0) < MIN_REPEATS
              || isNumeric(each.getValue())
              || TELLING.matcher(key).matches())) {
        parts.add(part);
      }
    }
    return String.join(", ", parts.subList(0, Math.min(parts.size(), MAX_ATTRIBUTES)))
        + (parts.size() > MAX_ATTRIBUTES ? ", …" : "");
  }

  /** Returns "-" for an attribute that is not shown. */
  private static String labelOf(String name, String key) {
    if (IGNORED.matcher(key).matches()) {
      return "-";
    }
    String own = key.substring(key.indexOf('.') + 1).replaceFirst("\\.id$", "");
    // The link.state of a link_change is its state.
    String first = own.substring(0, own.indexOf('.') + 1);
    own =
        !first.isEmpty()
                && (name.replace('_', '.') + ".").contains("." + first.replace('_', '.'))
                && !own.endsWith(".index")
            ? own.substring(first.length())
            : own;
    return BARE.matcher(key).matches()
        ? ""
        : line(own.replace('.', ' ').replace('_', ' '), MAX_VALUE);
  }

  private static String valueOf(String value) {
    String text = value.startsWith("[\"") ? value.replace("\",\"", ", ").replace("\"", "") : value;
    return line(
        text.length() < 8
            ? text
            : LONG_DIGITS.matcher(text).replaceAll(it -> it.group(1) == null ? "$2" : "$1…"),
        MAX_VALUE);
  }

  /** Users' text on one line, without control characters. */
  static String line(String text, int limit) {
    boolean isLong = text.codePointCount(0, text.length()) > limit;
    String start = isLong ? text.substring(0, text.offsetByCodePoints(0, limit)) + "…" : text;
    return UNPRINTABLE.matcher(start).replaceAll(" ");
  }

  static String duration(long nanos) {
    return nanos >= 1e9
        ? String.format(Locale.ROOT, "%.1f s", nanos / 1e9)
        : String.format(Locale.ROOT, nanos >= 1e7 ? "%.0f ms" : "%.1f ms", nanos / 1e6);
  }
}
