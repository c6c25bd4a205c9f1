package io.meshspan.query.partitions;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Freshness;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.ConsumerCluster;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.query.QueryService;
import io.meshspan.query.consumers.Consumers;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The topics of each cluster that has spans of the family {@code consumer_group} in a time range.
 *
 * @param clusters one for each mesh, sorted
 * @param isPartial whether there were too many clusters, partitions or groups, so that some are
 *     missing
 */
public record TopicStates(List<OfCluster> clusters, boolean isPartial) {
  private static final int MAX_TOPICS = 1_000;

  /**
   * One cluster at the time of its newest report of a log or group.
   *
   * @param offlineCount its partitions without a leader, of any topic. Brokers name only some of
   *     them, so a topic may lack the others
   * @param topicCount including those that are not listed
   * @param topics the worst state first, then the busiest
   */
  public record OfCluster(
      MeshId mesh,
      @Json.UnixNano long lastReport,
      long offlineCount,
      int topicCount,
      List<TopicState> topics) {
    @JsonProperty
    @Json.UnixNano
    long staleAt() {
      return Freshness.CONSUMER_GROUP.staleAt(lastReport);
    }
  }

  /**
   * Returns the topic with this name, with its partitions and readers. Without such a topic, a name
   * such as {@code orders-3} gives its topic as if that had only this partition.
   */
  public static TopicStates named(QueryService queries, TimeRange range, String name) {
    return read(
        queries,
        range,
        name,
        partition -> partition.equals(name) || LogStatus.topicOf(partition).equals(name));
  }

  /** Returns the topics whose name contains a text, ignoring case, without their lists. */
  public static TopicStates matching(QueryService queries, TimeRange range, String text) {
    String part = text.toLowerCase(Locale.ROOT);
    return read(
        queries,
        range,
        "",
        partition ->
            part.isEmpty() || LogStatus.topicOf(partition).toLowerCase(Locale.ROOT).contains(part));
  }

  private static TopicStates read(
      QueryService queries, TimeRange range, String name, Predicate<String> isWanted) {
    Consumers consumers =
        Consumers.of(queries, range, "", LogStatus.topicOf(name), ConsumerCluster.MAX_GROUPS);
    List<OfCluster> clusters = new ArrayList<>();
    boolean isPartial = consumers.isPartial();
    for (Consumers.ClusterGroups cluster : consumers.clusters()) {
      TopicScan scan = new TopicScan(cluster, isWanted);
      scan.read(queries.inMesh(cluster.mesh()), range, name);
      List<TopicState> topics = scan.topics();
      if (!name.isEmpty() && topics.size() > 1) {
        topics = topics.stream().filter(topic -> topic.name().equals(name)).toList();
      }
      isPartial |= scan.isPartial();
      clusters.add(
          new OfCluster(
              cluster.mesh(),
              cluster.lastReport(),
              scan.offlineCount(),
              topics.size(),
              name.isEmpty()
                  ? topics.stream().limit(MAX_TOPICS).map(TopicState::withoutLists).toList()
                  : topics));
    }
    return new TopicStates(clusters, isPartial);
  }
}
