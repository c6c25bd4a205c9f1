package io.meshspan.query.changes;

import io.meshspan.model.Json;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.query.protocols.ReportScan;
import io.meshspan.query.runtime.RuntimeScan;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What differs in a time range from the time before it, and between peers.
 *
 * @param mesh empty for all, like {@code service}
 * @param from the start of the baseline, and of the charts
 * @param nodes the names of all nodes that sent spans
 * @param warnings sentences on why the report may be incomplete
 * @param changes story by story, the likeliest origin first
 * @param summary sentences on what is unchanged, was not observed, and was left out
 */
public record ChangeReport(
    Optional<MeshId> mesh,
    Optional<String> service,
    @Json.UnixNano long from,
    @Json.UnixNano long start,
    @Json.UnixNano long end,
    long stepNanos,
    List<String> nodes,
    List<String> warnings,
    List<Change> changes,
    List<String> summary) {

  /** The limit of {@link #text}: about 3,500 tokens, which fit into a small language model. */
  public static final int MAX_CHARACTERS = 12_000;

  /** What the heading and the summary may take of that. */
  private static final int RESERVED = 1_200;

  private static final int MAX_NODES = 12;

  /** Spans that were not read in time would cause these. */
  private static final Set<ChangeType> OF_ABSENCE =
      Set.of(
          ChangeType.SILENT, ChangeType.NEW, ChangeType.MORE, ChangeType.STOPPED, ChangeType.FEWER);

  private static final ReportScan.Selection REPORTS =
      ReportScan.Selection.of(
          SpanNames.RUNTIME_STATUS,
          SpanNames.RUNTIME_MESSAGE,
          SpanNames.RUNTIME_THREAD_STALL,
          SpanNames.RUNTIME_EXIT,
          SpanNames.RUNTIME_COUNTER,
          SpanNames.RUNTIME_RESOURCES,
          SpanNames.RUNTIME_SHORTAGE,
          SpanNames.RUNTIME_TCP_STALL,
          SpanNames.RUNTIME_SETTINGS,
          SpanNames.RUNTIME_OPEN_SPAN,
          SpanNames.RUNTIME_BUSY_THREAD,
          SpanNames.MESH_NODE_START,
          SpanNames.MESH_NODE_STOP,
          SpanNames.MESH_NODE_PAUSE);

  /**
   * Builds the report for the mesh of the queries, or for all meshes.
   *
   * @param range must not end in the future, where every node would look silent
   * @param incidents earlier times of trouble, which are left out of the baseline
   */
  public static ChangeReport of(
      QueryService queries,
      TimeRange range,
      Optional<String> service,
      List<TimeRange> incidents,
      Focus focus) {
    Window window =
        new Window(range, focus.since(), queries.earliestStart().orElse(Long.MAX_VALUE), incidents);
    ChangeScan scan = new ChangeScan(queries, service, window);
    SettingChanges settings = new SettingChanges(scan);
    OperationScan operations = new OperationScan(scan, settings);
    Collection<Operation> all = operations.read(name -> !REPORTS.names().contains(name));
    readReports(scan, settings);
    StateChanges.report(scan, operations.typedSpans());
    boolean isCounted = scan.hasTime();
    OperationChanges.report(scan, operations, all);
    EventChanges.report(scan);
    scan.facts.removeIf(each -> !isCounted && OF_ABSENCE.contains(each.type));

    Function<Node, String> names = scan.names();
    for (Focus.Derived each : focus.facts()) {
      for (Node node : scan.nodes()) {
        if (node.mesh.equals(each.mesh())
            && each.nodes().contains(node.mesh.local(names.apply(node)))) {
          Fact fact =
              scan.add(each.type(), each, node, each.since(), each.text())
                  .until(each.until())
                  .weight(3);
          fact.rank = each.type() == ChangeType.DIFFERS ? Rank.CAUSE : Rank.SIGN;
          fact.subject = each.subject();
        }
      }
    }
    List<Line> unordered = new Lines(scan, names).all();
    new Stories(window).group(unordered);
    List<Line> lines = new ArrayList<>(new Summary(window, focus.words()).order(unordered));
    Map<ChangeType, Integer> removed = shorten(lines);
    List<Change> numbered = new ArrayList<>();
    Map<Line, Integer> firsts = new HashMap<>();
    for (Line each : lines) {
      int number = numbered.size() + 1;
      int story = firsts.computeIfAbsent(each.origin, any -> number);
      numbered.add(each.change.placed(number, story, each.isInSummary));
    }
    List<String> summary = summaryOf(scan, removed);
    if (!scan.truncated.isEmpty()) {
      scan.notes.add(
          sentence(
              "Some ", scan.truncated, " were not compared. Choose a service or a shorter range."));
    }
    return new ChangeReport(
        queries.mesh(),
        service,
        window.from,
        window.start,
        window.end,
        window.step,
        scan.nodes().stream().map(names).distinct().sorted().toList(),
        List.copyOf(scan.notes),
        List.copyOf(numbered),
        summary);
  }

  private static void readReports(ChangeScan scan, SettingChanges settings) {
    ProcessChanges processes = new ProcessChanges(scan);
    MessageChanges messages = new MessageChanges(scan);
    EpisodeChanges episodes = new EpisodeChanges(scan);
    ResourceChanges resources = new ResourceChanges(scan);
    RuntimeScan.Visitor visitor =
        (owner, span, fields) -> {
          long at = span.startEpochNanos();
          Node node = scan.node(owner, span, fields);
          if (node == null) {
            return;
          }
          node.add(scan.window.indexOf(at), at, 1);
          settings.addVersion(node, owner, at);
          processes.add(node, owner, span, fields);
          switch (span.series().name()) {
            case SpanNames.RUNTIME_MESSAGE -> messages.add(node, span, fields);
            case SpanNames.RUNTIME_THREAD_STALL -> episodes.addStall(node, span, fields);
            case SpanNames.RUNTIME_BUSY_THREAD -> episodes.addBusyThread(node, span, fields);
            case SpanNames.RUNTIME_STATUS -> settings.addListeners(node, span, fields);
            case SpanNames.RUNTIME_SHORTAGE -> episodes.addShortage(node, span, fields);
            case SpanNames.RUNTIME_TCP_STALL -> episodes.addTcpStall(node, span, fields);
            case SpanNames.RUNTIME_COUNTER -> episodes.addCounter(node, span, fields);
            case SpanNames.RUNTIME_OPEN_SPAN -> episodes.addUnfinished(node, span, fields);
            case SpanNames.RUNTIME_RESOURCES -> resources.add(node, span, fields);
            case SpanNames.RUNTIME_SETTINGS -> settings.add(node, span, fields);
            default -> {}
          }
        };
    RuntimeScan.read(scan.queries, scan.window.whole(), REPORTS, scan::covers, visitor)
        .ifPresent(
            any -> scan.notes.add("Older JVM diagnostics were not read. Choose a shorter range."));
    processes.report();
    settings.report();
    messages.report();
    episodes.report();
    resources.report();
  }

  /** Removes the least important lines until the rest fits, and counts them by type. */
  private static Map<ChangeType, Integer> shorten(List<Line> lines) {
    Map<ChangeType, Integer> removed = new EnumMap<>(ChangeType.class);
    Set<Line> kept = new HashSet<>();
    int size = RESERVED;
    for (Line each :
        lines.stream().sorted(Comparator.comparingDouble(it -> -Summary.priorityOf(it))).toList()) {
      size += each.change.size();
      if (size <= MAX_CHARACTERS) {
        kept.add(each);
      } else {
        removed.merge(each.fact.type, 1, Integer::sum);
      }
    }
    lines.retainAll(kept);
    return removed;
  }

  private static List<String> summaryOf(ChangeScan scan, Map<ChangeType, Integer> removed) {
    if (scan.nodes().isEmpty() && scan.hasTime()) {
      return List.of("No spans are stored for this time.");
    }
    Set<ChangeType> changed =
        scan.facts.stream().map(each -> each.type).collect(Collectors.toSet());
    List<String> unchanged = new ArrayList<>();
    List<String> unobserved = new ArrayList<>();
    for (Source each : Source.values()) {
      Integer count = scan.unchanged.get(each);
      if (!Collections.disjoint(changed, each.types)) {
        continue;
      }
      if (count == null) {
        unobserved.add(each.label);
      } else if (count > 0 || !each.types.isEmpty()) {
        unchanged.add(each.label + (count > 0 ? " (" + count + ")" : ""));
      }
    }
    List<String> omitted =
        removed.entrySet().stream().map(it -> it.getValue() + " " + it.getKey().label()).toList();
    // What was not read in time is neither unchanged nor missing.
    return Stream.of(
            scan.hasTime() ? sentence("Unchanged: ", unchanged, ".") : "",
            scan.hasTime() ? sentence("Not observed: ", unobserved, ".") : "",
            sentence("Less important lines left out: ", omitted, "."))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private static String sentence(String before, Collection<String> items, String after) {
    return items.isEmpty() ? "" : before + String.join(", ", items) + after;
  }

  /** The report for receivers outside of the backend. */
  public ChangeReport withoutLogTexts() {
    List<Change> lines = changes.stream().map(Change::withoutLogText).toList();
    return new ChangeReport(
        mesh, service, from, start, end, stepNanos, nodes, warnings, lines, summary);
  }

  /** All lines as plain text, with at most {@link #MAX_CHARACTERS}. */
  public String text(ZoneId zone) {
    return text(zone, true);
  }

  /** The lines of the summary as plain text, and the number of the others. */
  public String summaryText(ZoneId zone) {
    return text(zone, false);
  }

  private String text(ZoneId zone, boolean isWhole) {
    boolean hasDays = end - start > Duration.ofHours(12).toNanos();
    DateTimeFormatter day = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(zone);
    DateTimeFormatter last =
        DateTimeFormatter.ofPattern((hasDays ? "yyyy-MM-dd " : "") + "HH:mm:ss zzz", Locale.ROOT)
            .withZone(zone.equals(ZoneOffset.UTC) ? ZoneId.of("UTC") : zone);
    StringBuilder text = new StringBuilder("Changes");
    Stream.concat(
            service.stream(),
            mesh.filter(it -> !it.equals(MeshId.DEFAULT)).map(MeshId::name).stream())
        .forEach(each -> text.append(" in ").append(CodeNames.line(each, 100)));
    text.append(" from ").append(day.format(Instant.EPOCH.plusNanos(start)));
    text.append(" to ").append(last.format(Instant.EPOCH.plusNanos(end)));
    text.append(
        start == from
            ? ", without a baseline\n"
            : ", compared with the " + Words.duration(start - from) + " before\n");
    warnings.forEach(each -> text.append(each).append('\n'));
    if (isWhole && !nodes.isEmpty()) {
      text.append("Nodes: ")
          .append(CodeNames.line(Words.list(nodes, MAX_NODES, ", "), 300))
          .append('\n');
    }
    List<Change> shown = changes.stream().filter(it -> isWhole || it.inSummary()).toList();
    shown.forEach(each -> text.append(each.line(zone, hasDays)).append('\n'));
    int folded = changes.size() - shown.size();
    if (shown.isEmpty() && !nodes.isEmpty() && warnings.isEmpty()) {
      text.append(folded == 0 ? "Nothing has changed. " : "Nothing unusual. ");
    }
    return text.append(
            folded == 0
                ? ""
                : "%d more line%s with --all. ".formatted(folded, folded > 1 ? "s" : ""))
        .append(String.join(" ", summary))
        .append('\n')
        .toString();
  }
}
