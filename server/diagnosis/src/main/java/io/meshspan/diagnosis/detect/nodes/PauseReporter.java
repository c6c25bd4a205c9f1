package io.meshspan.diagnosis.detect.nodes;

import static io.meshspan.diagnosis.detect.nodes.Absence.PAUSE;
import static io.meshspan.diagnosis.finding.FindingLog.HOLD;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the pauses that nodes measure themselves. A long pause, or many in a row, is a finding
 * with its cause. A shorter one is shown as a change with the findings that follow it.
 */
public final class PauseReporter {
  public static final String SPAN = SpanNames.MESH_NODE_PAUSE;

  private static final String LENGTH = AttributeNames.MESH_PAUSE_TIME;

  /** Pauses count together if they fill a third of this time. */
  private static final long WINDOW = 20 * SECOND;

  private static final long NOTEWORTHY = SECOND;
  private static final int MAX_RECENT = 128;

  private final Reporter reporter;
  private final Recurrences recurrences;
  private final Map<Node, Deque<Span>> recent = new HashMap<>();
  private final Map<Node, Span> pending = new LinkedHashMap<>();

  PauseReporter(Reporter reporter, Recurrences recurrences) {
    this.recurrences = recurrences;
    this.reporter = reporter;
  }

  public void add(Span span, Node node, long now) {
    Deque<Span> own = recent.computeIfAbsent(node, any -> new ArrayDeque<>());
    own.removeIf(
        each ->
            span.startEpochNanos() - each.startEpochNanos() > WINDOW
                || lengthOf(each) >= minPause());
    own.addLast(span);
    if (own.size() > MAX_RECENT) {
      own.removeFirst();
    }
    pending.merge(node, span, (old, next) -> lengthOf(old) > lengthOf(next) ? old : next);
  }

  /** Called after the absences of this evaluation are known. */
  public void evaluate(Map<Node, Absence> absences, long now) {
    pending.forEach((node, span) -> evaluate(node, span, absences.get(node), now));
    pending.clear();
    recent
        .entrySet()
        .removeIf(
            each ->
                each.getKey().isRetired()
                    || each.getKey().activity().spanTime(now)
                            - each.getValue().peekLast().endEpochNanos()
                        > MINUTE);
  }

  private void evaluate(Node node, Span pause, Absence absence, long now) {
    boolean explainsAbsence =
        absence != null
            && absence.gap != null
            && Math.abs(absence.gap.until() - pause.endEpochNanos()) < minPause()
            && 2 * lengthOf(pause) > absence.gap.until() - absence.gap.from();
    boolean wasMissed = explainsAbsence && absence.isReported;
    if (explainsAbsence) {
      absence.isConcluded = true;
      absence.isFinal = true;
    }
    Statement paused =
        Sentence.STOOD_STILL.with(node, Duration.ofNanos(lengthOf(pause)), causeOf(List.of(pause)));
    List<Span> series = List.copyOf(recent.get(node));
    long total = series.stream().mapToLong(PauseReporter::lengthOf).sum();
    if (wasMissed || lengthOf(pause) >= minPause()) {
      long since = wasMissed ? absence.since : pause.startEpochNanos();
      recurrences.report(detection(node, since, paused, List.of(pause)), HOLD, now);
    } else if (series.size() > 1 && total >= Math.max(minPause(), WINDOW / 3)) {
      long since = series.get(0).startEpochNanos();
      Duration within = Duration.ofNanos(series.get(series.size() - 1).endEpochNanos() - since);
      Statement statement =
          Sentence.KEEPS_PAUSING.with(node, Duration.ofNanos(total), within, causeOf(series));
      reporter.report(detection(node, since, statement, series), now);
    } else if (lengthOf(pause) >= NOTEWORTHY) {
      Change change =
          new Change(pause.startEpochNanos(), node.name(), paused.text(), pause.traceId());
      Set<Subject> affected =
          Set.of(node.subject(), new Subject.OfService(node.service().name()), Subject.Whole.MESH);
      reporter.changed(
          change,
          WINDOW,
          findingKey ->
              findingKey.mesh().equals(node.mesh())
                  && !Collections.disjoint(findingKey.subjects(), affected));
    }
  }

  private static Detection detection(
      Node node, long since, Statement statement, List<Span> pauses) {
    List<SpanRef> evidence =
        pauses.stream().limit(3).map(each -> SpanRef.of(each, node.name())).toList();
    long until = Math.max(since, pauses.get(pauses.size() - 1).endEpochNanos());
    return new Detection(
        node.findingKey(PAUSE), Confidence.CERTAIN, since, until, statement, evidence);
  }

  /** Describes the causes that account for at least a tenth of the time. */
  private static Statement causeOf(List<Span> pauses) {
    long total = pauses.stream().mapToLong(PauseReporter::lengthOf).sum();
    long collecting = sum(pauses, AttributeNames.MESH_PAUSE_GC_TIME);
    long throttled = sum(pauses, AttributeNames.MESH_PAUSE_THROTTLED_TIME);
    Span last = pauses.get(pauses.size() - 1);
    String collector =
        Stream.of(AttributeNames.JVM_GC_NAME, AttributeNames.JVM_GC_CAUSE)
            .map(key -> Texts.shortened(Attributes.text(last, key), 60))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
    List<Statement> causes = new ArrayList<>();
    if (10 * collecting >= total) {
      causes.add(
          Sentence.OF_COLLECTION.with(
              Duration.ofNanos(collecting), collector.isEmpty() ? "" : " (" + collector + ")"));
    }
    if (10 * throttled >= total) {
      causes.add(Sentence.OF_THROTTLING.with(Duration.ofNanos(throttled)));
    }
    // A throttled thread waits in the run queue too.
    long waiting = sum(pauses, AttributeNames.MESH_PAUSE_CPU_WAIT_TIME) - throttled;
    if (10 * waiting >= total) {
      causes.add(Sentence.OF_CPU_WAIT.with(Duration.ofNanos(waiting)));
    }
    if (!causes.isEmpty()) {
      return Sentence.PAUSE_CAUSES.with(causes);
    }
    boolean isKnown = !Double.isNaN(Attributes.number(last, AttributeNames.MESH_PAUSE_GC_TIME));
    return (isKnown ? Sentence.NOT_COLLECTION : Sentence.NO_CAUSE).with();
  }

  /** Returns the time paused. One span may cover a burst of pauses and the time between them. */
  private static long lengthOf(Span pause) {
    return Double.isNaN(Attributes.number(pause, LENGTH))
        ? pause.durationNanos()
        : part(pause, LENGTH);
  }

  private static long sum(List<Span> pauses, String key) {
    return pauses.stream().mapToLong(each -> part(each, key)).sum();
  }

  private static long part(Span pause, String key) {
    return Math.max(
        0, Math.min(pause.durationNanos(), (long) (Attributes.number(pause, key) * SECOND)));
  }

  private long minPause() {
    return reporter.settings().minSilence().toNanos();
  }
}
