package io.meshspan.watcher.kafka;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * What the watcher keeps of a topic's settings.
 *
 * @param minInSync 0 if it is unknown
 * @param observers how many replicas of each partition stay outside the ISR by design
 * @param isTiered whether old segments may be in an object store
 */
record TopicSettings(
    long minInSync, int observers, boolean isTiered, Map<String, Object> overrides) {
  static final TopicSettings UNKNOWN = new TopicSettings(0, 0, false, Map.of());

  /** In Apache Kafka, Confluent Server and Redpanda. */
  private static final List<String> TIERING =
      List.of("remote.storage.enable", "confluent.tier.enable", "redpanda.remote.read");

  private static final ObjectMapper JSON = new ObjectMapper();

  static TopicSettings of(Config config) {
    String minimum = text(config, "min.insync.replicas");
    return new TopicSettings(
        minimum.matches("\\d{1,9}") ? Long.parseLong(minimum) : 0,
        observersIn(text(config, "confluent.placement.constraints")),
        TIERING.stream().anyMatch(each -> Boolean.parseBoolean(text(config, each))),
        Settings.valuesOf(
            config.entries().stream()
                .filter(each -> each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)));
  }

  private static String text(Config config, String name) {
    return Optional.ofNullable(config.get(name)).map(ConfigEntry::value).orElse("");
  }

  private static int observersIn(String constraints) {
    try {
      return JSON.readTree(constraints)
          .path("observers")
          .valueStream()
          .mapToInt(each -> each.path("count").asInt())
          .sum();
    } catch (JsonProcessingException e) {
      return 0;
    }
  }
}
