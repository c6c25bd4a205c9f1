package io.meshspan.query.topics;

import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_PARTITION_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_BROKER_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFLINE_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_STALLED_NAMES;
import static io.meshspan.model.names.AttributeNames.REPLICATION_UNDER_REPLICATED_NAMES;
import static io.meshspan.model.names.SpanNames.RAFT_STATUS;
import static io.meshspan.model.names.SpanNames.REPLICATION_BROKER_CHANGE;
import static io.meshspan.model.names.SpanNames.REPLICATION_COMMIT;
import static io.meshspan.model.names.SpanNames.REPLICATION_STATUS;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.ProducerSend;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Which cluster has which topics, from the spans of its brokers. Not thread-safe. */
final class TopicDirectory {
  private static final Set<String> NAMES =
      Set.of(REPLICATION_COMMIT, REPLICATION_STATUS, REPLICATION_BROKER_CHANGE, RAFT_STATUS);

  /** A faulty partition may have no commits, so the lists of a status count too. */
  private static final List<String> LISTS =
      List.of(
          REPLICATION_OFFLINE_NAMES, REPLICATION_STALLED_NAMES, REPLICATION_UNDER_REPLICATED_NAMES);

  private static final List<String> KEYS =
      List.of(
          MESSAGING_DESTINATION_NAME, MESSAGING_DESTINATION_PARTITION_ID, REPLICATION_BROKER_ID);
  private static final SpanColumns COLUMNS =
      new SpanColumns(Stream.concat(KEYS.stream(), LISTS.stream()));

  /** A partition of a large cluster has about one probe a minute. */
  private static final long LOOKBACK = Duration.ofSeconds(70).toNanos();

  private static final int MAX_SPANS = 100_000;
  private static final int MAX_CLUSTERS = 20;
  private static final int MAX_TOPICS = 2_000;

  private record Leader(String name, long at) {}

  /** The leaders are by topic and partition. */
  private record Entry(Set<String> services, Map<String, Map<String, Leader>> leaders) {}

  private final Map<MeshId, Entry> clusters = new TreeMap<>();
  private final Map<MeshId, Map<String, String>> nodes = new HashMap<>();
  private boolean isFull;

  private TopicDirectory() {}

  static TopicDirectory read(QueryService queries, TimeRange range) {
    long end = range.endEpochNanos();
    TimeRange wider = new TimeRange(range.widenedBy(LOOKBACK).startEpochNanos(), end);
    TimeRange newest =
        ScanBudget.newest(queries, wider, NAMES::contains, MAX_SPANS, ScanBudget.MAX_PASSED);
    TopicDirectory directory = new TopicDirectory();
    COLUMNS.read(
        queries,
        newest,
        new SpanPredicate.OnName(NAMES::contains),
        (span, fields) ->
            directory.add(queries.nodes().processOf(span.series().resource()), span, fields));
    return directory;
  }

  private void add(ProcessIdentity broker, SpanCursor span, SpanFields fields) {
    Map<String, String> services = nodes.computeIfAbsent(broker.mesh(), any -> new TreeMap<>());
    String id = broker.isWatcher() ? fields.text(ProcessIdentity.NODE_ID) : broker.nodeId();
    if (!id.isEmpty()) {
      services.put(id, broker.service());
    }
    // Others name a fenced broker, which may have no spans of its own.
    fields.optionalText(REPLICATION_BROKER_ID).ifPresent(name -> services.putIfAbsent(name, ""));
    if (span.series().name().equals(RAFT_STATUS)) {
      return; // a quorum alone is no cluster
    }
    if (clusters.size() >= MAX_CLUSTERS && !clusters.containsKey(broker.mesh())) {
      isFull = true;
      return;
    }
    Entry cluster =
        clusters.computeIfAbsent(broker.mesh(), any -> new Entry(new TreeSet<>(), new HashMap<>()));
    if (!span.series().name().equals(REPLICATION_BROKER_CHANGE)) {
      cluster.services().add(broker.service());
    }
    String topic = fields.text(MESSAGING_DESTINATION_NAME);
    if (addTopic(cluster, topic) && !broker.nodeId().isEmpty()) {
      cluster
          .leaders()
          .get(topic)
          .merge(
              fields.text(MESSAGING_DESTINATION_PARTITION_ID),
              new Leader(broker.nodeId(), span.startEpochNanos()),
              (one, other) -> one.at() >= other.at() ? one : other);
    }
    for (String key : LISTS) {
      for (String name : fields.texts(key)) {
        addTopic(cluster, name.substring(0, Math.max(0, name.lastIndexOf('-'))));
      }
    }
  }

  /** Returns whether the topic is listed now. */
  private boolean addTopic(Entry cluster, String topic) {
    if (topic.isEmpty() || topic.length() >= SpanFields.MAX_TEXT) {
      return false;
    }
    if (cluster.leaders().size() >= MAX_TOPICS && !cluster.leaders().containsKey(topic)) {
      isFull = true;
      return false;
    }
    cluster.leaders().computeIfAbsent(topic, any -> new HashMap<>());
    return true;
  }

  /**
   * Returns the cluster that a client uses: the one with its cluster ID, else the only one with the
   * topic, else the one in the client's mesh. Empty if that leaves a doubt.
   *
   * @param defaultName see {@link ProducerSend#defaultMeshOf}
   */
  Optional<MeshId> clusterOf(String topic, Optional<String> defaultName, MeshId ofClient) {
    List<MeshId> withTopic =
        meshes().stream().filter(mesh -> clusters.get(mesh).leaders().containsKey(topic)).toList();
    return withTopic.stream()
        .filter(mesh -> defaultName.filter(name -> ProducerSend.isNamed(mesh, name)).isPresent())
        .findFirst()
        .or(
            () ->
                withTopic.stream()
                    .filter(mesh -> withTopic.size() == 1 || mesh.equals(ofClient))
                    .findFirst());
  }

  /** Sorted. */
  Set<MeshId> meshes() {
    return clusters.keySet();
  }

  Set<String> services(MeshId mesh) {
    return clusters.get(mesh).services();
  }

  Map<String, String> nodes(MeshId mesh) {
    return nodes.get(mesh);
  }

  /** By topic. */
  Map<String, Set<String>> leaders(MeshId mesh) {
    Map<String, Set<String>> names = new TreeMap<>();
    clusters
        .get(mesh)
        .leaders()
        .forEach(
            (topic, leaders) ->
                names.put(
                    topic, new TreeSet<>(leaders.values().stream().map(Leader::name).toList())));
    return names;
  }

  boolean isFull() {
    return isFull;
  }
}
