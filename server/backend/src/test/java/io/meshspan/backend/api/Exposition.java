package io.meshspan.backend.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses Prometheus' text format and OpenMetrics strictly: an invalid line fails the test. */
final class Exposition {
  private static final String LABEL = "([a-zA-Z_]\\w*)=\"((?:[^\"\\\\\n]|\\\\[\\\\\"n])*)\"";
  private static final String LABELS = "\\{((?:" + LABEL + ",?)*)}";
  private static final String NUMBER = "([+-]?(?:\\d+(?:\\.\\d+)?(?:E-?\\d+)?|Inf)|NaN)";
  private static final Pattern SAMPLE =
      Pattern.compile(
          "([a-zA-Z_:][\\w:]*)(?:"
              + LABELS
              + ")? "
              + NUMBER
              + "(?: # "
              + LABELS
              + " "
              + NUMBER
              + " \\d+\\.\\d{3})?");
  private static final Pattern COMMENT =
      Pattern.compile("# (?:(?:TYPE|HELP|UNIT) [a-zA-Z_:][\\w:]* .*|EOF)");

  private final Map<String, Sample> samples = new LinkedHashMap<>();

  /**
   * @param exemplar its labels; empty for a sample without exemplar
   */
  record Sample(double value, Map<String, String> exemplar) {}

  Exposition(String text) {
    text.lines().filter(line -> !COMMENT.matcher(line).matches()).forEach(this::read);
  }

  private void read(String line) {
    Matcher sample = SAMPLE.matcher(line);
    if (!sample.matches()) {
      throw new AssertionError("no sample: " + line);
    }
    Sample read = new Sample(Double.parseDouble(number(sample.group(5))), labels(sample.group(6)));
    if (samples.put(key(sample.group(1), labels(sample.group(2))), read) != null) {
      throw new AssertionError("twice: " + line);
    }
  }

  private static String number(String text) {
    return text.replace("Inf", "Infinity");
  }

  private static Map<String, String> labels(String text) {
    Map<String, String> labels = new LinkedHashMap<>();
    Matcher label = Pattern.compile(LABEL).matcher(text == null ? "" : text);
    while (label.find()) {
      labels.put(label.group(1), label.group(2));
    }
    return labels;
  }

  private static String key(String name, Map<String, String> labels) {
    return name + new TreeMap<>(labels);
  }

  /** The sample with exactly these labels: name, value, name, value. */
  Sample sample(String name, String... labels) {
    Map<String, String> wanted = new LinkedHashMap<>();
    for (int i = 0; i < labels.length; i += 2) {
      wanted.put(labels[i], labels[i + 1]);
    }
    Sample found = samples.get(key(name, wanted));
    if (found == null) {
      throw new AssertionError("there is no " + key(name, wanted));
    }
    return found;
  }

  double value(String name, String... labels) {
    return sample(name, labels).value();
  }

  /** The bucket bounds of a histogram with one series. */
  List<String> bounds(String name) {
    return samples.keySet().stream()
        .filter(key -> key.startsWith(name + "_bucket{"))
        .map(key -> key.replaceAll(".*\\ble=([^,}]*).*", "$1"))
        .toList();
  }
}
