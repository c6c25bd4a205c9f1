package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.NodeSettings;
import io.meshspan.model.runtime.SettingChange;
import io.meshspan.model.runtime.SettingDifference;
import io.meshspan.model.runtime.SettingsReport;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the settings and versions that have changed, or that differ from those of peers. */
final class SettingChanges {
  private static final int MAX_VALUES = 300_000;

  /** Of each node, the latest processes whose addresses are kept. */
  private static final int MAX_PROCESSES = 10;

  private static final String HIDDEN = "a hidden value";
  private static final String LIBRARY = "library ";

  /** A server that lets the system choose its port gets one from here on, and another each time. */
  private static final Pattern CHOSEN_PORT = Pattern.compile(".*:([4-6]\\d|3[2-9])\\d{3}");

  private static final String VERSION = "service.version";

  /** A cluster gains members and topics in its first minute. That is no earlier change. */
  private static final long FORMING = 60 * Window.SECOND;

  private record Sent(
      Node node, String launch, boolean isYoung, SettingsReport report, TraceId trace) {}

  private record History(String name, Sent first, List<String> values) {}

  private final ChangeScan scan;
  private final Map<List<Object>, History> histories = new LinkedHashMap<>();
  private final List<Sent> reports = new ArrayList<>();
  private int values;

  /** The addresses of each process, by its start. */
  private final Map<Node, TreeMap<Long, List<String>>> listeners = new HashMap<>();

  /** For each service and version, the times of each node's spans. */
  private final Map<List<Object>, Map<String, Map<Node, LongSummaryStatistics>>> versions =
      new HashMap<>();

  SettingChanges(ChangeScan scan) {
    this.scan = scan;
  }

  void add(Node node, SpanCursor span, SpanFields fields) {
    if (scan.hasRoom(values, MAX_VALUES, "settings")) {
      SettingsReport report = SettingsReport.read(span.startEpochNanos(), fields);
      values += 1 + report.values().size();
      reports.add(
          new Sent(
              node,
              Launch.read(fields).id(),
              fields.nanos(AttributeNames.RUNTIME_UPTIME) < FORMING,
              report,
              span.traceId()));
    }
  }

  void addListeners(Node node, SpanCursor span, SpanFields fields) {
    List<String> addresses =
        fields.texts(AttributeNames.RUNTIME_TCP_LISTENERS).stream()
            .filter(it -> !CHOSEN_PORT.matcher(it).matches())
            .sorted()
            .toList();
    node.addresses.addAll(addresses);
    node.hasHeartbeat = true;
    long started =
        span.startEpochNanos() - Math.max(0, fields.nanos(AttributeNames.RUNTIME_UPTIME));
    TreeMap<Long, List<String>> own = listeners.computeIfAbsent(node, any -> new TreeMap<>());
    // A process opens its ports one by one.
    own.merge(started - started % Window.SECOND, addresses, (a, b) -> a.size() > b.size() ? a : b);
    if (own.size() > MAX_PROCESSES) {
      own.pollFirstEntry();
    }
  }

  private void reportListeners(Node node, NavigableMap<Long, List<String>> byStart) {
    for (long at : byStart.tailMap(scan.window.start).keySet()) {
      List<String> now = byStart.get(at);
      List<String> old = byStart.lowerKey(at) == null ? now : byStart.lowerEntry(at).getValue();
      if (!old.containsAll(now) && !now.containsAll(old)) {
        String text = Words.list(old, 3, ", ") + " → " + Words.list(now, 3, ", ");
        scan.add(ChangeType.SETTING, "listeners", node, at, "listening addresses: " + text)
            .weight(2);
      }
    }
  }

  void addVersion(Node node, Resource resource, long at) {
    resource
        .text(VERSION)
        .ifPresent(
            it ->
                versions
                    .computeIfAbsent(groupOf(node), any -> new TreeMap<>())
                    .computeIfAbsent(it, any -> new HashMap<>())
                    .computeIfAbsent(node, any -> new LongSummaryStatistics())
                    .accept(at));
  }

  void report() {
    versions.values().forEach(this::reportVersions);
    listeners.forEach(this::reportListeners);
    reports.sort(Comparator.comparingLong(each -> each.report().at()));
    Map<Node, NodeSettings> nodes = new LinkedHashMap<>();
    Map<String, Node> launched = new HashMap<>();
    for (Sent each : reports) {
      // A restart may change an instance's ID, but keeps its launch.
      Node earlier = each.launch().isEmpty() ? null : launched.put(each.launch(), each.node());
      if (earlier != null
          && !nodes.containsKey(each.node())
          && earlier.lastAt() < each.report().at()) {
        nodes.put(each.node(), nodes.remove(earlier));
      }
      for (SettingChange change :
          nodes.computeIfAbsent(each.node(), any -> new NodeSettings()).add(each.report())) {
        add(change, each);
      }
      scan.observed(Source.SETTINGS, 0);
    }
    histories.values().forEach(this::report);
    Map<List<Object>, List<NodeSettings>> peers = new HashMap<>();
    nodes.forEach(
        (node, own) -> peers.computeIfAbsent(groupOf(node), any -> new ArrayList<>()).add(own));
    nodes.forEach((node, own) -> reportDifferences(node, own, peers.get(groupOf(node))));
  }

  private static List<Object> groupOf(Node node) {
    return List.of(node.mesh, node.service());
  }

  /** A setting often takes minutes to do harm, so the changes of the baseline count too. */
  private void add(SettingChange change, Sent sent) {
    if (change.at() >= scan.window.start
        || (scan.window.isBaseline(change.at()) && (change.isAtRestart() || !sent.isYoung()))) {
      String name = nameOf(change.scope(), change.name());
      History history =
          histories.computeIfAbsent(
              List.of(sent.node(), name),
              any -> new History(name, sent, new ArrayList<>(List.of(shown(change.previous())))));
      history.values().add(shown(change.value()));
    }
  }

  private void report(History history) {
    String text = history.name() + ": " + Words.sequence(history.values());
    Sent first = history.first();
    String last = history.values().get(history.values().size() - 1);
    scan.add(
            ChangeType.SETTING,
            List.of(history.name(), last),
            first.node(),
            first.report().at(),
            text)
        .example(first.trace(), "")
        .weight(last.equals(HIDDEN) || history.name().startsWith(LIBRARY) ? 0 : 1);
  }

  private void reportDifferences(Node node, NodeSettings own, List<NodeSettings> peers) {
    for (SettingDifference each : SettingDifference.of(own, peers)) {
      if (!each.isExpected()) {
        String text = nameOf(each.scope(), each.name()) + " is " + shown(each.value()) + ", but ";
        text += shown(each.usual()) + " on " + each.peers() + " peers";
        scan.add(ChangeType.DIFFERS, List.of(each.name(), each.value()), node, Fact.STANDING, text);
      }
    }
  }

  private static String nameOf(String scope, String name) {
    if (scope.equals(NodeSettings.LIBRARIES)) {
      return LIBRARY + name;
    }
    return NodeSettings.SCOPES.contains(scope) ? name : name + " of " + scope;
  }

  private static String shown(String value) {
    return NodeSettings.isShown(value) ? value : value.isEmpty() ? "not set" : HIDDEN;
  }

  private void reportVersions(Map<String, Map<Node, LongSummaryStatistics>> nodes) {
    Map<String, LongSummaryStatistics> times = new HashMap<>();
    nodes.forEach(
        (version, own) ->
            own.values()
                .forEach(
                    times.computeIfAbsent(version, any -> new LongSummaryStatistics())::combine));
    List<String> all =
        nodes.keySet().stream()
            .sorted(Comparator.comparingLong(it -> times.get(it).getMin()))
            .toList();
    List<String> current =
        all.stream()
            .filter(it -> scan.window.until(times.get(it).getMax(), FORMING).isEmpty())
            .toList();
    String usual =
        current.stream().max(Comparator.comparingInt(it -> nodes.get(it).size())).orElse("");
    for (int i = 0; i < all.size(); i++) {
      String version = all.get(i);
      if (i > 0 && times.get(version).getMin() > scan.window.from + 2 * Launch.STARTING) {
        String before = all.get(i - 1);
        boolean isUndone =
            times.get(before).getMax() - times.get(version).getMax()
                > Window.MIN_DATA + scan.window.step;
        String text =
            CodeNames.line(
                "release " + before + " → " + version + (isUndone ? " → " + before : ""), 200);
        nodes
            .get(version)
            .forEach(
                (node, own) ->
                    scan.add(ChangeType.SETTING, node.service() + text, node, own.getMin(), text)
                        .until(Optional.of(times.get(version).getMax()).filter(any -> isUndone))
                        .weight(3));
      } else if (current.contains(version)
          && !version.equals(usual)
          && times.get(usual).getMin() <= scan.window.from + 2 * Launch.STARTING) {
        String text =
            CodeNames.line(VERSION + " is " + version + ", but " + usual + " on peers", 200);
        nodes
            .get(version)
            .keySet()
            .forEach(
                node -> scan.add(ChangeType.DIFFERS, text, node, Fact.STANDING, text).weight(2));
      }
    }
  }
}
