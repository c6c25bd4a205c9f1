package io.meshspan.diagnosis.incident;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.support.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The findings that one fault has caused.
 *
 * @param findings oldest first, and never empty
 */
public record Incident(long id, List<Finding> findings) {
  /** More is not read at night. */
  private static final int MAX_EVIDENCE = 3;

  /** Whether an incident is over. */
  public enum State {
    OPEN,
    RESOLVED,
    /** An operator has accepted its fault as the new normal. */
    ACCEPTED,
    /** Late spans have disproved it, or more urgent findings have displaced it. */
    WITHDRAWN,
    /** Nothing shows whether it is over. It may be open and unverified, or closed. */
    NO_DATA;

    /** For example {@code no data}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public Incident {
    findings = List.copyOf(findings);
  }

  /** Groups findings by their incident, oldest first. */
  public static List<Incident> of(List<Finding> findings) {
    return findings.stream()
        .collect(Collectors.groupingBy(Finding::incident, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(each -> new Incident(each.getKey(), each.getValue()))
        .toList();
  }

  /**
   * The finding that explains the others. If the fault has recurred, that is its latest alert, or
   * without alerts its latest hint.
   */
  public Finding root() {
    return Collections.max(
        findings,
        Comparator.comparing((Finding each) -> each.cause().isEmpty())
            .thenComparing(each -> !each.report().isHint())
            .thenComparingLong(Finding::id));
  }

  /** The sentence that names the culprit, or else the symptom. */
  public String rootCause() {
    Finding root = root();
    String cause =
        root.notes(Note.Type.CAUSE)
            .map(Note::sentence)
            .findFirst()
            .orElse(root.report().sentence());
    FindingKey key = root.report().findingKey().stable();
    List<String> stopped =
        current(findings)
            .filter(each -> key.isAboutSilence() && (each.isOpen() || !root.isOpen()))
            .filter(each -> each.report().findingKey().stable().kind().equals(key.kind()))
            .map(each -> each.report().subjectTexts().get(0))
            .distinct()
            .toList();
    return stopped.size() < 2 ? cause : Texts.listed(stopped) + " stopped together: " + cause;
  }

  /** What supports the root cause: the notes of the root, and then those of its consequences. */
  public List<Note> evidence() {
    Set<String> gists = new HashSet<>();
    return Stream.concat(Stream.of(root()), current(findings))
        .flatMap(each -> each.notes(Note.Type.EVIDENCE))
        .filter(each -> gists.add(each.gist())) // the same may have older figures
        .limit(MAX_EVIDENCE)
        .toList();
  }

  /**
   * Leaves out what has ended with an earlier occurrence, which may have had another reason. The
   * crashes of a crash loop are one fault.
   */
  Stream<Finding> current(List<Finding> some) {
    if (root().report().findingKey().isAbsence()) {
      return some.stream().filter(each -> each.cause().isPresent() || each.equals(root()));
    }
    Set<Long> ofRoot = new HashSet<>(Set.of(root().id()));
    for (int known = 0; known < ofRoot.size(); ) {
      known = ofRoot.size();
      findings.stream()
          .filter(each -> ofRoot.contains(each.cause().orElse(0)))
          .forEach(each -> ofRoot.add(each.id()));
    }
    return some.stream().filter(each -> each.isOpen() || ofRoot.contains(each.id()));
  }

  /** The findings that decide its state: its alerts, or without any its hints. */
  List<Finding> decisive() {
    List<Finding> alerts = findings.stream().filter(each -> !each.report().isHint()).toList();
    return alerts.isEmpty() ? findings : alerts;
  }

  /** Its findings that are open and no hints. */
  public Stream<FindingReport> openAlerts() {
    return findings.stream()
        .filter(Finding::isOpen)
        .map(Finding::report)
        .filter(it -> !it.isHint());
  }

  /** When its first finding began. */
  public long since() {
    return decisive().stream().mapToLong(each -> each.report().since()).min().orElseThrow();
  }

  /** Empty while it lasts. An open hint does not prolong an incident whose alerts have ended. */
  public OptionalLong until() {
    return last().until();
  }

  public State state() {
    if (findings.get(0).isWithdrawn()) {
      return State.WITHDRAWN;
    }
    List<Finding> open = decisive().stream().filter(Finding::isOpen).toList();
    if (open.isEmpty()) {
      if (acceptedBy().isPresent()) {
        return State.ACCEPTED;
      }
      Stream<Finding> faults =
          current(decisive()).filter(it -> !it.report().findingKey().isOnlyAffected());
      boolean isUnproven =
          Stream.concat(Stream.of(root(), last()), faults)
              .anyMatch(each -> each.noDataSince().isPresent());
      return isUnproven ? State.NO_DATA : State.RESOLVED;
    }
    return open.stream().anyMatch(each -> each.noDataSince().isEmpty())
        ? State.OPEN
        : State.NO_DATA;
  }

  /** Since when none of its open findings is verified. Empty unless that is so. */
  public OptionalLong unverifiedSince() {
    return state() != State.NO_DATA
        ? OptionalLong.empty()
        : decisive().stream()
            .filter(Finding::isOpen)
            .flatMapToLong(it -> it.noDataSince().stream())
            .max();
  }

  /** The findings that an operator may accept. */
  public List<Finding> acceptable() {
    return findings.stream().filter(Finding::isAcceptable).toList();
  }

  /** Who has accepted one of its faults as the new normal. */
  public Optional<String> acceptedBy() {
    return Stream.concat(Stream.of(root()), current(findings))
        .map(each -> each.state().acceptedBy())
        .filter(each -> !each.isEmpty())
        .findFirst();
  }

  /** Returns the incident without its silenced findings, and with the lead as its root. */
  public Incident ledBy(Finding lead, Set<Long> silenced) {
    List<Finding> kept = new ArrayList<>();
    for (Finding each : findings) {
      if (each.id() == lead.id()) {
        kept.add(each.inIncident(id, OptionalLong.empty()));
      } else if (!silenced.contains(each.id()) && (each.isOpen() || each.cause().isPresent())) {
        kept.add(each.inIncident(id, OptionalLong.of(each.cause().orElse(lead.id()))));
      }
    }
    return new Incident(id, kept);
  }

  private Finding last() {
    return Collections.max(
        decisive(), Comparator.comparingLong(each -> each.until().orElse(Long.MAX_VALUE)));
  }
}
