package io.meshspan.query.runtime;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.meshspan.model.Json;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.NodeSettings;
import io.meshspan.model.runtime.SettingChange;
import io.meshspan.model.runtime.SettingDifference;
import io.meshspan.model.runtime.SettingsReport;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.NodeKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** Replays the {@code runtime.settings} spans of a node and of the others in its service. */
public final class SettingsScan {
  /** Reaches the snapshot before a restart, also if the node was away for a while. */
  private static final long LOOK_BACK = Duration.ofHours(1).toNanos();

  /** Two periods of snapshots. A peer without a newer one is gone. */
  private static final long PEER_AGE = Duration.ofMinutes(10).toNanos();

  private static final int MAX_VALUES = 300_000;

  /** Changes are newest first; values are by scope and name. */
  public record Settings(
      List<Change> changes,
      List<Difference> differences,
      Map<String, Map<String, String>> values,
      @JsonIgnore boolean isPartial) {}

  /** A change within the time range. A value is "" if it is not set. */
  public record Change(
      @Json.UnixNano long at,
      String sentence,
      String scope,
      String name,
      String previous,
      String value,
      boolean isAtRestart,
      TraceId trace) {
    static Change of(SettingChange change, String node, TraceId trace) {
      return new Change(
          change.at(),
          change.sentence(node),
          change.scope(),
          change.name(),
          shown(change.previous()),
          shown(change.value()),
          change.isAtRestart(),
          trace);
    }
  }

  /** It is expected if healthy nodes may differ so. {@code peers} have the value {@code usual}. */
  public record Difference(
      String sentence, String name, String value, String usual, int peers, boolean isExpected) {
    static Difference of(SettingDifference found, String node) {
      return new Difference(
          found.sentence(node),
          found.name(),
          shown(found.value()),
          shown(found.usual()),
          found.peers(),
          found.isExpected());
    }
  }

  private record Sent(NodeKey node, SettingsReport report, TraceId trace) {}

  private final PriorityQueue<Sent> reports =
      new PriorityQueue<>(Comparator.comparingLong(each -> each.report().at()));
  private int size;
  private boolean isPartial;

  private SettingsScan() {}

  static Settings read(QueryService queries, TimeRange range, NodeRoles node, NodeKey key) {
    SettingsScan scan = new SettingsScan();
    Optional<Long> readFrom =
        RuntimeScan.read(
            queries,
            range.startingEarlier(LOOK_BACK),
            ReportScan.Selection.of(SpanNames.RUNTIME_SETTINGS),
            each ->
                each.mesh().equals(node.mesh())
                    && each.isWatcher() == node.isWatched()
                    && each.service().equals(node.process().service()),
            (owner, span, fields) -> {
              long at = span.startEpochNanos();
              String id = node.isWatched() ? fields.text(AttributeNames.MESH_NODE_ID) : "";
              NodeKey sender = queries.nodes().keyOf(queries.nodes().processOf(owner), id);
              if (sender.equals(key) || Math.abs(at - node.lastSeenAt()) < PEER_AGE) {
                scan.add(new Sent(sender, SettingsReport.read(at, fields), span.traceId()));
              }
            });
    scan.isPartial |= readFrom.filter(range::contains).isPresent();
    return scan.replay(range, key, node.mesh().local(node.name()), node.isWatched());
  }

  /** The agent sends a hash in place of a value that it hides. */
  private static String shown(String value) {
    return value.isEmpty() || NodeSettings.isShown(value) ? value : "(hidden)";
  }

  private void add(Sent sent) {
    reports.add(sent);
    size += 1 + sent.report().values().size();
    while (size > MAX_VALUES) {
      size -= 1 + reports.remove().report().values().size();
      isPartial = true;
    }
  }

  private Settings replay(TimeRange range, NodeKey key, String name, boolean isWatched) {
    NodeSettings own = new NodeSettings();
    Map<NodeKey, NodeSettings> nodes = new LinkedHashMap<>(Map.of(key, own));
    Deque<Change> changes = new ArrayDeque<>();
    Map<String, String> last = new TreeMap<>(); // two watchers report the same change
    while (!reports.isEmpty()) {
      Sent sent = reports.remove();
      nodes.computeIfAbsent(sent.node(), any -> new NodeSettings()).add(sent.report()).stream()
          .filter(each -> sent.node().equals(key) && range.contains(each.at()))
          .filter(
              each ->
                  !isWatched
                      || !each.value().equals(last.put(each.scope() + each.name(), each.value())))
          .forEach(each -> changes.push(Change.of(each, name, sent.trace())));
    }
    Map<String, Map<String, String>> values = new TreeMap<>();
    NodeSettings.SCOPES.forEach(scope -> values.put(scope, new TreeMap<>(own.values(scope))));
    values.values().removeIf(Map::isEmpty);
    return new Settings(
        changes.stream().limit(NodeDetails.MAX_LISTED).toList(),
        SettingDifference.of(own, nodes.values()).stream()
            .map(each -> Difference.of(each, name))
            .toList(),
        values,
        isPartial || changes.size() > NodeDetails.MAX_LISTED);
  }
}
