package io.meshspan.codegen.registry;

import io.meshspan.conventions.yaml.YamlMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the charts below a family's key {@code view}. */
final class ChartReader {
  static final List<String> KEYS =
      YamlMap.keys("title span value statistic per where by findings figure table");

  // The first is the default.
  private static final String OF_NUMBER = "mean max sum min last";
  private static final Map<String, String> STATISTICS =
      Map.of("duration", "mean max sum p50 p95 p99", "count", "sum", "errors", "sum mean");

  /** A query groups by eight attributes at most, and {@code where} needs one. */
  private static final int MAX_BY = 7;

  private ChartReader() {}

  static List<ChartDefinition> read(
      List<YamlMap> maps, List<SpanDefinition> spans, List<String> kinds) {
    List<ChartDefinition> charts = new ArrayList<>();
    Map<String, List<String>> rowsOfTable = new HashMap<>();
    for (YamlMap map : maps) {
      String name = required(map, "span", spans.stream().map(SpanDefinition::name).toList());
      for (SpanDefinition span : spans.stream().filter(it -> it.name().equals(name)).toList()) {
        ChartDefinition chart = chart(map, span, kinds);
        List<String> rows =
            chart.table().map(it -> rowsOfTable.putIfAbsent(it, chart.by())).orElse(chart.by());
        if (!rows.equals(chart.by())) {
          map.problem("table", "the table's columns differ in by", "write by: " + rows);
        }
        charts.add(chart);
      }
    }
    return List.copyOf(charts);
  }

  private static ChartDefinition chart(YamlMap map, SpanDefinition span, List<String> kinds) {
    String value =
        required(map, "value", names(span, type -> !type.isList(), "duration", "count", "errors"));
    boolean isState = names(span, type -> !type.isNumber()).contains(value);
    List<String> statistics =
        YamlMap.keys(
            isState ? "last" : map.has("per") ? "sum" : STATISTICS.getOrDefault(value, OF_NUMBER));
    List<String> by = map.someOf("by", "attribute", names(span, type -> !type.isList(), "node"));
    if (by.size() > MAX_BY - (isState ? 1 : 0)) {
      map.problem("by", "too many attributes", "list at most " + (MAX_BY - (isState ? 1 : 0)));
    }
    boolean isFigure = map.flag("figure");
    refuse(map, isState, "per", "a value that is no number");
    refuse(map, isFigure, "by table findings", "a figure");
    refuse(map, map.has("table"), "findings", "a table");
    return new ChartDefinition(
        map.required("title"),
        span.name(),
        value,
        choice(map, "statistic", statistics).orElse(statistics.get(0)),
        choice(map, "per", names(span, AttributeType::isNumber)),
        map.map("where", YamlMap.keys("attribute is")).map(each -> filter(each, span)),
        map.has("by") || isFigure ? by : List.of("node"),
        map.someOf("findings", "kind", kinds),
        isFigure,
        Optional.of(map.text("table")).filter(title -> !title.isEmpty()));
  }

  private static void refuse(YamlMap map, boolean applies, String keys, String owner) {
    YamlMap.keys(keys).stream()
        .filter(key -> applies && map.has(key))
        .forEach(key -> map.problem(key, key + " does not apply to " + owner, "remove it"));
  }

  private static ChartDefinition.Filter filter(YamlMap map, SpanDefinition span) {
    String name = required(map, "attribute", names(span, type -> !type.isList()));
    List<String> values =
        name.isEmpty() ? List.of() : FindingReader.declared(span.attributes()).get(name).values();
    return new ChartDefinition.Filter(
        name, values.isEmpty() ? map.required("is") : required(map, "is", values));
  }

  private static List<String> names(
      SpanDefinition span, Predicate<AttributeType> isWanted, String... others) {
    return Stream.concat(
            Stream.of(others),
            span.attributes().stream()
                .map(AttributeUse::attribute)
                .filter(each -> isWanted.test(each.type()))
                .map(AttributeDefinition::name))
        .toList();
  }

  private static Optional<String> choice(YamlMap map, String key, List<String> allowed) {
    return Optional.of(map.oneOf(key, allowed)).filter(text -> !text.isEmpty());
  }

  private static String required(YamlMap map, String key, List<String> allowed) {
    return map.required(key).isEmpty() ? "" : map.oneOf(key, allowed);
  }
}
