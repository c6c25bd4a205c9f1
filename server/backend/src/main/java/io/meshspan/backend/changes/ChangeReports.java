package io.meshspan.backend.changes;

import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.model.names.KindNames;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.changes.ChangeReport;
import io.meshspan.query.changes.ChangeType;
import io.meshspan.query.changes.Focus;
import io.meshspan.query.protocols.Meshes;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds change reports for incidents and time ranges. The findings only choose the time and the
 * mesh, and keep earlier incidents out of the baseline.
 *
 * @param findings oldest first, and then withdrawn ones
 * @param now in epoch nanoseconds; for recorded spans, the time of the last one
 */
public record ChangeReports(
    QueryService queries, List<Finding> findings, IncidentDescriber describer, long now) {
  /** A cause often comes this long before the harm that the rules see. */
  private static final long LEAD = 45 * Times.SECOND;

  /** Effects and late reports follow an incident for this long. */
  private static final long TAIL = 10 * Times.SECOND;

  /** The cause of a long incident is at its beginning. */
  private static final long MAX_LENGTH = 10 * Times.MINUTE;

  /** Only the diagnosis derives the facts of these kinds, and those of invariants. */
  private static final Map<String, ChangeType> DERIVED =
      Map.of(
          KindNames.CLOCK_SKEW,
          ChangeType.DIFFERS,
          KindNames.LOST_RECORDS,
          ChangeType.DIFFERS,
          KindNames.LESS_WORK,
          ChangeType.FEWER);

  /** Takes the current findings and settings of a backend. */
  public static ChangeReports of(
      QueryService queries, FindingSource diagnosis, SettingsSource settings, long now) {
    IncidentDescriber describer =
        new IncidentDescriber(settings.kinds(), settings.current().rules(), Set.of());
    return new ChangeReports(queries, diagnosis.findingsAndWithdrawn(), describer, now);
  }

  /**
   * Reports on an incident, or on the incident that a finding has joined.
   *
   * @throws NotFoundException if neither has this id
   */
  public Changes ofIncident(long id, Optional<String> service) {
    Incident incident = find(id, findings);
    Set<MeshId> meshes =
        incident.findings().stream().map(it -> it.report().mesh()).collect(Collectors.toSet());
    Optional<MeshId> mesh = meshes.stream().findFirst().filter(any -> meshes.size() == 1);
    // If the fault has recurred much later, the root is its latest occurrence.
    long rootSince = incident.root().report().since();
    long since = rootSince - incident.since() > MAX_LENGTH ? rootSince : incident.since();
    List<TimeRange> earlier = incidentsBefore(since - TAIL, mesh, incident.id());
    // The lead leaves most of a young store to the baseline, and omits an incident that has ended.
    long lead = Math.min(LEAD, (since - queries.earliestStart().orElse(since)) / 4);
    long start =
        earlier.stream()
            .mapToLong(TimeRange::endEpochNanos)
            .filter(end -> end < since + 2 * TAIL)
            .map(end -> Math.min(end, since - TAIL / 2))
            .reduce(since - Math.max(0, lead), Math::max);
    long foundAt = Math.max(since, incident.root().foundAt());
    long end = Math.min(incident.until().orElse(now) + TAIL, foundAt + MAX_LENGTH);
    ChangeReport report = report(start, start, end, mesh, service, earlier, Stream.of(incident));
    return new Changes(report, Optional.of(describer.describe(incident)));
  }

  /**
   * Reports on a time range, up to now. If the store has nothing earlier, the first quarter of its
   * spans becomes the baseline.
   *
   * @throws NotFoundException if the mesh or the service has no spans at any time
   */
  public Changes ofRange(TimeRange range, Optional<MeshId> mesh, Optional<String> service) {
    long earliest = queries.earliestStart().orElse(0);
    long stored = Math.max(0, Math.min(now, range.endEpochNanos()) - earliest);
    long start =
        range.startEpochNanos() - earliest > TAIL
            ? range.startEpochNanos()
            : Math.max(range.startEpochNanos(), earliest + stored / 4);
    List<TimeRange> earlier = incidentsBefore(start, mesh, 0);
    ChangeReport report =
        report(
            range.startEpochNanos(),
            start,
            range.endEpochNanos(),
            mesh,
            service,
            earlier,
            alerts(mesh)
                .filter(it -> it.since() >= start - TAIL && it.since() <= range.endEpochNanos()));
    mesh.filter(any -> report.nodes().isEmpty()).ifPresent(this::requireStored);
    return new Changes(report, Optional.empty());
  }

  /**
   * Returns the incident with this id, or the one that the finding with this id has joined. A
   * withdrawn finding is an incident by itself.
   *
   * @throws NotFoundException if there is neither
   */
  public static Incident find(long id, List<Finding> all) {
    String missing = "There is no incident " + id + ". Take its number from the findings.";
    return lookUp(id, all).orElseThrow(() -> new NotFoundException(missing));
  }

  /** Like {@link #find}, but empty if there is none. */
  public static Optional<Incident> lookUp(long id, List<Finding> all) {
    List<Incident> listed = Incident.of(all.stream().filter(it -> !it.isWithdrawn()).toList());
    Stream<Incident> withdrawn =
        all.stream()
            .filter(Finding::isWithdrawn)
            .map(
                it -> new Incident(it.id(), List.of(it.inIncident(it.id(), OptionalLong.empty()))));
    return Stream.concat(listed.stream(), withdrawn)
        .filter(each -> each.id() == id || each.findings().stream().anyMatch(it -> it.id() == id))
        .min(Comparator.comparing(each -> each.id() != id));
  }

  /** A line that says what became of an incident that is no longer listed; else "". */
  public String noteOn(long id) {
    Incident found = find(id, findings);
    if (found.state() == Incident.State.WITHDRAWN) {
      return "Incident %d was withdrawn. It had said: %s\n".formatted(id, found.rootCause());
    }
    return found.id() == id
        ? ""
        : "Incident %d is part of incident %d.\n".formatted(id, found.id());
  }

  private ChangeReport report(
      long since,
      long start,
      long end,
      Optional<MeshId> mesh,
      Optional<String> service,
      List<TimeRange> earlier,
      Stream<Incident> incidents) {
    service.ifPresent(name -> require("service", name, queries.services()));
    long last = Math.max(0, Math.min(end, now));
    TimeRange range = new TimeRange(Math.max(0, Math.min(start, last)), last);
    return ChangeReport.of(
        mesh.map(queries::inMesh).orElse(queries),
        range,
        service,
        earlier,
        focusOf(incidents, range, since));
  }

  private Focus focusOf(Stream<Incident> incidents, TimeRange range, long since) {
    Set<String> words = new HashSet<>();
    for (FindingReport each : incidents.map(it -> it.root().report()).toList()) {
      words.addAll(each.subjectTexts());
      each.evidence().forEach(span -> words.add(span.name()));
    }
    List<Focus.Derived> facts = new ArrayList<>();
    for (Finding each : findings) {
      FindingReport it = each.report();
      ChangeType type =
          describer.kindOf(each).invariants().isEmpty()
              ? DERIVED.get(it.kind())
              : ChangeType.DIFFERS;
      if (type != null
          && !each.isWithdrawn()
          && it.since() <= range.endEpochNanos()
          && each.until().orElse(now) >= range.startEpochNanos()) {
        List<String> own = it.nodes().toList();
        List<String> nodes =
            own.isEmpty() ? it.evidence().stream().map(SpanRef::node).toList() : own;
        Optional<Long> until = each.until().stream().boxed().findFirst();
        String subject =
            own.isEmpty() && DERIVED.containsKey(it.kind()) ? it.subjectTexts().get(0) : "";
        facts.add(
            new Focus.Derived(type, it.mesh(), nodes, subject, it.since(), until, it.sentence()));
      }
    }
    return new Focus(words, facts, since);
  }

  /**
   * Rejects a misspelled name.
   *
   * @throws NotFoundException if the cluster has no spans at any time
   */
  public void requireStored(MeshId mesh) {
    Meshes stored = Meshes.of(queries, TimeRange.ALWAYS);
    if (!stored.isPartial()) {
      require("cluster", mesh.name(), stored.sorted().stream().map(MeshId::name).toList());
    }
  }

  /** An empty report about a misspelled name would look healthy. */
  private static void require(String what, String name, List<String> known) {
    if (!known.contains(name)) {
      throw new NotFoundException(
          "There is no %s \"%s\"%s"
              .formatted(
                  what,
                  name,
                  known.isEmpty()
                      ? ": no spans are stored."
                      : ". Choose from: " + Texts.shortened(String.join(", ", known), 500)));
    }
  }

  /** The times of the other incidents that have alerted, and began before a time. */
  private List<TimeRange> incidentsBefore(long time, Optional<MeshId> mesh, long except) {
    return alerts(mesh)
        .filter(each -> each.id() != except && each.since() < time)
        .map(it -> new TimeRange(it.since(), Math.max(it.since(), it.until().orElse(now)) + TAIL))
        .toList();
  }

  private Stream<Incident> alerts(Optional<MeshId> mesh) {
    return Incident.of(findings.stream().filter(it -> !it.isWithdrawn()).toList()).stream()
        .filter(each -> each.findings().stream().anyMatch(it -> isAlertIn(mesh, it)));
  }

  private static boolean isAlertIn(Optional<MeshId> mesh, Finding finding) {
    return !finding.report().isHint() && mesh.map(finding.report().mesh()::equals).orElse(true);
  }
}
