package io.meshspan.query.changes;

import io.meshspan.model.runtime.CodeNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges the facts of single nodes into the lines of a report. */
final class Lines {
  /** The facts of these types share a line if they begin together on the same nodes. */
  private static final Set<ChangeType> BUNDLED =
      EnumSet.of(
          ChangeType.SETTING,
          ChangeType.HANGING,
          ChangeType.MORE,
          ChangeType.STOPPED,
          ChangeType.FEWER);

  /** Onsets this close are the same. */
  private static final long TOGETHER = 5 * Window.SECOND;

  /** The agent reports unfinished spans less often, and traffic rises step by step. */
  private static final long ABOUT_TOGETHER = 30 * Window.SECOND;

  private static final int MAX_ITEMS = 5;
  private static final int MAX_NODES = 4;
  private static final int MAX_TEXT = 900;

  private static final Pattern RANDOM_NAME =
      Pattern.compile("[ -](?=[a-z]*\\d)[a-z\\d]{5,}(-[a-z\\d]{5})?$");

  /** A name, an address, or a number. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\d_]++(?:[.:@-][\\p{L}\\d_]++)*+");

  private static final Comparator<Fact> BY_ONSET =
      Comparator.comparingLong((Fact it) -> it.at)
          .thenComparing(it -> it.type)
          .thenComparing(it -> it.text);

  private final ChangeScan scan;
  private final Window window;
  private final Function<Node, String> names;

  /** The nodes by their names, hosts and addresses. */
  private final Map<String, Set<Node>> aliases = new HashMap<>();

  /** By the names of nodes and of services. */
  private final Map<String, Set<Object>> meshesByName = new HashMap<>();

  Lines(ChangeScan scan, Function<Node, String> names) {
    this.scan = scan;
    this.names = names;
    window = scan.window;

    for (Node node : scan.nodes()) {
      String name = node.mesh.local(names.apply(node));

      for (String each : List.of(name, node.service())) {
        meshesByName.computeIfAbsent(each, any -> new HashSet<>()).add(node.mesh);
      }
      Stream.concat(Stream.of(name.substring(name.lastIndexOf(' ') + 1)), node.addresses.stream())
          .flatMap(it -> Stream.of(it, it.replaceFirst(":\\d+$", "")))
          .filter(it -> !it.matches("\\d+|127\\.0\\.0\\.1|0\\.0\\.0\\.0.*"))
          .forEach(it -> aliases.computeIfAbsent(it, any -> new HashSet<>()).add(node));
    }
    aliases.values().removeIf(it -> it.stream().map(names).distinct().count() > 1);
  }

  List<Line> all() {
    // What began earlier and ended early in the range belongs to an earlier problem.
    Stream<Fact> sorted =
        scan.facts.stream()
            .filter(
                it ->
                    it.at >= window.start - window.step
                        || it.isEvent()
                        || it.until.map(end -> end - window.start >= ABOUT_TOGETHER).orElse(true))
            .sorted(BY_ONSET.thenComparing(it -> names.apply(it.node)));
    List<List<List<Fact>>> bundles = new ArrayList<>();
    Map<List<Object>, List<List<Fact>>> open = new HashMap<>();
    for (List<Fact> same :
        ChangeScan.grouped(sorted, it -> List.of(it.type, it.key, it.node.mesh)).values()) {
      Fact first = same.get(0);
      boolean isTraffic = first.type == ChangeType.MORE;
      List<Object> key =
          List.of(first.type, first.rank, isTraffic ? first.node.mesh : nodesOf(same.stream()));
      List<List<Fact>> bundle = open.get(key);
      long together =
          Math.max(
              window.step,
              isTraffic || first.type == ChangeType.HANGING ? ABOUT_TOGETHER : TOGETHER);
      if (bundle == null
          || !BUNDLED.contains(first.type)
          || first.at - bundle.get(0).get(0).at > together) {
        bundle = new ArrayList<>();
        bundles.add(bundle);
        open.put(key, bundle);
      }
      bundle.add(same);
    }
    return bundles.stream().map(this::line).toList();
  }

  private static Set<Node> nodesOf(Stream<Fact> facts) {
    return facts.map(it -> it.node).collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Of the same fact on several nodes, a line has the figures of the first node. */
  private static Fact shownOf(List<Fact> same) {
    return same.stream()
        .filter(each -> each.node.equals(same.get(0).node))
        .max(Comparator.comparingDouble(each -> each.weight))
        .orElseThrow();
  }

  private Line line(List<List<Fact>> bundle) {
    List<Fact> heaviest =
        bundle.stream()
            .map(Lines::shownOf)
            .sorted(Comparator.comparingDouble(each -> -each.weight))
            .toList();
    Fact shown = heaviest.get(0);
    List<Fact> all = bundle.stream().flatMap(List::stream).sorted(BY_ONSET).toList();
    long at = all.get(0).at;
    long end = all.stream().mapToLong(it -> it.until.orElse(Long.MAX_VALUE)).max().orElseThrow();
    shown.steps = all.stream().flatMap(it -> it.steps.stream()).toList();
    shown.rank = Collections.max(all.stream().map(it -> it.rank).toList());
    Set<Node> nodes = nodesOf(all.stream());
    String text = Words.list(heaviest.stream().map(it -> it.text).toList(), MAX_ITEMS, "; ");

    Set<String> words = new HashSet<>(List.of(shown.subject));
    WORD.matcher(text + " " + shown.logText).results().forEach(it -> words.add(it.group()));
    Set<Node> peers = new HashSet<>();
    all.forEach(it -> peers.addAll(it.callees));
    words.forEach(it -> peers.addAll(aliases.getOrDefault(it, Set.of())));
    for (Node node : nodes) {
      Collections.addAll(words, node.mesh.local(names.apply(node)), node.service());
    }
    Line line = new Line();
    line.change =
        new Change(
            0,
            0,
            false,
            Optional.of(at).filter(it -> it != Fact.STANDING),
            Optional.of(end).filter(it -> it != Long.MAX_VALUE && it - at >= Window.SECOND),
            shown.type,
            nodes.stream().map(names).distinct().toList(),
            where(all),
            CodeNames.line(withNames(text, nodes), MAX_TEXT),
            CodeNames.line(shown.logText, MAX_TEXT),
            shown
                .chart
                .map(Supplier::get)
                .orElseGet(() -> window.rateChart("spans", shown.node.spans)),
            shown.trace,
            shown.stack);
    line.fact = shown;
    line.nodes = nodes;
    line.peers = peers;
    line.words = words;
    line.at = at;
    line.end = end;
    return line;
  }

  /** Adds its name to each address of another node. */
  private String withNames(String text, Set<Node> own) {
    return WORD.matcher(text)
        .replaceAll(
            word ->
                aliases.getOrDefault(word.group(), Set.of()).stream()
                    .filter(it -> it.addresses.contains(word.group()) && !own.contains(it))
                    .map(it -> "$0 (" + Matcher.quoteReplacement(names.apply(it)) + ")")
                    .findFirst()
                    .orElse("$0"));
  }

  /** For example {@code node-1, node-2 (+35 s)}, or {@code orders (3 new instances)}. */
  private String where(List<Fact> facts) {
    Map<String, Long> onsets = new LinkedHashMap<>();
    ChangeScan.grouped(facts.stream(), it -> it.node.isMember ? it.node : it.node.service())
        .values()
        .forEach(
            same -> {
              Set<Node> nodes = nodesOf(same.stream());
              same.forEach(it -> onsets.putIfAbsent(labelOf(it.node, nodes), it.at));
            });
    long first = facts.get(0).at;
    List<String> labels = new ArrayList<>();
    onsets.forEach(
        (label, at) ->
            labels.add(
                CodeNames.line(label, 80)
                    + (at - first > TOGETHER && at != Fact.STANDING
                        ? " (+" + Words.duration(at - first) + ")"
                        : "")));
    return Words.list(labels, labels.size() == MAX_NODES + 1 ? labels.size() : MAX_NODES, ", ");
  }

  /** Takes all nodes of its service that have the fact. Replicas often have random names. */
  private String labelOf(Node node, Set<Node> same) {
    List<Node> replicas = scan.replicasOf(node);
    String local = node.mesh.local(names.apply(node));
    boolean isAmbiguous =
        Stream.of(local, node.service()).anyMatch(it -> meshesByName.get(it).size() > 1);
    String name = isAmbiguous ? node.mesh.qualify(local) : local;
    if (node.isMember || replicas.size() == 1) {
      return name;
    }
    String age = ageOf(node, replicas);
    if (same.size() == 1 || (same.size() <= MAX_NODES && !RANDOM_NAME.matcher(local).find())) {
      return name + (age.isEmpty() ? "" : " (" + age.strip() + ")");
    }
    boolean isAlike = same.stream().allMatch(it -> ageOf(it, replicas).equals(age));
    return "%s (%d %sinstances)"
        .formatted(
            isAmbiguous ? node.mesh.qualify(node.service()) : node.service(),
            same.size(),
            isAlike ? age : "");
  }

  /** "new " if it has joined replicas that ran before, "old " if such a one has outlived it. */
  private String ageOf(Node node, List<Node> replicas) {
    if (replicas.stream().anyMatch(it -> it.firstAt < node.firstAt - Window.MIN_DATA)
        && window.isNew(node)) {
      return "new ";
    }
    return replicas.stream()
            .anyMatch(it -> window.isNew(it) && it.lastAt() > node.lastAt() + Window.MIN_DATA)
        ? "old "
        : "";
  }
}
