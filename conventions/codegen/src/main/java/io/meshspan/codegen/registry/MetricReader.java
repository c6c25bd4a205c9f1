package io.meshspan.codegen.registry;

import io.meshspan.codegen.registry.ParsedFile.Use;
import io.meshspan.codegen.registry.YamlMap.Word;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads metric definitions. */
final class MetricReader {
  static final List<String> KEYS =
      YamlMap.keys(
          "id type metric_name instrument unit buckets brief note stability"
              + " from counts recorded value_type attributes");
  private static final List<String> FROM_KEYS = List.of("spans", "attribute");

  private final Problems problems;
  private final String file;
  private final Function<YamlMap, List<Use>> uses;

  MetricReader(Problems problems, String file, Function<YamlMap, List<Use>> uses) {
    this.problems = problems;
    this.file = file;
    this.uses = uses;
  }

  Optional<ParsedFile.MetricDraft> read(YamlMap map) {
    String name = FileReader.nameFromId(map, "metric.");
    map.required("instrument");
    if (map.has("metric_name") && !map.text("metric_name").equals(name)) {
      map.problem("metric_name", "the name differs from the id", "name it " + name);
    }
    MetricDefinition.Instrument instrument =
        map.words("instrument").stream()
            .findFirst()
            .map(word -> map.constant(word, "instrument", MetricDefinition.Instrument.values()))
            .orElse(MetricDefinition.Instrument.GAUGE);
    Descriptions text = new Descriptions(map.required("brief"), map.text("note"), "", "");
    String unit = map.required("unit");
    List<Double> buckets = buckets(map, instrument);
    return feed(map)
        .map(
            feed ->
                new ParsedFile.MetricDraft(name, instrument, unit, text, buckets, feed, map.at()));
  }

  private static List<Double> buckets(YamlMap map, MetricDefinition.Instrument instrument) {
    List<Double> bounds = map.numbers("buckets");
    if (!bounds.isEmpty() && instrument != MetricDefinition.Instrument.HISTOGRAM) {
      map.problem("buckets", "only a histogram has buckets", "remove them");
    }
    for (int i = 1; i < bounds.size(); i++) {
      if (bounds.get(i - 1) >= bounds.get(i)) {
        map.problem(
            "buckets", "the buckets do not ascend", "sort the bounds and remove duplicates");
        break;
      }
    }
    return bounds;
  }

  private Optional<ParsedFile.FeedDraft> feed(YamlMap map) {
    if (Stream.of("from", "counts", "recorded").filter(map::has).count() != 1) {
      map.problem(
          "id",
          "needs exactly one of from, counts and recorded",
          "add the source of its measurements");
      return Optional.empty();
    }
    if (!map.has("recorded") && (map.has("attributes") || map.has("value_type"))) {
      map.problem("attributes", "only recorded metrics have labels and a type", "remove them");
    }
    if (map.has("counts")) {
      return Optional.of(
          new ParsedFile.CountsDraft(new Word(map.text("counts"), map.at("counts"))));
    }
    if (map.has("from")) {
      return YamlMap.of(problems, file, map.node("from").orElseThrow(), "from", FROM_KEYS)
          .map(MetricReader::from);
    }
    if (!map.flag("recorded")) {
      map.problem("recorded", "recorded must be true", "write true");
    }
    return Optional.of(new ParsedFile.RecordedDraft(valueType(map), uses.apply(map)));
  }

  private static ParsedFile.FeedDraft from(YamlMap from) {
    List<Word> spans = from.words("spans");
    if (spans.isEmpty()) {
      from.problem("spans", "spans are missing", "add a line \"spans: [ … ]\"");
    }
    return new ParsedFile.FromDraft(
        spans, new Word(from.required("attribute"), from.at("attribute")));
  }

  private static AttributeType.Plain valueType(YamlMap map) {
    String word = map.text("value_type");
    if (word.equals("int")) {
      return AttributeType.Plain.INT;
    }
    if (!word.isEmpty() && !word.equals("double")) {
      map.problem("value_type", "unsupported value type \"" + word + "\"", "use int or double");
    }
    return AttributeType.Plain.DOUBLE;
  }
}
