package io.meshspan.diagnosis.score;

import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one incident said over time, and when it fired. Times are seconds of the recording.
 *
 * <p>As in the backend's alerting, an incident fires while it has an open finding that is no hint,
 * and once for a root that has already ended when it is found.
 */
final class IncidentHistory {
  /**
   * The incident after one evaluation.
   *
   * @param root the kind and the subject of its root
   * @param rootText the subjects and the sentences of its root
   * @param text the same of all its findings
   */
  record State(
      String root,
      double since,
      String rootCause,
      List<String> evidence,
      String rootText,
      String text) {}

  /** A finding, when it was first confident enough for an alert. */
  record Symptom(double second, String text) {}

  private final TreeMap<Double, State> states = new TreeMap<>();
  private final List<Double> alerts = new ArrayList<>();
  private final Map<Long, Symptom> symptoms = new LinkedHashMap<>();
  private boolean isFiring;
  private double lastSeen;
  private boolean isDropped;

  final long id;

  private IncidentHistory(long id) {
    this.id = id;
  }

  /** Plays spans, and returns every incident that existed after any evaluation. */
  static List<IncidentHistory> of(List<Span> spans) {
    Recorder recorder = new Recorder();
    Playback.run(spans, recorder::accept);
    return recorder.histories();
  }

  /** Follows the findings from one evaluation to the next. */
  static final class Recorder {
    private final Map<Long, IncidentHistory> byId = new LinkedHashMap<>();
    private final Set<Long> confident = new HashSet<>();
    private List<Finding> previous = List.of();

    void accept(List<Finding> findings, double second) {
      if (findings.equals(previous)) {
        return;
      }
      previous = findings;
      List<Finding> valid = findings.stream().filter(each -> !each.isWithdrawn()).toList();
      for (Incident each : Incident.of(valid)) {
        byId.computeIfAbsent(each.id(), IncidentHistory::new).add(each, second, confident);
      }
      for (IncidentHistory each : byId.values()) {
        each.isDropped = each.lastSeen < second;
        each.isFiring &= !each.isDropped;
      }
    }

    List<IncidentHistory> histories() {
      return List.copyOf(byId.values());
    }
  }

  private void add(Incident incident, double second, Set<Long> confident) {
    boolean wasFiring = isFiring;
    boolean hasNewRoot = false;
    isFiring = false;
    for (Finding each : incident.findings()) {
      if (!each.report().isHint()) {
        isFiring |= each.isOpen();
        hasNewRoot |= confident.add(each.id()) && each.cause().isEmpty();
        symptoms.computeIfAbsent(each.id(), id -> new Symptom(second, text(each)));
      }
    }
    if (!wasFiring && (isFiring || hasNewRoot)) {
      alerts.add(second);
    }
    lastSeen = second;
    Finding root = incident.root();
    states.put(
        second,
        new State(
            root.report().kind() + " " + root.report().subjects().get(0).text(),
            Playback.seconds(root.report().since()),
            incident.rootCause(),
            incident.evidence().stream().map(Note::sentence).toList(),
            text(root) + "\n" + incident.rootCause(),
            incident.findings().stream()
                .map(IncidentHistory::text)
                .collect(Collectors.joining("\n"))));
  }

  private static String text(Finding finding) {
    return finding.report().subjects().stream()
        .map(each -> each.text() + "\n")
        .collect(Collectors.joining("", "", finding.report().sentence()));
  }

  /** All that it has ever said. */
  Stream<String> texts() {
    return states.values().stream()
        .flatMap(it -> Stream.concat(Stream.of(it.rootCause(), it.text()), it.evidence().stream()))
        .distinct();
  }

  double firstSeen() {
    return states.firstKey();
  }

  /** The seconds in which it began to fire. Empty for a hint. */
  List<Double> alerts() {
    return alerts;
  }

  List<Symptom> symptoms() {
    return List.copyOf(symptoms.values());
  }

  /** Whether it was merged into another incident, or withdrawn. */
  boolean isDropped() {
    return isDropped;
  }

  /** Its latest state up to a second, or else its first. */
  State at(double second) {
    return states.floorEntry(Math.max(second, firstSeen())).getValue();
  }
}
