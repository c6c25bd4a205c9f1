package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static io.meshspan.model.runtime.NodeSettings.isShown;

import io.meshspan.diagnosis.detect.jvm.Weight.Novelty;
import io.meshspan.diagnosis.detect.jvm.Weight.Strength;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.NodeSettings;
import io.meshspan.model.runtime.SettingChange;
import io.meshspan.model.runtime.SettingDifference;
import io.meshspan.model.runtime.SettingsReport;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node's settings: their changes go to incidents, and their differences are clues. */
final class WatchedSettings implements ClueSource {
  /** Nodes may differ for this long while a change is rolled out. */
  private static final long ROLLOUT = 30 * MINUTE;

  private static final long CALM = 40 * SECOND;

  /** Members and partitions come and go for this long after a start. Their load settles as fast. */
  private static final long FORMING = 2 * MINUTE;

  /** A change of a finding's own subject is listed before one upstream of it. */
  private static final int OF_SUBJECT = 3;

  private static final int UPSTREAM = 2;
  private static final int MAX_IN_SENTENCE = 3;

  private final NodeEvidence node;
  private NodeSettings settings = new NodeSettings();
  private final BoundedMap<String, SettingChange> changes;
  private final Map<String, Long> differsSince = new HashMap<>();
  private final Set<String> hints = new HashSet<>();
  private List<SettingDifference> differences = List.of();
  private int comparedNodes; // 0 if the differences are outdated
  private SpanRef span;
  private boolean isFromWatcher;

  WatchedSettings(NodeEvidence node) {
    this.node = node;
    changes = node.newMap(256, SettingChange::at, any -> 0);
  }

  private Stream<WatchedSettings> all() {
    return node.service().nodes().stream().map(each -> each.settings);
  }

  @Override
  public void add(Span added, SpanRef ref, long at, Reporter reporter) {
    // An upgrade changes dozens of libraries, which would hide the setting that matters.
    if (!added.name().equals(SpanNames.RUNTIME_SETTINGS)
        || SpanFields.of(added)
            .text(AttributeNames.RUNTIME_SETTINGS_SCOPE)
            .equals(NodeSettings.LIBRARIES)) {
      return;
    }
    span = ref;
    // An agent and a watcher see different sets of settings.
    settings = isFromWatcher == node.isWatched() ? settings : new NodeSettings();
    isFromWatcher = node.isWatched();
    SettingsReport report = SettingsReport.read(at, SpanFields.of(added));
    boolean isFirst = settings.values(report.scope()).isEmpty();
    List<SettingChange> found = new ArrayList<>(settings.add(report));
    if (NodeSettings.SCOPES.contains(report.scope()) && (isFirst || !found.isEmpty())) {
      found.forEach(each -> changes.put(each.name(), each, at));
      all().forEach(each -> each.comparedNodes = 0);
    }
    found.stream().filter(SettingChange::isOfMBean).forEach(it -> changes.put(keyOf(it), it, at));
    boolean isForming = at < node.startedAt() + FORMING;
    found.removeIf(each -> isForming && each.name().matches("(member|partition) count"));
    if (!found.isEmpty()) {
      report(found, reporter);
    }
  }

  /** Settings that changed together are one change. It counts the nodes that made it lately. */
  private void report(List<SettingChange> found, Reporter reporter) {
    found.sort(Comparator.comparing(each -> !each.name().endsWith("version")));
    SettingChange first = found.get(0);
    long count = all().filter(each -> each.hasMade(first)).count();
    String nodes = count > 1 ? count + " nodes" : node.name();
    String sentence =
        found.stream()
                .limit(MAX_IN_SENTENCE)
                .map(each -> each.sentence(nodes))
                .collect(Collectors.joining(" "))
            + (found.size() > MAX_IN_SENTENCE
                ? " " + (found.size() - MAX_IN_SENTENCE) + " more changed."
                : "");
    long at = first.isAtRestart() ? Math.max(node.startedAt(), first.at() - ROLLOUT) : first.at();
    Change change = new Change(at, first.isOfNode() ? node.name() : "mesh", sentence, span.trace());
    String owner = first.isOfNode() ? node.service().name() + " " + first.scope() : first.scope();
    reporter.changed(owner + " " + first.name(), change, finding -> rank(first, finding));
    if (!isCount(first)) {
      node.service().onSettingChanged(change);
    }
  }

  private int rank(SettingChange change, FindingReport finding) {
    String owner = change.isOfNode() ? node.name() : change.scope().replaceFirst("\\S+ ", "");
    Subject about = finding.subjects().get(0);
    boolean isStale = isCount(change) && finding.since() > change.at() + FORMING;
    if (isStale || !finding.findingKey().mesh().equals(node.service().mesh())) {
      return 0;
    } else if (about.text().equals(owner) || finding.findingKey().nodes().anyMatch(owner::equals)) {
      return OF_SUBJECT;
    }
    // What runs on other nodes, or belongs to another topic or table, is not downstream of it.
    boolean isOfAnother =
        change.isOfNode()
            ? !about.nodes().isEmpty()
                || ((about instanceof Subject.OfService || about instanceof Subject.OfDependency)
                    && !about.text().equals(node.service().name()))
            : (about instanceof Subject.OfTopic && change.scope().startsWith("topic "))
                || (about instanceof Subject.OfTable && change.scope().startsWith("table "));
    return !isOfAnother && (node.isMember() || about.text().equals(node.service().name()))
        ? UPSTREAM
        : 0;
  }

  /** The number of members or partitions also changes by itself, as with a fault. */
  private static boolean isCount(SettingChange change) {
    return change.name().endsWith(" count");
  }

  private static String keyOf(SettingChange change) {
    return change.isOfMBean() ? change.scope() + " " + change.name() : change.name();
  }

  private boolean hasMade(SettingChange change) {
    SettingChange own = changes.get(keyOf(change));
    return own != null && own.value().equals(change.value()) && own.at() > change.at() - ROLLOUT;
  }

  @Override
  public List<Clue> clues(Reporter reporter, long time) {
    if (span != null && comparedNodes != node.service().nodes().size()) {
      comparedNodes = node.service().nodes().size();
      boolean isMixed = all().anyMatch(each -> each.isFromWatcher != isFromWatcher);
      differences =
          SettingDifference.of(settings, all().map(each -> each.settings).toList()).stream()
              .filter(each -> !isMixed || (isShown(each.value()) && isShown(each.usual())))
              .sorted(Comparator.comparing(SettingDifference::isExpected))
              .limit(10)
              .toList();
      differsSince.keySet().retainAll(differences.stream().map(SettingDifference::name).toList());
      hints.retainAll(differsSince.keySet());
    }
    return differences.stream().map(each -> clue(each, time)).toList();
  }

  boolean hasDifferences() {
    return !differences.isEmpty();
  }

  /** Whether a peer's settings have changed since its own were compared with them. */
  boolean isOutdated() {
    return span != null && comparedNodes == 0;
  }

  private Clue clue(SettingDifference difference, long time) {
    String name = difference.name();
    long since = differsSince.computeIfAbsent(name, any -> time);
    boolean isSetByHand = changes.get(name) != null && !changes.get(name).isAtRestart();
    boolean isCalm =
        time > node.service().settledSince(time) + (mayBeRollout(name) ? ROLLOUT : CALM);
    boolean hasLasted = time > since + CALM && (isCalm || (isSetByHand && !mayBeRollout(name)));
    boolean isOld = isFromWatcher && isCalm && all().allMatch(it -> it.changes.get(name) == null);
    boolean isAlerting =
        node.alerts.contains(KindNames.DIFFERENT_SETTING, name + "=" + difference.value());
    if (node.isServer() && !difference.isExpected() && (hasLasted || isOld || isAlerting)) {
      hints.add(name); // it stays one while a peer restarts
    }
    return new Clue(
        node,
        name + "=" + difference.value(),
        // Many differences often follow from one, as the sizes of caches do from that of the heap.
        differences.size() > 3 ? "settings of " + difference.scope() : name,
        KindNames.DIFFERENT_SETTING,
        since,
        time,
        new Weight(
            Role.CHANGE, difference.isExpected() ? Strength.LOW : Strength.CULPRIT, Novelty.NEW, 0),
        hints.contains(name) && !node.isAway() ? Clue.Severity.HINT : Clue.Severity.NOTE,
        false,
        nodes -> new Statement("{0}", any -> difference.sentence(Texts.listed(nodes))),
        difference,
        span);
  }

  /** If no change was seen, nodes that started far apart suggest one. */
  private boolean mayBeRollout(String name) {
    var starts = all().mapToLong(each -> each.node.startedAt()).summaryStatistics();
    return all()
        .flatMap(each -> Stream.ofNullable(each.changes.get(name)))
        .max(Comparator.comparingLong(SettingChange::at))
        .map(each -> each.isAtRestart() || (isFromWatcher && node.service().isAtStart(each.at())))
        .orElse(name.endsWith("version") || starts.getMax() > starts.getMin() + 5 * MINUTE);
  }

  @Override
  public boolean has(String id, long since) {
    return differences.stream().anyMatch(each -> id.equals(each.name() + "=" + each.value()));
  }
}
