package io.meshspan.query.changes;

import io.meshspan.model.runtime.CodeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges the facts of single nodes into the lines of a report, in the order of their onsets. */
final class Lines {
  /** The facts of these types share a line if they begin together on the same nodes. */
  private static final Set<ChangeType> BUNDLED =
      EnumSet.of(
          ChangeType.SETTING,
          ChangeType.RESOURCE,
          ChangeType.NETWORK,
          ChangeType.HANGING,
          ChangeType.LOGGED,
          ChangeType.COUNTER,
          ChangeType.NEW,
          ChangeType.MORE,
          ChangeType.STOPPED,
          ChangeType.FEWER,
          ChangeType.DIFFERS);

  /** Onsets this close are the same. The agent reports counters and resources less often. */
  private static final long TOGETHER = 5 * Window.SECOND;

  private static final long READ_TOGETHER = 30 * Window.SECOND;

  /** Messages are long, so a line has fewer of them. */
  private static final int MAX_MESSAGES = 3;

  private static final int MAX_ITEMS = 5;
  private static final int MAX_NODES = 4;
  private static final int MAX_TEXT = 900;

  private static final Comparator<Fact> BY_ONSET =
      Comparator.comparingLong((Fact it) -> it.at)
          .thenComparing(it -> it.type)
          .thenComparing(it -> it.text);

  /** The same fact on some nodes, by their names and in the order of their onsets. */
  private record Item(Fact fact, Map<String, Long> onsets, Optional<Long> until) {
    long at() {
      return onsets.values().iterator().next();
    }
  }

  private Lines() {}

  /** Returns lines that all have the number 0. */
  static List<Change> of(List<Fact> facts, Window window, Function<Node, String> names) {
    // What began earlier and ended early in the range belongs to an earlier problem.
    Stream<Fact> sorted =
        facts.stream()
            .filter(
                it ->
                    it.at >= window.start - window.step
                        || it.until.map(end -> end - window.start >= READ_TOGETHER).orElse(true))
            .sorted(BY_ONSET.thenComparing(it -> names.apply(it.node)));
    List<List<Item>> bundles = new ArrayList<>();
    Map<List<Object>, List<Item>> open = new HashMap<>();
    for (List<Fact> same : ChangeScan.grouped(sorted, it -> List.of(it.type, it.key)).values()) {
      Item item = merge(same, names);
      ChangeType type = item.fact().type;
      List<Object> key = List.of(type, item.onsets().keySet());
      List<Item> bundle = open.get(key);
      long together =
          type == ChangeType.COUNTER || type == ChangeType.RESOURCE || type == ChangeType.HANGING
              ? READ_TOGETHER
              : Math.max(TOGETHER, window.step);
      if (bundle == null || !BUNDLED.contains(type) || item.at() - bundle.get(0).at() > together) {
        bundle = new ArrayList<>();
        bundles.add(bundle);
        open.put(key, bundle);
      }
      bundle.add(item);
    }
    return bundles.stream().map(it -> line(it, window)).toList();
  }

  private static Item merge(List<Fact> same, Function<Node, String> names) {
    Map<String, Long> onsets = new LinkedHashMap<>();
    same.forEach(each -> onsets.putIfAbsent(names.apply(each.node), each.at));
    Fact fact =
        same.stream()
            .filter(each -> each.node.equals(same.get(0).node))
            .max(Comparator.comparingDouble(each -> each.weight))
            .orElseThrow();
    return new Item(fact, onsets, lastEnd(same.stream().map(it -> it.until)));
  }

  /** Empty if any of them lasts. */
  private static Optional<Long> lastEnd(Stream<Optional<Long>> ends) {
    return ends.reduce((a, b) -> a.flatMap(x -> b.map(y -> Math.max(x, y)))).orElseThrow();
  }

  private static Change line(List<Item> bundle, Window window) {
    Item first = bundle.get(0);
    ChangeType type = first.fact().type;
    int limit = type == ChangeType.LOGGED || type == ChangeType.HANGING ? MAX_MESSAGES : MAX_ITEMS;
    // The heaviest items are kept, and shown in their order.
    List<Item> heaviest =
        bundle.stream().sorted(Comparator.comparingDouble(each -> -each.fact().weight)).toList();
    List<String> texts =
        Stream.concat(
                bundle.stream()
                    .filter(heaviest.subList(0, Math.min(limit, bundle.size()))::contains),
                heaviest.stream().skip(limit))
            .map(each -> each.fact().text)
            .toList();
    Fact shown = heaviest.get(0).fact();

    return new Change(
        0,
        Optional.of(first.at()).filter(it -> it != Fact.STANDING),
        lastEnd(bundle.stream().map(Item::until)),
        type,
        List.copyOf(first.onsets().keySet()),
        where(first),
        CodeNames.line(Words.list(texts, limit, "; "), MAX_TEXT),
        CodeNames.line(
            heaviest.stream()
                .limit(limit)
                .map(each -> each.fact().logText)
                .collect(Collectors.joining(" ")),
            MAX_TEXT),
        shown.chart.map(Supplier::get).orElseGet(() -> window.rateChart("spans", shown.node.spans)),
        shown.trace,
        shown.stack);
  }

  /** For example {@code node-1, node-2 (+35 s)}. */
  private static String where(Item item) {
    List<String> nodes = new ArrayList<>();
    item.onsets()
        .forEach(
            (name, at) ->
                nodes.add(
                    CodeNames.line(name, 80)
                        + (at - item.at() > TOGETHER && at != Fact.STANDING
                            ? " (+" + Words.duration(at - item.at()) + ")"
                            : "")));
    return Words.list(nodes, nodes.size() == MAX_NODES + 1 ? nodes.size() : MAX_NODES, ", ");
  }
}
