package io.meshspan.watcher.kafka;

import io.meshspan.instrumentation.common.server.SettingsTracker;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Reports the settings of brokers, and changes in those of topics. Only numbers and a few known
 * texts are shown.
 */
final class Settings {
  /** Kafka answers with all settings of a topic, so a large cluster's topics are read in turns. */
  private static final int TOPICS_PER_READING = 100;

  private static final String MIN_IN_SYNC = "min.insync.replicas";

  private record TopicSettings(long minInSync, Map<String, Object> overrides) {}

  private final Admin admin;
  private final Requests requests;
  private final Map<Integer, SettingsTracker> brokers = new HashMap<>();
  private final Map<String, TopicSettings> topics = new HashMap<>();
  private final Deque<String> unread = new ArrayDeque<>();

  Settings(Admin admin, Requests requests) {
    this.admin = admin;
    this.requests = requests;
  }

  /** Returns 0 if it is unknown. */
  long minInSync(String topic) {
    return topics.containsKey(topic) ? topics.get(topic).minInSync() : 0;
  }

  void reportBrokers(ClusterMetadata cluster, BrokerSpans spans) {
    read(Fact.BROKER_SETTINGS, ConfigResource.Type.BROKER, cluster.answering().stream())
        .forEach(
            (resource, config) -> {
              int id = Integer.parseInt(resource.name());
              Map<String, Object> values = valuesOf(config.entries().stream());
              values.put("role", values.remove("process.roles"));
              spans.of(id).record(trackerOf(id).update("server", values, spans.now()));
            });
  }

  void reportTopics(ClusterMetadata cluster, BrokerSpans spans) {
    topics.keySet().retainAll(cluster.topics());
    if (unread.isEmpty()) {
      unread.addAll(cluster.topics());
    }
    // Whether these still accept writes depends on a setting.
    Stream<String> urgent =
        cluster.partitions().values().stream()
            .filter(each -> !each.outOfSync().isEmpty())
            .sorted(Comparator.comparingInt(each -> each.inSync().size()))
            .map(each -> each.name().topic())
            .filter(each -> !topics.containsKey(each))
            .distinct()
            .limit(TOPICS_PER_READING);
    Stream<String> next =
        Stream.generate(unread::poll)
            .limit(TOPICS_PER_READING)
            .filter(each -> each != null && cluster.topics().contains(each));
    read(Fact.TOPIC_SETTINGS, ConfigResource.Type.TOPIC, Stream.concat(urgent, next).distinct())
        .forEach(
            (resource, config) -> {
              long minimum =
                  config.get(MIN_IN_SYNC) != null
                          && valueOf(config.get(MIN_IN_SYNC)) instanceof Long number
                      ? number
                      : 0;
              var overrides =
                  valuesOf(
                      config.entries().stream()
                          .filter(
                              each ->
                                  each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG));
              TopicSettings old =
                  topics.put(resource.name(), new TopicSettings(minimum, overrides));
              if (old != null) {
                cluster.answering().stream()
                    .findFirst()
                    .ifPresent(
                        id ->
                            spans
                                .of(id)
                                .record(
                                    trackerOf(id)
                                        .between(
                                            "topic " + resource.name(),
                                            old.overrides(),
                                            overrides)));
              }
            });
  }

  private Map<ConfigResource, Config> read(Fact fact, ConfigResource.Type type, Stream<?> names) {
    return requests.each(
        fact,
        names.map(each -> new ConfigResource(type, each.toString())).toList(),
        asked ->
            admin.describeConfigs(asked, requests.timed(new DescribeConfigsOptions())).values()
                ::get);
  }

  private SettingsTracker trackerOf(int broker) {
    return brokers.computeIfAbsent(
        broker,
        any ->
            new SettingsTracker(
                (name, value) ->
                    value instanceof Number
                        || name.matches(
                            "role|(.*\\.)?(cleanup.policy|(compression|timestamp).type)")));
  }

  static Map<String, Object> valuesOf(Stream<ConfigEntry> entries) {
    Map<String, Object> values = new HashMap<>();
    entries
        .filter(each -> !each.isSensitive())
        .forEach(each -> values.put(each.name(), valueOf(each)));
    return values;
  }

  /** Converts as a broker does, so that a broker with the agent does not seem to differ. */
  private static Object valueOf(ConfigEntry entry) {
    String text = entry.value();
    try {
      return text == null
          ? null
          : switch (entry.type()) {
            case INT, SHORT, LONG -> (Object) Long.valueOf(text);
            case DOUBLE -> (Object) Double.valueOf(text);
            case LIST -> List.of(text.split(",", -1));
            case CLASS -> "class " + text;
            default -> text;
          };
    } catch (NumberFormatException e) {
      return text;
    }
  }
}
