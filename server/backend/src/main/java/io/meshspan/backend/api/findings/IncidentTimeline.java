package io.meshspan.backend.api.findings;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.text.InertText;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.runtime.ProcessEvent;
import io.meshspan.query.runtime.ProcessHistory;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What happened in an incident, on all of its nodes.
 *
 * @param entries oldest first, by the clocks of their nodes
 * @param omitted how many entries were left out to keep it short
 */
public record IncidentTimeline(long incident, String title, List<Entry> entries, int omitted) {
  /** Starts and exits this close to the incident belong to it. */
  private static final long MARGIN = Times.MINUTE;

  /** A caller's request begins just before the call that fails it. The cause is listed first. */
  private static final long SAME_TIME = Times.SECOND;

  private static final int MAX_NODES = 20;
  private static final int MAX_ALIKE = 4;
  private static final int MAX_ENTRIES = 60;

  /** In the order of entries with equal times. */
  public enum Type {
    CHANGE,
    PROCESS,
    EVIDENCE,
    BEGAN,
    UNVERIFIED,
    ENDED
  }

  /** One event. Its title is that of its finding, or says what sort of event it is. */
  public record Entry(
      long at,
      Type type,
      MeshId mesh,
      List<String> nodes,
      String title,
      String sentence,
      Optional<TraceId> trace) {
    /** The event on one line, without its time. */
    public String text() {
      return title
          + (nodes.isEmpty() ? "" : " (" + String.join(", ", nodes) + ")")
          + ": "
          + sentence;
    }
  }

  /**
   * Builds the time line of an incident, or of the incident that a finding has joined.
   *
   * @throws NotFoundException if neither has this id
   */
  public static IncidentTimeline of(long id, List<Finding> all, QueryService queries, Instant now) {
    Incident found = ChangeReports.find(id, all);
    List<Finding> findings = found.findings();
    Map<Object, Entry> distinct = new LinkedHashMap<>();
    findings.stream()
        .filter(each -> findings.stream().noneMatch(it -> it.id() == each.cause().orElse(0)))
        .forEach(root -> addWithConsequences(root, root.report().since(), findings, distinct));
    long nowNanos = ChronoUnit.NANOS.between(Instant.EPOCH, now);
    long since = findings.stream().mapToLong(each -> each.report().since()).min().orElseThrow();
    long until =
        findings.stream().mapToLong(each -> each.until().orElse(nowNanos)).reduce(since, Math::max);
    addProcesses(queries, new TimeRange(since, until).widenedBy(MARGIN), distinct);
    List<Entry> entries = shortened(distinct.values());
    FindingReport cause = found.root().report();
    String title = cause.title() + " (" + String.join(", ", cause.subjectTexts()) + ")";
    return new IncidentTimeline(found.id(), title, entries, distinct.size() - entries.size());
  }

  private static void addWithConsequences(
      Finding finding, long beganAt, List<Finding> all, Map<Object, Entry> into) {
    add(finding, beganAt, into);
    for (Finding each : all) {
      if (each.cause().orElse(0) == finding.id()) {
        long since = each.report().since();
        boolean isTie = since < beganAt && beganAt - since < SAME_TIME;
        addWithConsequences(each, isTie ? beganAt : since, all, into);
      }
    }
  }

  private static void add(Finding finding, long beganAt, Map<Object, Entry> into) {
    FindingReport report = finding.report();
    MeshId mesh = report.mesh();
    List<String> nodes = report.nodes().distinct().limit(MAX_NODES).toList();
    Optional<TraceId> trace = report.evidence().stream().map(SpanRef::trace).findFirst();
    Entry began =
        new Entry(beganAt, Type.BEGAN, mesh, nodes, report.title(), report.sentence(), trace);
    into.put(began, began);
    long until = finding.until().orElse(0);
    String after = " after " + Times.text(Math.max(0, until - report.since())) + ".";
    String outcome =
        switch (finding.state().phase()) {
          case FIRING -> "";
          case UNVERIFIED -> "Unverified since this time: nothing shows the fault or its end.";
          case RESOLVED -> until - report.since() >= Times.SECOND ? "Resolved" + after : "";
          case CLOSED_WITHOUT_DATA -> "Closed without data" + after;
          case ACCEPTED -> "Accepted by " + finding.state().acceptedBy() + after;
          case WITHDRAWN ->
              "Withdrawn: late spans disproved it, or more urgent findings displaced it.";
        };
    if (!outcome.isEmpty()) {
      long at = Math.max(beganAt, finding.until().orElse(finding.noDataSince().orElse(0)));
      Type type = finding.isOpen() ? Type.UNVERIFIED : Type.ENDED;
      Entry last = new Entry(at, type, mesh, nodes, report.title(), outcome, Optional.empty());
      into.put(last, last);
    }
    for (Change each : finding.changes()) {
      List<String> changed = nodes.stream().filter(each.subject()::equals).toList();
      into.putIfAbsent(
          List.of(each.subject(), each.trace()),
          new Entry(
              each.at(),
              Type.CHANGE,
              mesh,
              changed,
              "Change",
              each.sentence(),
              Optional.of(each.trace())));
    }
    for (Note note : report.notes()) {
      // Several findings may quote the same evidence, each with the figures of its own time.
      note.source()
          .ifPresent(
              from ->
                  into.putIfAbsent(
                      List.of(
                          from.node(), note.sentence().replaceAll("\\d[\\d.,]*( m?s| min)?", "")),
                      new Entry(
                          from.at(),
                          Type.EVIDENCE,
                          mesh,
                          List.of(from.node()),
                          "Evidence",
                          note.sentence(),
                          Optional.empty())));
    }
  }

  private static void addProcesses(QueryService queries, TimeRange range, Map<Object, Entry> into) {
    Map<MeshId, Set<String>> nodes = new TreeMap<>();
    into.values().stream()
        .flatMap(each -> each.nodes().stream().map(node -> Map.entry(each.mesh(), node)))
        .distinct()
        .limit(MAX_NODES)
        .forEach(
            each ->
                nodes.computeIfAbsent(each.getKey(), any -> new HashSet<>()).add(each.getValue()));
    nodes.forEach(
        (mesh, names) ->
            ProcessHistory.of(queries, range, mesh, names)
                .forEach((node, events) -> events.forEach(event -> add(mesh, node, event, into))));
  }

  private static void add(MeshId mesh, String node, ProcessEvent event, Map<Object, Entry> into) {
    if (event.type() != ProcessEvent.Type.PAUSE) {
      // A finding may have the same start or stop as a change.
      into.remove(List.of(node, event.trace()));
      into.put(
          event,
          new Entry(
              event.at(),
              Type.PROCESS,
              mesh,
              List.of(node),
              "Process",
              event.sentence(),
              Optional.of(event.trace())));
    }
  }

  /**
   * Keeps the first entries and the last of each series, such as a crash loop, and of the whole.
   */
  private static List<Entry> shortened(Collection<Entry> all) {
    List<Entry> sorted =
        all.stream()
            .sorted(Comparator.comparingLong(Entry::at).thenComparing(Entry::type))
            .toList();
    Function<Entry, List<?>> series =
        each ->
            each.type() == Type.BEGAN || each.type() == Type.ENDED
                ? List.of(each.type(), each.title())
                : List.of(each.type(), each.nodes());
    Set<Entry> kept =
        sorted.stream().collect(Collectors.groupingBy(series)).values().stream()
            .flatMap(alike -> firstAndLast(alike, MAX_ALIKE))
            .collect(Collectors.toSet());
    return firstAndLast(sorted.stream().filter(kept::contains).toList(), MAX_ENTRIES).toList();
  }

  private static Stream<Entry> firstAndLast(List<Entry> entries, int limit) {
    return entries.size() <= limit
        ? entries.stream()
        : Stream.concat(
            entries.stream().limit(limit - 1), entries.stream().skip(entries.size() - 1));
  }

  String toMarkdown() {
    StringBuilder text =
        new StringBuilder("## Incident " + incident + ": " + InertText.markdown(title) + "\n\n");
    for (Entry each : entries) {
      text.append("- **").append(Instant.ofEpochSecond(each.at() / Times.SECOND)).append("** ");
      text.append(InertText.markdown(each.text())).append('\n');
    }
    return text + (omitted == 0 ? "" : "\nSimilar events left out: " + omitted + ".\n");
  }

  ObjectNode toJson() {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("incident", incident).put("title", title);
    for (Entry each : entries) {
      ObjectNode entry =
          json.withArray("entries").addObject().put("at", FindingJson.time(each.at()));
      entry
          .put("type", each.type().name().toLowerCase(Locale.ROOT))
          .put("mesh", each.mesh().name());
      each.nodes().forEach(entry.putArray("nodes")::add);
      entry.put("title", each.title()).put("sentence", each.sentence());
      each.trace().ifPresent(trace -> entry.put("trace", trace.hex()));
    }
    return json.put("omitted", omitted).put("markdown", toMarkdown());
  }
}
