package io.meshspan.query.directory;

import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_PARTITIONS;
import static io.meshspan.model.names.AttributeNames.MESSAGING_CONSUMER_GROUP_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;

import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.Rollups;
import io.meshspan.query.directory.FoundNames.Name;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.query.protocols.Activity;
import io.meshspan.query.protocols.ActivityScan;
import io.meshspan.query.protocols.ReportScan.Selection;
import io.meshspan.query.protocols.ScanBudget;
import io.meshspan.query.services.SpanFacts;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.CallTarget;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads the names of a time range. In a large range, they come from the newest spans of their kind.
 * Used once.
 */
final class NameScan {
  /** Four rounds of reports of the most groups that a cluster may have. */
  private static final long MAX_GROUP_REPORTS = 20_000;

  /** A report lists up to 256 partitions. */
  private static final long MAX_LOG_REPORTS = 1_000;

  private static final long MAX_COMMITS = 20_000;
  private static final long MAX_APPLICATION_SPANS = 20_000;

  /** Of any name, for nodes and services. A long range has thousands of pods that have ended. */
  private static final long MAX_SPANS = 1_000_000;

  private static final int MAX_NAMES = 100_000;

  private final QueryService queries;
  private final TimeRange range;
  private final Set<Name> names = new HashSet<>();

  private NameScan(QueryService queries, TimeRange range) {
    this.queries = queries;
    this.range = range;
  }

  static List<Name> read(QueryService queries, TimeRange range) {
    NameScan scan = new NameScan(queries, range);
    scan.addProtocols();
    scan.addTopicsAndGroups();
    scan.addDatabasesAndQueues();
    scan.addNodesAndServices();
    return List.copyOf(scan.names);
  }

  private void add(NameType type, String name, MeshId mesh) {
    if (!name.isEmpty() && names.size() < MAX_NAMES) {
      names.add(new Name(type, name, Optional.of(mesh)));
    }
  }

  private void addProtocols() {
    Set<String> families = new HashSet<>();
    new Rollups(queries)
        .forEachByName(
            queries.mesh().isEmpty()
                ? range
                : ScanBudget.newest(queries, range, any -> true, MAX_SPANS, MAX_SPANS),
            name -> !FamilyClassifier.isRuntime(name),
            each -> queries.classifier().ofName(each.name()).ifPresent(families::add));
    families.forEach(each -> names.add(new Name(NameType.PROTOCOL, each, Optional.empty())));
  }

  private void addNodesAndServices() {
    ActivityScan.Result scan =
        ActivityScan.of(
            queries, ScanBudget.newest(queries, range, any -> true, MAX_SPANS, MAX_SPANS));
    Set<NodeKey> brokers = nodesWith(scan, NameScan::isOfBroker);
    Set<NodeKey> servers = nodesWith(scan, NameScan::isOfServer);
    for (Activity each : scan.activities()) {
      NodeKey node = each.node();
      add(
          brokers.contains(node) ? NameType.BROKER : NameType.NODE,
          scan.names().get(node),
          node.mesh());
      if (!servers.contains(node) && !SpanFacts.isReport(each.type().name())) {
        add(NameType.SERVICE, each.process().service(), node.mesh());
      }
    }
  }

  private static Set<NodeKey> nodesWith(ActivityScan.Result scan, Predicate<Activity> test) {
    return scan.activities().stream().filter(test).map(Activity::node).collect(Collectors.toSet());
  }

  /** A server of a traced system is found as a node and not as a service. */
  private static boolean isOfServer(Activity activity) {
    return activity.process().isWatcher()
        || !activity.report().protocol().isEmpty()
        || isOfBroker(activity)
        || activity.type().name().equals(SpanNames.REPLICATION_RING_STATUS);
  }

  /** A watcher knows a broker that is down only by its change of state. */
  private static boolean isOfBroker(Activity activity) {
    String name = activity.type().name();
    return name.equals(SpanNames.REPLICATION_STATUS)
        || (activity.process().isWatcher() && name.equals(SpanNames.REPLICATION_BROKER_CHANGE));
  }

  private void addTopicsAndGroups() {
    forEachValue(
        SpanNames.CONSUMER_GROUP_STATUS,
        MAX_GROUP_REPORTS,
        MESSAGING_CONSUMER_GROUP_NAME,
        (mesh, fields) -> add(NameType.GROUP, fields.text(MESSAGING_CONSUMER_GROUP_NAME), mesh));
    forEachValue(
        SpanNames.CONSUMER_GROUP_LOG_STATUS,
        MAX_LOG_REPORTS,
        CONSUMER_GROUP_PARTITIONS,
        (mesh, fields) ->
            fields
                .texts(CONSUMER_GROUP_PARTITIONS)
                .forEach(partition -> add(NameType.TOPIC, LogStatus.topicOf(partition), mesh)));
    forEachValue(
        SpanNames.REPLICATION_COMMIT,
        MAX_COMMITS,
        MESSAGING_DESTINATION_NAME,
        (mesh, fields) -> add(NameType.TOPIC, fields.text(MESSAGING_DESTINATION_NAME), mesh));
  }

  /**
   * Visits the values of one attribute in the newest spans with a name, some of them repeatedly.
   */
  private void forEachValue(
      String spanName, long maxSpans, String key, BiConsumer<MeshId, SpanFields> visitor) {
    Selection spans = Selection.of(spanName);
    forEachVariant(
        new SpanProjection(spans.newest(queries, range, maxSpans), spans.predicate(), List.of(key)),
        (mesh, span) -> visitor.accept(mesh, SpanFields.of(span)));
  }

  private void addDatabasesAndQueues() {
    Predicate<String> isUntyped = queries.classifier()::isUntyped;
    TimeRange newest =
        ScanBudget.newest(queries, range, isUntyped, MAX_APPLICATION_SPANS, ScanBudget.MAX_PASSED);
    SpanPredicate calls =
        new SpanPredicate.OnName(isUntyped)
            .and(
                new SpanPredicate.OnKind(
                    Set.of(SpanKind.CLIENT, SpanKind.PRODUCER, SpanKind.CONSUMER)));
    forEachVariant(
        new SpanProjection(newest, calls, CallTarget.keys()),
        (mesh, span) ->
            CallTarget.of(span)
                .filter(target -> target.type() != CallTarget.Type.SERVER)
                .ifPresent(target -> add(NameType.SERVICE, target.name(), mesh)));
  }

  /** Visits one span for each series and combination of values, which the store finds cheaply. */
  private void forEachVariant(SpanProjection projection, BiConsumer<MeshId, Span> visitor) {
    List<String> keys = projection.keys();
    queries.sum(
        projection,
        SpanGrouping.WHOLE_RANGE,
        group -> {
          List<Attribute> attributes = new ArrayList<>();
          for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            group.attribute(i).ifPresent(value -> attributes.add(new Attribute(key, value)));
          }
          visitor.accept(
              queries.nodes().processOf(group.series().resource()).mesh(),
              Span.builder(group.traceId(), new SpanId(1), group.series().name())
                  .kind(group.series().kind())
                  .attributes(attributes)
                  .build());
          return Next.CONTINUE;
        });
  }
}
