// Generated from registry/*.yaml.
// Change that file, not this one.
package io.meshspan.api.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Descriptions of all spans, loaded on first use. */
public final class SpanCatalog {
  private SpanCatalog() {}

  /** Returns the spans of all families. */
  public static List<SpanDescription> spans() {
    return Loaded.SPANS;
  }

  /** Returns the span with this name, such as {@code raft.commit}. */
  public static Optional<SpanDescription> find(String name) {
    return Optional.ofNullable(name).map(Loaded.BY_NAME::get);
  }

  /** Names of attributes that can identify a person. */
  public static Set<String> sensitiveAttributes() {
    return Set.of("tide.station.id", "tide.gauge");
  }

  /** Rules of strict privacy, by the name of a string attribute. */
  public static Map<String, String> strictRules() {
    Map<String, String> rules = new HashMap<>();
    rules.put("tide.sensors", "hash");
    return rules;
  }

  /** Current names of renamed attributes, by former name. */
  public static Map<String, String> renamedAttributes() {
    return Map.ofEntries(Map.entry("tide.gauge", "tide.station.id"));
  }

  /** Spans that are evidence of findings, as rules of tail sampling. */
  public static List<String> evidenceOfFindings() {
    return List.of(
        "tide.measure[tide.measurement.outcome=too_rough]",
        "tide.measure[tide.level>5.5]",
        "tide.measure");
  }

  private static final class Loaded {
    static final List<SpanDescription> SPANS =
        Stream.of(
                TideCatalog.spans())
            .flatMap(List::stream)
            .toList();
    static final Map<String, SpanDescription> BY_NAME =
        SPANS.stream().collect(Collectors.toMap(SpanDescription::name, s -> s));
  }
}
