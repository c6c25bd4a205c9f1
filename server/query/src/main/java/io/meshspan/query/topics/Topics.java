package io.meshspan.query.topics;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.Cell;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The topics of each cluster with replicated partitions, and the traced services that use them.
 *
 * @param readFrom epoch nanoseconds; present if the range has too many spans
 * @param isPartial whether a limit was reached, so that clusters, topics or producers are missing
 */
public record Topics(
    @JsonUnwrapped TimeSteps steps,
    @Json.UnixNano Optional<Long> readFrom,
    List<OfCluster> clusters,
    boolean isPartial) {

  /**
   * The topics and clients of one mesh.
   *
   * @param services those of its brokers
   * @param nodes the service of each broker and controller; "" for one without spans
   * @param topics for each, the brokers of its partitions' newest commits
   */
  public record OfCluster(
      MeshId mesh,
      Set<String> services,
      @Json.Entries(key = "name", value = "service") Map<String, String> nodes,
      @Json.Entries(key = "name", value = "leaders") Map<String, Set<String>> topics,
      List<Queue> queues,
      List<Consumer> consumers,
      List<Producer> producers) {}

  /** A topic as the service map names it, in the mesh of its producers or consumers. */
  public record Queue(String name, MeshId mesh, String topic) {}

  /** A service whose spans name a consumer group. */
  public record Consumer(String service, MeshId mesh, String group) {}

  /** The stored sends of a service to one cluster. */
  public record Producer(
      String service,
      MeshId mesh,
      @JsonProperty("topics") @Json.Entries(key = "name") Map<String, Cell> byTopic,
      @JsonProperty("cells") @Json.Entries(key = "step") Map<Integer, Cell> byStep) {}

  /** The mesh of the queries selects a cluster. Its clients may be in any mesh. */
  public static Topics of(QueryService queries, TimeRange range) {
    QueryService all = queries.inAllMeshes();
    return new ClientScan(all, range, TopicDirectory.read(all, range)).run(queries.mesh());
  }
}
