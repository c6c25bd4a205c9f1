package io.meshspan.diagnosis.score;

import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.score.Scorecard.Notice;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A fault of a recording, and what the diagnosis knew at a moment of it.
 *
 * @param start in epoch nanoseconds, like {@code now}
 * @param incident empty if the fault got neither an alert nor the hint that its label asks for
 */
public record FaultMoment(
    String name, long start, long now, Optional<Long> incident, List<Finding> findings) {
  /** Seconds into a fault without an incident, at which somebody looks at it. */
  private static final double WITHOUT_INCIDENT = 90;

  /**
   * Returns the faults whose cause is in the spans, each this many seconds after its first alert.
   */
  public static List<FaultMoment> of(Path recording, List<Span> spans, double delay)
      throws IOException {
    TreeMap<Double, List<Finding>> states = new TreeMap<>();
    IncidentHistory.Recorder recorder = new IncidentHistory.Recorder();
    Playback.run(
        spans,
        (findings, second) -> {
          recorder.accept(findings, second);
          states.put(second, findings.stream().filter(it -> !it.isWithdrawn()).toList());
        });
    List<FaultMoment> moments = new ArrayList<>();
    for (Verdict each : new Scorecard(Labels.of(recording), recorder.histories()).verdicts()) {
      Fault fault = each.fault();
      Optional<Notice> first =
          Stream.concat(each.own().stream(), each.shared().stream()).findFirst();
      Map.Entry<Double, List<Finding>> state =
          states.floorEntry(
              first
                  .map(it -> it.second() + delay)
                  .orElse(Math.min(fault.deadline(), fault.start() + WITHOUT_INCIDENT)));
      Optional<Long> incident =
          first
              .map(it -> it.incident().id)
              .filter(id -> state.getValue().stream().anyMatch(it -> it.id() == id));
      if (fault.isVisible()) {
        moments.add(
            new FaultMoment(
                fault.name(),
                nanos(fault.start()),
                nanos(state.getKey()),
                incident,
                state.getValue()));
      }
    }
    return moments;
  }

  private static long nanos(double second) {
    return Playback.START + (long) (second * 1e9);
  }
}
