package io.meshspan.diagnosis.requests.faults;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Report;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.requests.graph.BadRequest;
import io.meshspan.diagnosis.requests.graph.Component;
import io.meshspan.diagnosis.requests.graph.Measure;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.requests.graph.Signals;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the faults of services as findings, and links them into incidents. */
public final class FaultReporter {
  private static final String AFFECTED = "affected-service";

  private static final int MAX_FAULTS = 200;
  private static final int MAX_AFFECTED = 10;

  private final Signals signals;
  private final Reporter reporter;
  private final ReplicaFindings replicas;
  private final Runnable onDropped;

  /** The findings of this evaluation, and of the one before. */
  private Map<Topic, Reported> reported = Map.of();

  private Map<Topic, Reported> before = Map.of();

  private List<Fault> faults = List.of();

  /**
   * A reported finding, its signals, and the key of its fault. For an affected service, that is the
   * key of the cause.
   */
  private record Reported(Verdict verdict, List<Signal> signals, Topic fault) {}

  public FaultReporter(Signals signals, Reporter reporter, Runnable onDropped) {
    this.signals = signals;
    this.reporter = reporter;
    this.replicas = new ReplicaFindings(reporter);
    this.onDropped = onDropped;
  }

  public boolean hasFaults() {
    return !faults.isEmpty();
  }

  public void evaluate(long now) {
    Set<Signal> adopted = new HashSet<>();
    signals.evaluate(now, adopted::add);
    List<Signal> suspicious = signals.suspicious().toList();
    faults = FaultFinder.find(suspicious, faults);
    before = reported;
    reported = new LinkedHashMap<>();
    if (!faults.isEmpty()) {
      report(Harm.byCause(suspicious), now);
    }
    Set<Topic> disproved =
        before.values().stream()
            .filter(each -> !reported.containsKey(each.fault()) && isDisproved(each))
            .map(Reported::fault)
            .collect(Collectors.toSet());
    before.forEach(
        (topic, old) -> {
          if (reported.containsKey(topic)) {
            return;
          }
          if (disproved.contains(old.fault())) {
            reporter.find(topic).ifPresent(open -> reporter.withdraw(topic, open.since()));
          } else {
            end(topic, old.signals().stream().anyMatch(adopted::contains), now);
          }
        });
  }

  /**
   * Returns true if another component is now blamed, the operation is a long poll, or a more
   * specific fault explains a stall.
   */
  private boolean isDisproved(Reported old) {
    return faults.stream()
            .anyMatch(
                each ->
                    !each.topic().equals(old.fault())
                        && each.signals.contains(old.signals().get(0)))
        || old.signals().stream().allMatch(FaultFinder::waitsByDesign)
        || old.signals().stream()
            .allMatch(each -> each.measure == Measure.STALLS && each.test.isChanged());
  }

  private void end(Topic topic, boolean isAdopted, long now) {
    reporter
        .find(topic)
        .filter(open -> isAdopted)
        .ifPresent(
            open -> {
              String text = Sentence.NEW_NORMAL.with(Duration.ofNanos(now - open.since())).text();
              reporter.annotate(
                  topic,
                  Stream.concat(open.notes().stream(), Stream.of(new Note(Note.Type.ENDING, text)))
                      .toList());
            });
    reporter.expire(topic);
  }

  private void report(Map<Harm.Symptom, List<Harm>> harms, long now) {
    Map<Fault, Impact> impacts = new LinkedHashMap<>();
    for (Fault fault : faults) {
      if (impacts.size() >= MAX_FAULTS) {
        onDropped.run();
        continue;
      }
      reporter.find(fault.topic()).ifPresent(open -> fault.since = open.since());
      impacts.put(fault, new Impact(fault, harms));
    }
    Causes causes = new Causes(impacts);
    Map<Fault, Topic> topics = new LinkedHashMap<>();
    impacts.forEach(
        (fault, impact) -> {
          // Incomplete requests add nothing if their cause is known.
          boolean isNeedless =
              fault.kind == FaultKind.INCOMPLETE_REQUESTS
                  && causes.of(fault).isPresent()
                  && !reporter.isOpen(fault.topic());
          if (!isNeedless) {
            topics.put(
                fault, report(fault, impact, FaultConfidence.of(fault, impact, causes), now));
          }
        });
    topics.forEach(
        (fault, topic) -> {
          causes
              .of(fault)
              .map(topics::get)
              .or(() -> replicas.causeOf(fault))
              .ifPresent(cause -> reporter.explain(topic, cause));
          replicas.explainSlowOnes(fault, impacts.get(fault), topic);
        });
    Set<Component> culprits =
        topics.keySet().stream()
            .filter(each -> each.kind != FaultKind.INCOMPLETE_REQUESTS)
            .map(each -> each.culprit)
            .collect(Collectors.toSet());
    topics.forEach(
        (fault, topic) -> reportAffected(fault, topic, impacts.get(fault), culprits, now));
  }

  /** Reports a fault, and returns the key of its finding. */
  private Topic report(Fault fault, Impact impact, Confidence confidence, long now) {
    Optional<Topic> ofReplica = replicas.sameAs(fault);
    Topic topic = ofReplica.orElse(fault.topic());
    if (ofReplica.isEmpty()) {
      report(
          new Verdict(
              topic,
              confidence,
              fault.since,
              fault.lastSeen(),
              FaultText.of(fault),
              evidence(fault.main().examples())),
          fault.signals,
          topic,
          now);
    }
    if (fault.main().test.isOngoing() && hasNews(topic, fault.lastSeen())) {
      reporter.annotate(topic, Notes.of(fault, impact, now));
    }
    return topic;
  }

  /**
   * Without new bad requests, repeats the previous report. The last signals of a fading fault would
   * misrepresent it.
   */
  private void report(Verdict verdict, List<Signal> itsSignals, Topic fault, long now) {
    Topic topic = verdict.topic();
    Verdict latest = hasNews(topic, verdict.lastSeen()) ? verdict : before.get(topic).verdict();
    reporter.report(latest, now);
    reported.put(topic, new Reported(latest, itsSignals, fault));
  }

  private boolean hasNews(Topic topic, long lastSeen) {
    return !before.containsKey(topic) || lastSeen > before.get(topic).verdict().lastSeen();
  }

  /** Returns the most typical examples first, since the earliest may be bad by chance. */
  private static List<SpanRef> evidence(List<BadRequest> examples) {
    long typical = Examples.typical(examples).value();
    return examples.stream()
        .sorted(Comparator.comparingLong(each -> Math.abs(each.value() - typical)))
        .map(BadRequest::span)
        .toList();
  }

  private void reportAffected(
      Fault fault, Topic cause, Impact impact, Set<Component> culprits, long now) {
    Optional<Confidence> confidence = reporter.find(cause).map(Report::confidence);
    List<Harm> harms =
        impact.worstOfEachService().stream()
            .filter(each -> !culprits.contains(each.signal().service))
            .filter(each -> each.signal().service.mesh().equals(cause.mesh()))
            .filter(each -> !reported.containsKey(each.signal().service.topic(AFFECTED)))
            .limit(confidence.isPresent() ? MAX_AFFECTED : 0)
            .toList();
    for (Harm harm : harms) {
      Signal signal = harm.signal();
      Topic topic = signal.service.topic(AFFECTED);
      report(
          new Verdict(
              topic,
              confidence.get(),
              Math.max(fault.since, signal.shift().since()),
              signal.shift().lastBad(),
              Sentence.AFFECTED.with(
                  signal.service.name(), harm.cause().at().name(), FaultText.harm(harm)),
              evidence(harm.examples())),
          List.of(signal),
          cause,
          now);
      reporter.explain(topic, cause);
    }
  }
}
