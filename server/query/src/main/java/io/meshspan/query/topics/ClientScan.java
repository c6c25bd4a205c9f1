package io.meshspan.query.topics;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.systems.TracedSystem;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.ProducerSend;
import io.meshspan.query.protocols.Cell;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.query.topics.Topics.Consumer;
import io.meshspan.query.topics.Topics.Producer;
import io.meshspan.query.topics.Topics.Queue;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.CallTarget;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the spans of producers and consumers, and assigns each to its cluster. Used once. */
final class ClientScan {
  private static final List<String> CLUSTER_KEYS = TracedSystem.clusterIdAttributes();
  private static final List<String> GROUP_KEYS =
      List.of(AttributeNames.MESSAGING_CONSUMER_GROUP_NAME);
  private static final SpanColumns COLUMNS =
      new SpanColumns(
          Stream.of(ProducerSend.SYSTEM_KEYS, ProducerSend.TOPIC_KEYS, CLUSTER_KEYS, GROUP_KEYS)
              .flatMap(List::stream));

  private static final int MAX_SPANS = 250_000;
  private static final int MAX_ROUTES = 10_000;
  private static final int MAX_PRODUCERS = 200;

  /** What a span says about its sender and its destination. */
  private record Route(
      MeshId mesh, String service, String system, String topic, String clusterId, String group) {}

  private record ProducerKey(MeshId cluster, MeshId mesh, String service) {}

  private final QueryService queries;
  private final TimeRange range;
  private final TimeSteps steps;
  private final TopicDirectory directory;
  private final Map<Route, Optional<MeshId>> routes = new HashMap<>();
  private final Map<ProducerKey, Producer> producers = new HashMap<>();
  private boolean isFull;

  ClientScan(QueryService queries, TimeRange range, TopicDirectory directory) {
    this.queries = queries;
    this.range = range;
    this.steps = TimeSteps.of(range);
    this.directory = directory;
  }

  /** Returns the cluster of one mesh, or all. */
  Topics run(Optional<MeshId> only) {
    List<MeshId> meshes =
        directory.meshes().stream().filter(mesh -> only.orElse(mesh).equals(mesh)).toList();
    if (meshes.isEmpty()) {
      return new Topics(steps, Optional.empty(), List.of(), directory.isFull());
    }
    Predicate<String> isUntyped = queries.classifier()::isUntyped;
    TimeRange newest =
        ScanBudget.newest(queries, range, isUntyped, MAX_SPANS, ScanBudget.MAX_PASSED);
    SpanPredicate clients = new SpanPredicate.OnKind(Set.of(SpanKind.PRODUCER, SpanKind.CONSUMER));
    COLUMNS.read(queries, newest, clients, (span, fields) -> add(span, fields, meshes));
    return new Topics(
        steps,
        ScanBudget.cutAt(newest.startEpochNanos(), range),
        meshes.stream().map(this::toCluster).toList(),
        isFull || directory.isFull());
  }

  private void add(SpanCursor span, SpanFields fields, List<MeshId> wanted) {
    ProcessIdentity client = queries.nodes().processOf(span.series().resource());
    Route route =
        new Route(
            client.mesh(),
            client.service(),
            fields.firstText(ProducerSend.SYSTEM_KEYS).orElse("").strip(),
            fields.firstText(ProducerSend.TOPIC_KEYS).orElse("").strip(),
            fields.firstText(CLUSTER_KEYS).orElse("").strip(),
            fields.firstText(GROUP_KEYS).orElse("").strip());
    if (hasRoom(routes, route, MAX_ROUTES)) {
      routes
          .computeIfAbsent(route, this::clusterOf)
          .filter(cluster -> span.series().kind() == SpanKind.PRODUCER && wanted.contains(cluster))
          .ifPresent(cluster -> addSend(cluster, route, span));
    }
  }

  private Optional<MeshId> clusterOf(Route route) {
    return TracedSystem.ofMessagingSystem(route.system())
        .flatMap(
            system ->
                directory.clusterOf(
                    route.topic(),
                    Optional.of(route.clusterId())
                        .filter(id -> !id.isEmpty())
                        .map(id -> ProducerSend.defaultMeshOf(system.id(), id)),
                    route.mesh()));
  }

  private void addSend(MeshId cluster, Route route, SpanCursor span) {
    ProducerKey key = new ProducerKey(cluster, route.mesh(), route.service());
    if (hasRoom(producers, key, MAX_PRODUCERS)) {
      Producer producer =
          producers.computeIfAbsent(
              key,
              any -> new Producer(key.service(), key.mesh(), new TreeMap<>(), new TreeMap<>()));
      int step = steps.indexOf(span.startEpochNanos());
      producer.byTopic().computeIfAbsent(route.topic(), any -> new Cell()).add(span);
      producer.byStep().computeIfAbsent(step, any -> new Cell()).add(span);
    }
  }

  private <K> boolean hasRoom(Map<K, ?> map, K key, int limit) {
    boolean hasRoom = map.size() < limit || map.containsKey(key);
    isFull |= !hasRoom;
    return hasRoom;
  }

  private Topics.OfCluster toCluster(MeshId mesh) {
    List<Route> own =
        routes.keySet().stream()
            .filter(route -> routes.get(route).equals(Optional.of(mesh)))
            .toList();
    return new Topics.OfCluster(
        mesh,
        directory.services(mesh),
        directory.nodes(mesh),
        directory.leaders(mesh),
        own.stream()
            .map(ClientScan::queueOf)
            .distinct()
            .sorted(Comparator.comparing(Queue::name).thenComparing(Queue::mesh))
            .toList(),
        own.stream()
            .filter(route -> !route.group().isEmpty())
            .map(route -> new Consumer(route.service(), route.mesh(), route.group()))
            .distinct()
            .sorted(
                Comparator.comparing(Consumer::group)
                    .thenComparing(Consumer::service)
                    .thenComparing(Consumer::mesh))
            .toList(),
        producers.keySet().stream()
            .filter(key -> key.cluster().equals(mesh))
            .map(producers::get)
            .sorted(Comparator.comparing(Producer::service).thenComparing(Producer::mesh))
            .toList());
  }

  private static Queue queueOf(Route route) {
    return new Queue(
        CallTarget.queueName(route.system(), route.topic()), route.mesh(), route.topic());
  }
}
