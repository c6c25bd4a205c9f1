package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.Takeover;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.diagnosis.vitals.ClusterReading;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Figure.Name;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.model.group.GroupReport;
import io.meshspan.model.group.GroupState;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The latest {@code mesh.view} of each member, for the figures and takeovers of its group. */
public final class GroupViews implements Rule {
  /** A running node that has sent no view for this long has left the group. */
  private static final long LEFT_AFTER = 5 * MINUTE;

  private final Nodes nodes;
  private final Consumer<Takeover> onTakeover;
  private final BoundedMap<Key, ReceivedSpan> views;

  private record Key(Node node, String group) {}

  public GroupViews(Nodes nodes, Consumer<Takeover> onTakeover, Runnable onDropped) {
    this.nodes = nodes;
    this.onTakeover = onTakeover;
    this.views = new BoundedMap<>(Nodes.MAX_NODES, ReceivedSpan::at, onDropped);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.MESH_VIEW, this::onView);
  }

  private void onView(Span span, Node node, long now) {
    ReceivedSpan view = new ReceivedSpan(node, span, now);
    Key key = new Key(node, groupOf(view));
    ReceivedSpan previous = views.get(key);
    if (previous != null && previous.isNewerThan(span, now)) {
      return;
    }
    views.put(key, view, now);
    if (previous != null && coordinatorOf(view).equals(Optional.of(node))) {
      Node deposed = coordinatorOf(previous).orElse(node);
      if (!deposed.equals(node)) {
        String sentence = Sentence.NEW_COORDINATOR.with(deposed, node).text();
        onTakeover.accept(new Takeover(deposed, node, sentence, view.end(), now));
      }
    }
  }

  private static String groupOf(ReceivedSpan view) {
    return GroupReport.of(view.span()).group();
  }

  private static int sizeOf(ReceivedSpan view) {
    return GroupReport.of(view.span()).members().size();
  }

  private Optional<Node> coordinatorOf(ReceivedSpan view) {
    return nodes.find(view.node(), GroupReport.of(view.span()).leader());
  }

  /** A lost member is no longer awaited once newer nodes have restored the size of its group. */
  @Override
  public void evaluate(long now) {
    views
        .values()
        .removeIf(it -> it.node().isRetired() || (it.node().isUp() && now - it.at() > LEFT_AFTER));
    views.values().stream()
        .filter(lost -> lost.node().state().isMissing() && !lost.node().key().isNamed())
        .filter(lost -> views.values().stream().anyMatch(each -> replaces(each, lost, now)))
        .forEach(lost -> nodes.onLeft(lost.node(), now));
  }

  private static boolean replaces(ReceivedSpan view, ReceivedSpan lost, long now) {
    return view.node().service().equals(lost.node().service())
        && view.isRecent(now)
        && view.node().number() > lost.node().number()
        && view.node().startedAt() > lost.at()
        && groupOf(view).equals(groupOf(lost))
        && sizeOf(view) >= sizeOf(lost);
  }

  /** One reading for each group. Those with the most coordinators or members come first. */
  public Stream<ClusterReading> readings(long now) {
    return views.values().stream()
        .sorted(Comparator.comparingInt(each -> each.node().number()))
        .collect(Collectors.groupingBy(it -> List.of(it.node().clusterKey(), groupOf(it))))
        .values()
        .stream()
        .sorted(
            Comparator.<List<ReceivedSpan>>comparingInt(it -> -sidesOf(it, now).size())
                .thenComparingInt(it -> -it.size()))
        .map(group -> read(group, now));
  }

  private Map<String, List<Node>> sidesOf(List<ReceivedSpan> group, long now) {
    GroupState<Node> state = new GroupState<>(Node::name, nodes::find);
    group.stream()
        .filter(it -> it.isRecent(now))
        .forEach(it -> state.add(it.node(), GroupReport.of(it.span()), it.at()));
    return state.sides(any -> true);
  }

  private ClusterReading read(List<ReceivedSpan> group, long now) {
    List<Node> members = group.stream().map(ReceivedSpan::node).toList();
    List<ReceivedSpan> recent = group.stream().filter(each -> each.isRecent(now)).toList();
    long lost = members.stream().filter(each -> each.state().isMissing()).count();
    long known = members.stream().filter(each -> each.state() != NodeState.LEFT).count();
    long listed = recent.stream().mapToLong(GroupViews::sizeOf).max().orElse(0);
    Map<String, List<Node>> sides = sidesOf(group, now);
    String note =
        sides.size() > 1
            ? sides.values().stream().map(it -> "" + it.size()).collect(Collectors.joining(" + "))
            : listed > known ? (listed - known) + " unknown" : "";
    Figure up = Figure.members(Name.NODES_UP, recent.size(), lost, Math.max(known, listed), "node");
    return new ClusterReading(
        members.get(0).mesh(),
        Vitals.Type.NODES,
        members,
        List.of(
            recent.isEmpty() ? Figure.unknown(Name.NODES_UP) : up.withNote(note),
            sides.isEmpty()
                ? Figure.unknown(Name.LEADER)
                : Figure.leader(Texts.listed(sides.keySet()))));
  }
}
