package io.meshspan.diagram;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Orders the steps of all nodes, fits them into the limit, and gives them lanes. */
final class Layout {
  /** Equal rows are folded if there are this many while their nodes keep their states. */
  private static final int MIN_FOLDED = 3;

  private static final Pattern DURATION = Pattern.compile(" \\(for [^()]*\\)$");
  private static final Pattern NUMBER =
      Pattern.compile(DURATION + "|(?<= )[0-9a-fx.…]*\\d[0-9a-f.…]*(?=,| |$)");

  private static final int MAX_LANES = 40;

  /** So that node-2 comes before node-10. */
  private static final Comparator<String> BY_NAME =
      comparing((String it) -> it.replaceAll("\\d+", "0"))
          .thenComparing(String::length)
          .thenComparing(it -> it);

  private final Diagram.Request request;
  private final Map<DiagramSpan.Id, DiagramSpan> spans = new LinkedHashMap<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<String> notes;
  private final Labels labels;

  Layout(Collection<DiagramSpan> all, Diagram.Request request) {
    this.request = request;
    notes = new ArrayList<>(request.notes());
    all.stream()
        .sorted(Comparator.comparingLong(DiagramSpan::start).thenComparing(it -> it.id().span()))
        .forEach(it -> spans.putIfAbsent(it.id(), it));
    Violation violation =
        request.violation().orElse(new Violation(Set.of(), "", List.of(), List.of()));
    Predicate<String> isCompared = violation::compares;
    Predicate<DiagramSpan> isConflict = span -> violation.spans().contains(span.id());
    labels = new Labels(spans.values(), isCompared);
    long end = spans.values().stream().mapToLong(DiagramSpan::start).max().orElse(0);
    Clocks clocks = new Clocks(spans);
    spans.values().stream()
        .collect(groupingBy(DiagramSpan::node, TreeMap::new, Collectors.toList()))
        .forEach(
            (node, own) ->
                steps.addAll(
                    new NodeSteps(labels, isCompared)
                        .of(own, isConflict, end - clocks.lagOf(node))));
    Steps messages = new Steps(spans, labels, request.isComplete());
    spans.values().stream()
        .filter(it -> !DiagramSpan.isStatus(it.name()) && !DiagramSpan.isLifecycle(it.name()))
        .forEach(it -> messages.of(it, isConflict.test(it)).forEach(steps::add));
    Set<DiagramSpan.Id> marked = new HashSet<>();
    for (Step each : steps) {
      clocks.correct(each);
      each.isConflict =
          each.type != Diagram.RowType.LIFECYCLE
              && isConflict.test(each.span)
              && marked.add(each.span.id());
    }
    steps.sort(Comparator.comparingLong(it -> it.at));
    notes.addAll(clocks.notes());
  }

  Diagram diagram() {
    Optional<Relevance> relevance =
        request
            .violation()
            .filter(any -> steps.stream().anyMatch(it -> it.isConflict))
            .map(it -> new Relevance(it, steps, spans));
    List<Step> shown =
        relevance.map(it -> ofViolation(it.rank(steps, request.start()))).orElseGet(this::ofRange);
    Predicate<Step> isOfInterest =
        step ->
            relevance
                .map(it -> it.isOfFamily(step) && it.isOfGroup(step.span))
                .orElseGet(() -> request.isWanted().test(step.span));
    List<String> nodes =
        Stream.concat(shown.stream().filter(it -> it.isConflict), shown.stream())
            .flatMap(it -> Stream.of(it.from, it.to))
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList();
    if (nodes.size() > MAX_LANES) {
      notes.add("Only %d of %d nodes are shown.".formatted(MAX_LANES, nodes.size()));
      Set<String> others = Set.copyOf(nodes.subList(MAX_LANES, nodes.size()));
      shown =
          shown.stream()
              .filter(it -> !others.contains(it.from) && !others.contains(it.to))
              .toList();
    }
    List<String> lanes = nodes.stream().limit(MAX_LANES).sorted(BY_NAME).toList();
    List<Diagram.Row> rows = new ArrayList<>();
    for (Step each : shown) {
      int sentAfter = rows.size() - 1;
      while (sentAfter >= 0 && rows.get(sentAfter).at() > each.sentAt) {
        sentAfter--;
      }
      rows.add(
          new Diagram.Row(
              each.type,
              each.at,
              lanes.indexOf(each.from),
              lanes.indexOf(each.to),
              sentAfter,
              each.count > 1 ? 0 : each.at - each.sentAt,
              each.kind,
              each.text
                  + (each.count > 1
                      ? ", " + each.count + " times in " + Labels.duration(each.lastAt - each.at)
                      : ""),
              each.type != Diagram.RowType.LIFECYCLE && each.span.error().isPresent(),
              each.isConflict,
              each.span.id()));
    }
    List<Step> before = shown.isEmpty() ? List.of() : steps.subList(0, steps.indexOf(shown.get(0)));
    return new Diagram(
        Labels.line(request.title(), 600),
        lanes.stream()
            .map(it -> new Diagram.Lane(Labels.line(it, 80), stateOf(it, before, isOfInterest)))
            .toList(),
        rows,
        notes);
  }

  /** The latest state of each kind that is asked for. Membership comes last. */
  private String stateOf(String node, List<Step> before, Predicate<Step> isShown) {
    Map<String, String> states =
        new TreeMap<>(comparing((String it) -> it.startsWith("mesh ")).thenComparing(it -> it));
    for (Step each : before) {
      if (!each.from.equals(node)) {
        continue;
      }
      // A silence with a length has ended.
      if (each.type == Diagram.RowType.LIFECYCLE && !each.text.matches("no status for \\d.*")) {
        states.clear();
        states.compute("", (key, old) -> each.text.contains("start") ? null : each.text);
      } else if (each.type == Diagram.RowType.STATE && isShown.test(each)) {
        states.put(each.subject, each.text);
      }
    }
    return Labels.line(String.join("; ", states.values()), 300);
  }

  private List<Step> ofViolation(List<Step> ranked) {
    Map<String, String> shared = new TreeMap<>(ranked.get(0).span.attributes());
    shared.keySet().retainAll(request.violation().orElseThrow().per());
    if (!shared.isEmpty()) {
      notes.add(
          0,
          "The conflicting rows have the same "
              + labels.describe(ranked.get(0).span.name(), shared, Set.of())
              + ".");
    }
    Set<Step> related = new HashSet<>(ranked);
    Set<Step> folded =
        new HashSet<>(fold(steps.stream().filter(related::contains).toList(), DURATION));
    Set<Step> kept =
        ranked.stream()
            .filter(folded::contains)
            .limit(request.maxRows())
            .collect(Collectors.toSet());
    List<Step> shown = steps.stream().filter(kept::contains).toList();
    long others =
        steps.stream()
                .filter(it -> it.at >= shown.get(0).at && it.at <= shown.get(shown.size() - 1).at)
                .count()
            - shown.stream().mapToInt(it -> it.count).sum();
    if (others > 0) {
      notes.add(String.format(Locale.ROOT, "%,d less relevant rows are omitted.", others));
    }
    return shown;
  }

  /** Beyond the limit it folds more, leaves out the most frequent kinds, and then the end. */
  private List<Step> ofRange() {
    Predicate<Step> isWanted =
        it -> request.isWanted().test(it.span) || request.isWanted().test(it.sender);
    Set<String> nodes =
        steps.stream().filter(isWanted).map(it -> it.span.node()).collect(Collectors.toSet());
    List<Step> wanted =
        steps.stream()
            .filter(it -> it.at >= request.start() && it.at <= request.end())
            .filter(isWanted.or(it -> it.isOfProcess() && nodes.contains(it.from)))
            .toList();
    List<Step> shown = fold(wanted, DURATION);
    if (shown.size() > request.maxRows()) {
      shown = fold(wanted, NUMBER);
      notes.add("Rows that differ only in their numbers are folded into the first.");
    }
    List<List<Step>> kinds =
        new ArrayList<>(
            shown.stream()
                .collect(groupingBy(it -> it.kind, TreeMap::new, Collectors.toList()))
                .values());
    kinds.sort(comparing((List<Step> it) -> it.get(0).isContext()).thenComparing(it -> -it.size()));
    List<String> omitted = new ArrayList<>();
    for (List<Step> kind : kinds.subList(0, Math.max(0, kinds.size() - 1))) {
      if (shown.size() > request.maxRows()
          && !kind.get(0).isContext()
          && 4 * kind.size() > shown.size()) {
        shown.removeIf(it -> it.kind.equals(kind.get(0).kind));
        omitted.add(String.format(Locale.ROOT, "%s (%,d)", kind.get(0).kind, kind.size()));
      }
    }
    if (!omitted.isEmpty()) {
      notes.add("Omitted (too frequent): " + String.join(", ", omitted) + ".");
    }
    if (shown.size() > request.maxRows()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "Cut: %,d later rows. Raise the limit, or narrow the range.",
              shown.size() - request.maxRows()));
    }
    return shown.subList(0, Math.min(shown.size(), request.maxRows()));
  }

  /** Heartbeats and retries become their first row. Their texts may differ in the pattern. */
  private static List<Step> fold(List<Step> all, Pattern ignored) {
    Map<List<Object>, List<Step>> equal = new HashMap<>();
    Map<String, Integer> periods = new HashMap<>();
    for (Step each : all) {
      // A lost message is no news to its receiver.
      periods.merge(each.from, each.isContext() || each.isConflict ? 1 : 0, Integer::sum);
      int period =
          periods.get(each.from)
              + (each.type == Diagram.RowType.MESSAGE ? periods.getOrDefault(each.to, 0) : 0);
      String text = ignored.matcher(each.text).replaceAll("");
      each.count = 1;
      equal
          .computeIfAbsent(
              List.of(period, each.isConflict, each.type, each.from, each.to, text),
              any -> new ArrayList<>())
          .add(each);
    }
    for (List<Step> same : equal.values()) {
      if (same.size() >= MIN_FOLDED) {
        same.forEach(it -> it.count = 0);
        same.get(0).count = same.size();
        same.get(0).lastAt = same.get(same.size() - 1).at;
      }
    }
    return all.stream().filter(it -> it.count > 0).collect(Collectors.toCollection(ArrayList::new));
  }
}
