package io.meshspan.query.runtime;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.Pause;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.query.nodes.ResourcePredicates;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.query.protocols.NodeSearch;
import io.meshspan.query.replication.BrokerRoles;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one node reported about itself in a time range.
 *
 * @param node empty unless exactly one node has the name
 * @param suggestions the nodes with the most similar names, if {@code node} is empty
 */
public record NodeDetails(Optional<Found> node, List<String> suggestions) {
  private static final int MAX_SUGGESTIONS = 12;
  static final int MAX_LISTED = 100;

  /**
   * A node with its reports.
   *
   * @param names those that findings may have for it, within its mesh
   * @param events newest first
   * @param pauses the longest of each step, in seconds; {@code events} has only the newest
   * @param readFrom present if older reports were not read
   * @param isPartial whether a list was cut
   */
  public record Found(
      @JsonUnwrapped NodeRoles summary,
      Set<String> names,
      String service,
      Optional<String> version,
      boolean reportsEvidence,
      List<ProcessEvent> events,
      List<PeakSeries.Point> pauses,
      List<NodeMessages.Message> messages,
      List<NodeStalls.Stall> stalls,
      List<NodeResources.Use> resources,
      List<Anomaly> shortages,
      List<String> unwatched,
      List<Anomaly> unusualCounters,
      List<NodeCounters.Reading> counters,
      List<NodeCounters.Trend> counterTrends,
      SettingsScan.Settings settings,
      @Json.UnixNano Optional<Long> readFrom,
      boolean isPartial) {}

  /** Finds a node by its name, with or without {@code @mesh}. */
  public static NodeDetails of(QueryService queries, TimeRange range, String name) {
    List<NodeRoles> all = BrokerRoles.nodes(queries, range).nodes();
    List<NodeRoles> named = all.stream().filter(each -> each.name().equals(name)).toList();
    if (named.isEmpty()) {
      named =
          all.stream()
              .filter(
                  each ->
                      each.mesh().local(name).equals(each.mesh().local(each.name()))
                          || NodeSearch.isNameOf(
                              each.mesh().local(name), each.process(), queries.nodes()))
              .toList();
    }
    if (named.isEmpty()) {
      named = all.stream().filter(each -> isInstanceCalled(name, each.process())).toList();
    }
    if (named.size() == 1) {
      return new NodeDetails(Optional.of(read(queries, range, named.get(0), name)), List.of());
    }
    List<String> similar =
        (named.isEmpty() ? all : named)
            .stream()
                .map(NodeRoles::name)
                .sorted(
                    Comparator.comparingInt(
                        each -> -Arrays.mismatch(each.toCharArray(), name.toCharArray())))
                .limit(MAX_SUGGESTIONS)
                .toList();
    return new NodeDetails(Optional.empty(), similar);
  }

  /** Accepts the instance without its service, in full or shortened. */
  private static boolean isInstanceCalled(String name, ProcessIdentity process) {
    return !name.isEmpty() && (name.equals(process.replica()) || name.equals(process.label()));
  }

  private static Found read(QueryService queries, TimeRange range, NodeRoles node, String name) {
    String watchedId = node.isWatched() ? node.mesh().local(node.name()) : "";
    NodeKey key = queries.nodes().keyOf(node.process(), watchedId);
    ProcessHistory history = new ProcessHistory();
    NodeMessages messages = new NodeMessages(range);
    NodeStalls stalls = new NodeStalls();
    NodeResources resources = new NodeResources(range);
    NodeCounters counters = new NodeCounters(range);
    PeakSeries pauses = new PeakSeries(range);
    Set<String> spanNames = new HashSet<>();
    RuntimeScan.Visitor visitor =
        (owner, span, fields) -> {
          if (!queries.nodes().processOf(owner).isWatcher()) {
            spanNames.add(span.series().name());
            history.add(owner, span, fields);
          } else if (!fields.text(ProcessIdentity.NODE_ID).equals(watchedId)) {
            return;
          }
          switch (span.series().name()) {
            case SpanNames.RUNTIME_MESSAGE -> messages.add(span, fields);
            case SpanNames.RUNTIME_THREAD_STALL -> stalls.add(span, fields);
            case SpanNames.RUNTIME_RESOURCES -> resources.addUse(span, fields);
            case SpanNames.RUNTIME_SHORTAGE -> resources.addShortage(span, fields);
            case SpanNames.RUNTIME_COUNTER -> counters.add(span, fields);
            case SpanNames.MESH_DISK_STATUS -> resources.addDisk(span, fields);
            case SpanNames.MESH_NODE_PAUSE ->
                pauses.add(
                    span.startEpochNanos(), (double) Pause.of(span, fields).stoodStill() / 1e9);
            default -> {}
          }
        };
    Predicate<ProcessIdentity> own = each -> queries.nodes().keyOf(each, watchedId).equals(key);
    Optional<Long> readFrom =
        Stream.of(RuntimeScan.EVENTS, node.isWatched() ? RuntimeScan.WATCHED : RuntimeScan.READINGS)
            .flatMap(each -> RuntimeScan.read(queries, range, each, own, visitor).stream())
            .max(Long::compare);
    SettingsScan.Settings settings = SettingsScan.read(queries, range, node, key);
    List<ProcessEvent> events = history.events(range);
    Collections.reverse(events);
    List<NodeMessages.Message> logged = messages.sorted(queries);
    long ongoingFrom =
        events.stream()
            .filter(each -> each.type() != ProcessEvent.Type.PAUSE)
            .mapToLong(ProcessEvent::at)
            .reduce(0, Math::max);
    List<NodeStalls.Stall> stalled = stalls.sorted(ongoingFrom, range.endEpochNanos());
    List<Anomaly> unusual = counters.unusual(ongoingFrom, range.endEpochNanos());
    return new Found(
        node,
        new TreeSet<>(List.of(node.mesh().local(name), node.mesh().local(node.name()))),
        node.process().service(),
        node.isWatched() ? Optional.empty() : versionOf(queries, node),
        spanNames.stream().anyMatch(FamilyClassifier::isRuntime)
            || (!node.isWatched() && !settings.values().isEmpty()),
        events.stream().limit(MAX_LISTED).toList(),
        pauses.points(),
        logged.stream().limit(MAX_LISTED).toList(),
        stalled.stream().limit(MAX_LISTED).toList(),
        resources.uses(),
        resources.shortages(ongoingFrom, range.endEpochNanos()),
        resources.unwatched(),
        unusual.stream().limit(MAX_LISTED).toList(),
        counters.readings(),
        counters.trends(),
        settings,
        readFrom,
        settings.isPartial()
            || Stream.of(events, logged, stalled, unusual)
                .anyMatch(each -> each.size() > MAX_LISTED));
  }

  private static Optional<String> versionOf(QueryService queries, NodeRoles node) {
    List<String> versions = new ArrayList<>();
    SpanPredicate own =
        ResourcePredicates.cached(each -> queries.nodes().processOf(each).equals(node.process()));
    queries.observe(
        SpanProjection.of(new TimeRange(node.lastSeenAt(), node.lastSeenAt()), own),
        span -> {
          span.series().resource().text("service.version").ifPresent(versions::add);
          return Next.STOP;
        });
    return versions.stream().findFirst();
  }
}
