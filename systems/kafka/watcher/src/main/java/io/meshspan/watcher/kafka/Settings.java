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

  private final Admin admin;
  private final Requests requests;
  private final Map<Integer, SettingsTracker> brokers = new HashMap<>();
  private final Map<String, TopicSettings> topics = new HashMap<>();
  private final Deque<String> unread = new ArrayDeque<>();

  Settings(Admin admin, Requests requests) {
    this.admin = admin;
    this.requests = requests;
  }

  TopicSettings of(String topic) {
    return topics.getOrDefault(topic, TopicSettings.UNKNOWN);
  }

  /** Whether its settings have not been asked for yet. */
  boolean isPending(String topic) {
    return !topics.containsKey(topic)
        && !requests.skips(Fact.TOPIC_SETTINGS)
        && requests
            .gaps
            .causeOf(Fact.TOPIC_SETTINGS, new ConfigResource(ConfigResource.Type.TOPIC, topic))
            .isEmpty();
  }

  /**
   * Reads the first of these topics that are pending, ahead of their turn. Returns false if it has
   * read none.
   */
  boolean readPending(Stream<String> names) {
    var configs =
        read(
            Fact.TOPIC_SETTINGS,
            ConfigResource.Type.TOPIC,
            names.distinct().filter(this::isPending).limit(TOPICS_PER_READING));
    configs.forEach((resource, config) -> topics.put(resource.name(), TopicSettings.of(config)));
    return !configs.isEmpty();
  }

  /**
   * Settings tell whether a replica belongs in the ISR, and whether its partition still accepts
   * writes.
   */
  void readUnderReplicated(ClusterMetadata cluster) {
    List<String> names =
        cluster.partitions().values().stream()
            .filter(each -> !each.outOfSync().isEmpty())
            .sorted(Comparator.comparingInt(each -> each.inSync().size()))
            .map(each -> each.name().topic())
            .toList();
    boolean mayHideObservers = true;
    while (mayHideObservers) {
      mayHideObservers =
          readPending(names.stream())
              && topics.values().stream().anyMatch(each -> each.observers() > 0);
    }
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

    Stream<String> next =
        Stream.generate(unread::poll)
            .limit(TOPICS_PER_READING)
            .filter(each -> each != null && cluster.topics().contains(each));
    read(Fact.TOPIC_SETTINGS, ConfigResource.Type.TOPIC, next)
        .forEach(
            (resource, config) -> {
              TopicSettings settings = TopicSettings.of(config);
              TopicSettings old = topics.put(resource.name(), settings);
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
                                            settings.overrides())));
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
