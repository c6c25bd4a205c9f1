package io.meshspan.backend.diagram;

import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.conventions.rule.InvariantType;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Invariant;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagram.Diagram;
import io.meshspan.diagram.DiagramSpan;
import io.meshspan.diagram.Violation;
import io.meshspan.log.text.Secrets;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds one message diagram, of an incident, a time range or a trace. Not thread-safe. */
public final class Diagrams {
  /** Each takes about 2 KB while the diagram is built. */
  private static final int MAX_SPANS = 40_000;

  /** Nodes report their states at least this often. */
  private static final long LEAD = 10 * Times.SECOND;

  /** An election is at the beginning of its incident. */
  private static final long MAX_INCIDENT = 45 * Times.SECOND;

  private static final Set<String> OF_MEMBERSHIP =
      Set.of(SpanNames.MESH_VIEW, SpanNames.MESH_LINK_CHANGE);

  private static final Pattern GROUP = Pattern.compile(".*\\.(group\\.(id|name)|chain\\.id|key)");

  private final ChangeReports reports;
  private final List<Span> spans = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** Takes the source of spans and findings. */
  public Diagrams(ChangeReports reports) {
    this.reports = reports;
  }

  public static Diagram ofTrace(QueryService queries, Trace trace) {
    return Diagram.of(
        DiagramSpans.of(
            queries, trace.spans().subList(0, Math.min(MAX_SPANS, trace.spans().size()))),
        new Diagram.Request(
            "The spans of this trace, by node",
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            any -> true,
            Optional.empty(),
            Diagram.LONG,
            false,
            trace.spans().size() > MAX_SPANS
                ? List.of("Cut: only the first " + MAX_SPANS + " spans were read.")
                : List.of()));
  }

  /**
   * Shows the spans of a time range.
   *
   * @throws NotFoundException if the cluster or the family is unknown
   */
  public Diagram ofRange(DiagramQuery query, int maxRows) {
    FamilyClassifier classifier = reports.queries().classifier();
    query
        .family()
        .filter(it -> classifier.ofName(it + ".x").isEmpty())
        .ifPresent(
            it -> {
              throw new NotFoundException(
                  "There is no family \"" + it + "\". Name one such as raft or crdt.");
            });
    QueryService queries = query.mesh().map(reports.queries()::inMesh).orElse(reports.queries());
    Predicate<String> isOfFamily =
        name ->
            classifier
                .ofName(name)
                .filter(
                    query
                        .family()
                        .map(Predicate::<String>isEqual)
                        .orElse(it -> !FamilyClassifier.isRuntime(name)))
                .isPresent();
    SpanPredicate required =
        query
            .filter()
            .map(it -> it.requiredPredicate())
            .orElse(new SpanPredicate.OnName(isOfFamily));
    Set<DiagramSpan.Id> matches = new HashSet<>();
    read(
        queries,
        query.range(),
        new SpanPredicate.Any(
            List.of(required, new SpanPredicate.OnName(isOfFamily.and(DiagramSpan::isStatus)))),
        trace ->
            query
                .filter()
                .ifPresent(
                    it -> it.spans(trace).forEach(span -> matches.add(DiagramSpans.idOf(span)))));
    query.mesh().filter(any -> spans.isEmpty()).ifPresent(reports::requireStored);
    query.group().ifPresent(group -> spans.removeIf(span -> isOfOtherGroup(span, group)));
    Set<String> families =
        spans.stream()
            .filter(it -> matches.contains(DiagramSpans.idOf(it)))
            .map(classifier::of)
            .collect(Collectors.toSet());
    Predicate<DiagramSpan> isWanted =
        span ->
            query.filter().isEmpty()
                ? isOfFamily.test(span.name())
                : matches.contains(span.id())
                    || (DiagramSpan.isStatus(span.name())
                        && classifier.ofName(span.name()).filter(families::contains).isPresent());
    String title =
        "Messages"
            + query.family().map(it -> " of " + it).orElse("")
            + query.group().map(it -> ", group " + it).orElse("")
            + query.mesh().map(it -> " in " + it.name()).orElse("");
    return diagram(queries, title, query.range(), isWanted, Optional.empty(), maxRows);
  }

  /**
   * Shows what led to a violated invariant, or else the protocols at the incident's beginning.
   *
   * @throws NotFoundException if there is no such incident
   */
  public Diagram ofIncident(long id, int maxRows) {
    Incident incident = ChangeReports.find(id, reports.findings());
    Finding finding =
        incident.findings().stream()
            .filter(it -> !invariantsOf(it).isEmpty())
            .findFirst()
            .orElse(incident.root());
    QueryService queries = reports.queries().inMesh(finding.report().mesh());
    List<SpanRef> evidence = finding.report().evidence();
    readTraces(queries, evidence.stream().map(SpanRef::trace));
    List<Span> cited =
        spans.stream()
            .filter(
                span ->
                    evidence.stream()
                        .anyMatch(it -> it.spanId().equals(Optional.of(span.spanId()))))
            .sorted(Trace.BY_START)
            .toList();
    String title = "Incident " + incident.id() + ": " + Secrets.mask(finding.report().sentence());
    Optional<Violation> violation =
        invariantsOf(finding).stream()
            .map(
                it ->
                    it.type() == InvariantType.NEVER_STALE
                        ? staleCall(it, evidence)
                        : violationOf(it, cited))
            .flatMap(Optional::stream)
            .findFirst();
    if (violation.isPresent()) {
      return ofViolation(queries, title, cited, violation.get(), finding.report().since(), maxRows);
    } else if (!invariantsOf(finding).isEmpty()) {
      notes.add("The conflicting spans are not stored, so no row is marked.");
    }
    long since = incident.since();
    long until = Math.min(incident.until().orElse(reports.now()), since + MAX_INCIDENT);
    Set<String> families = familiesOf(queries, cited);
    // The mesh's routes and messages would crowd out the election.
    families.remove("mesh");
    families.add("raft");
    return readAndDraw(
        queries,
        title,
        new TimeRange(since, Math.max(since, until)).widenedBy(LEAD / 2),
        isOf(families, queries).or(OF_MEMBERSHIP::contains),
        Optional.empty(),
        maxRows);
  }

  /** Shows what led to client calls that are not linearizable. */
  public Diagram ofCalls(String title, MeshId mesh, List<Span> calls, int maxRows) {
    QueryService queries = reports.queries().inMesh(mesh);
    readTraces(queries, calls.stream().map(Span::traceId));
    Violation violation =
        Violation.ofCalls(calls.stream().map(DiagramSpans::idOf).collect(Collectors.toSet()));
    List<Span> cited = calls.stream().sorted(Trace.BY_START).toList();
    return ofViolation(queries, title, cited, violation, Long.MAX_VALUE, maxRows);
  }

  private Diagram ofViolation(
      QueryService queries,
      String title,
      List<Span> cited,
      Violation violation,
      long since,
      int maxRows) {
    long last =
        spans.stream()
            .filter(it -> violation.spans().contains(DiagramSpans.idOf(it)))
            .mapToLong(Span::endEpochNanos)
            .max()
            .orElseThrow();
    Set<String> families = familiesOf(queries, cited);
    queries.classifier().ofName(violation.attribute()).ifPresent(families::add);
    // Clients' calls are explained by the states of their servers.
    boolean isOfCalls = cited.stream().allMatch(it -> it.kind() == SpanKind.CLIENT);
    return readAndDraw(
        queries,
        title,
        new TimeRange(Math.min(since, cited.get(0).startEpochNanos()), last)
            .widenedBy(LEAD)
            .startingEarlier(2 * LEAD),
        isOf(families, queries).or(name -> isOfCalls && DiagramSpan.isStatus(name)),
        Optional.of(violation),
        maxRows);
  }

  private void readTraces(QueryService queries, Stream<TraceId> ids) {
    queries.traces(
        ids.distinct().toList(),
        trace -> {
          spans.addAll(trace.spans());
          return TraceVisitor.Next.CONTINUE;
        });
  }

  private static Set<String> familiesOf(QueryService queries, List<Span> cited) {
    return cited.stream()
        .filter(it -> !FamilyClassifier.isRuntime(it.name()))
        .map(queries.classifier()::of)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Predicate<String> isOf(Set<String> families, QueryService queries) {
    return name -> queries.classifier().ofName(name).filter(families::contains).isPresent();
  }

  private Diagram readAndDraw(
      QueryService queries,
      String title,
      TimeRange range,
      Predicate<String> isWanted,
      Optional<Violation> violation,
      int maxRows) {
    read(queries, range, new SpanPredicate.OnName(isWanted), any -> {});
    return diagram(
        queries,
        title,
        range,
        it ->
            isWanted.test(it.name())
                || DiagramSpan.isLifecycle(it.name())
                || it.name().equals(SpanNames.MESH_MESSAGE_FORWARD),
        violation,
        maxRows);
  }

  private static boolean isOfOtherGroup(Span span, String group) {
    List<String> own =
        span.attributes().stream()
            .filter(it -> GROUP.matcher(it.key()).matches())
            .map(it -> it.value().text())
            .toList();
    return !own.isEmpty() && !own.contains(group);
  }

  private List<Invariant> invariantsOf(Finding finding) {
    return reports.describer().kindOf(finding).invariants();
  }

  /** The evidence begins with the missed call. It lacks a stale one of the same trace and node. */
  private Optional<Violation> staleCall(Invariant invariant, List<SpanRef> evidence) {
    List<Span> cited =
        evidence.stream()
            .limit(2)
            .flatMap(
                ref -> spans.stream().filter(it -> ref.spanId().equals(Optional.of(it.spanId()))))
            .toList();
    if (cited.isEmpty() || cited.size() < Math.min(2, evidence.size())) {
      return Optional.empty();
    }
    Span missed = cited.get(0);
    SpanFields own = SpanFields.of(missed);
    Predicate<SpanFields> isOlder =
        it ->
            it.decimal(invariant.attribute()) < own.decimal(invariant.attribute())
                && invariant.per().stream().allMatch(key -> it.text(key).equals(own.text(key)));
    return Stream.concat(
            spans.stream()
                .filter(it -> it.traceId().equals(missed.traceId()))
                .filter(it -> it.startEpochNanos() > missed.endEpochNanos())
                .filter(it -> isOlder.test(SpanFields.of(it))),
            cited.stream().skip(1))
        .findFirst()
        .map(stale -> Set.copyOf(List.of(DiagramSpans.idOf(missed), DiagramSpans.idOf(stale))))
        .map(calls -> new Violation(calls, invariant.attribute(), invariant.per(), List.of()));
  }

  /** The evidence of a lasting violation has several conflicts. This is the first. */
  private static Optional<Violation> violationOf(Invariant invariant, List<Span> cited) {
    Map<List<String>, Map<String, DiagramSpan.Id>> conflicts = new LinkedHashMap<>();
    for (Span span : cited) {
      SpanFields fields = SpanFields.of(span);
      conflicts
          .computeIfAbsent(
              invariant.per().stream().map(fields::text).toList(), any -> new LinkedHashMap<>())
          .putIfAbsent(fields.text(invariant.attribute()), DiagramSpans.idOf(span));
    }
    return conflicts.values().stream()
        .filter(it -> it.size() > 1)
        .findFirst()
        .map(
            it ->
                new Violation(
                    Set.copyOf(it.values()),
                    invariant.attribute(),
                    invariant.per(),
                    List.of(invariant.group())));
  }

  /** Adds whole traces, the newest first, and the nodes' starts and stops. */
  private void read(
      QueryService queries, TimeRange range, SpanPredicate wanted, Consumer<Trace> onTrace) {
    Deadline deadline = queries.deadline(1);
    long[] oldest = {range.endEpochNanos()};
    SpanPredicate all =
        new SpanPredicate.Any(List.of(wanted, new SpanPredicate.OnName(DiagramSpan::isLifecycle)));
    queries.scan(
        new TraceFilter(range.widenedBy(LEAD / 2).startingEarlier(LEAD / 2), all),
        TraceVisitor.asLongAs(
            () -> !deadline.isExpired(),
            trace -> {
              spans.addAll(trace.spans());
              onTrace.accept(trace);
              oldest[0] = trace.startEpochNanos();
              return spans.size() < MAX_SPANS && !deadline.isExpired()
                  ? TraceVisitor.Next.CONTINUE
                  : TraceVisitor.Next.STOP;
            }));
    if (spans.size() >= MAX_SPANS || deadline.isExpired()) {
      notes.add(
          "Cut: traces that began before %s were not read. Narrow the range."
              .formatted(Instant.EPOCH.plusNanos(oldest[0]).truncatedTo(ChronoUnit.SECONDS)));
    }
  }

  private Diagram diagram(
      QueryService queries,
      String title,
      TimeRange range,
      Predicate<DiagramSpan> isWanted,
      Optional<Violation> violation,
      int maxRows) {
    queries.warnings().list().forEach(it -> notes.add(it.message()));
    return Diagram.of(
        DiagramSpans.of(queries, spans),
        new Diagram.Request(
            title,
            range.startEpochNanos(),
            range.endEpochNanos(),
            isWanted,
            violation,
            maxRows,
            false,
            notes));
  }
}
