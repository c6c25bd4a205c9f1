package io.meshspan.diagnosis.explain;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.requests.activity.HotSpot;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.ShortageReport;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Offers CPU starvation as the root cause of findings that rest on timeouts or durations. The lost
 * CPU time must account for a finding's onset, size and length, so a real fault of a busy node
 * keeps its name.
 */
public final class CpuStarvation implements Rule {
  /** How far a loss may be from a finding. Peers take this long to time out, or to recover. */
  private static final long MARGIN = 12 * SECOND;

  /** A longer wait for a CPU is always recorded as a pause. */
  private static final long SHORT_WAIT = 300 * MILLI;

  private static final long MIN_LOST = 2 * SECOND;
  private static final int MAX_LOSSES = 128;

  private final Nodes nodes;
  private final FindingLog log;
  private final RootCauses causes;
  private final Supplier<FindingKinds> kinds;
  private final Map<Node, Deque<Loss>> losses = new HashMap<>();

  /** CPU time that a node has lost, and the longest delay that this explains. */
  private record Loss(long since, long at, long lost, long delay, String words) {}

  public CpuStarvation(
      Nodes nodes, FindingLog log, RootCauses causes, Supplier<FindingKinds> kinds) {
    this.kinds = kinds;
    this.nodes = nodes;
    this.log = log;
    this.causes = causes;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.MESH_NODE_PAUSE, this::onPause);
    spans.add(SpanNames.RUNTIME_SHORTAGE, this::onShortage);
  }

  private void onPause(Span span, Node node, long now) {
    SpanFields fields = SpanFields.of(span);
    long waited = fields.nanos(AttributeNames.MESH_PAUSE_CPU_WAIT_TIME);
    long lost = Math.max(waited, fields.nanos(AttributeNames.MESH_PAUSE_THROTTLED_TIME));
    if (lost > Math.max(0, fields.nanos(AttributeNames.MESH_PAUSE_GC_TIME))) {
      String words = Sentence.CPU_LOST.with(Duration.ofNanos(lost)).text();
      add(node, new Loss(span.startEpochNanos(), span.endEpochNanos(), lost, lost, words));
    }
  }

  /** A report covers 10 s. It counts if the process lacked a CPU for at least half of them. */
  private void onShortage(Span span, Node node, long now) {
    ShortageReport it = ShortageReport.read(span.endEpochNanos(), SpanFields.of(span));
    if (it.id().matches("container waiting quota|process waiting processors")
        && it.value() >= 0.5) {
      add(node, new Loss(it.since(), it.lastAt(), 5 * SECOND, SHORT_WAIT, it.words()));
    }
  }

  private void add(Node node, Loss loss) {
    Deque<Loss> own = losses.computeIfAbsent(node, any -> new ArrayDeque<>());
    if (!own.contains(loss) && own.add(loss) && own.size() > MAX_LOSSES) {
      own.removeFirst();
    }
  }

  @Override
  public void evaluate(long now) {
    losses.keySet().removeIf(Node::isRetired);
    for (Finding each : log.open().filter(this::mayBeStarvation).toList()) {
      causeOf(each)
          .ifPresentOrElse(
              cause -> causes.offer(each.report().findingKey(), cause, Basis.STARVATION),
              () -> causes.retract(each.report().findingKey(), Basis.STARVATION));
    }
  }

  /** The kernel acknowledges TCP data even if its process gets no CPU. */
  private boolean mayBeStarvation(Finding finding) {
    FindingReport report = finding.report();
    return finding.cause().isEmpty()
        && !restsOn(report).isEmpty()
        && report.evidence().stream()
            .map(SpanRef::name)
            .noneMatch(SpanNames.RUNTIME_TCP_STALL::equals);
  }

  private String restsOn(FindingReport report) {
    return kinds.get().get(report.kind()).causality().restsOn();
  }

  private Optional<Note> causeOf(Finding finding) {
    FindingReport report = finding.report();
    List<String> named = report.findingKey().nodes().toList();
    List<Note> starved =
        (named.isEmpty() ? report.evidence().stream().map(SpanRef::node) : named.stream())
            .flatMap(name -> nodes.named(report.mesh(), name).stream())
            .flatMap(node -> causeOf(node, finding).stream())
            .toList();
    // One starved node explains its link, but does not cut off the others on its side.
    boolean isEnough = report.findingKey().subjects().size() < 2 || starved.size() == named.size();
    return starved.stream().filter(any -> isEnough).findFirst();
  }

  private Optional<Note> causeOf(Node node, Finding finding) {
    FindingReport report = finding.report();
    long since = report.since();
    long end = log.endOf(finding);
    long from = Math.max(since - MARGIN, end - MINUTE);
    boolean isDuration = restsOn(report).equals("durations");
    boolean isPause = restsOn(report).equals("pauses");
    var spans = report.evidence().stream().mapToLong(SpanRef::durationNanos).summaryStatistics();
    long delay = isDuration ? spans.getMin() : isPause ? 0 : SHORT_WAIT + 1;
    List<Loss> all =
        losses.getOrDefault(node, new ArrayDeque<>()).stream()
            .filter(it -> it.delay >= delay && it.since >= since - MINUTE)
            .toList();
    List<Loss> fitting = all.stream().filter(it -> it.at >= from && it.at <= end + MARGIN).toList();
    long atOnset =
        fitting.stream().filter(it -> it.since <= since + MARGIN).mapToLong(Loss::lost).sum();
    long lost = fitting.stream().mapToLong(Loss::lost).sum();
    boolean isNamed = causes.isBasedOn(finding, Basis.STARVATION);
    boolean isLarge = lost >= Math.max(MIN_LOST, (end - from - 2 * MARGIN) / 3);
    // Only the longest waits are recorded. Those that begin with a slowdown stand for many more.
    boolean isFrequent =
        isDuration
            && fitting.size() >= Math.max(3, (end - from) / MARGIN)
            && all.get(0).since >= since - MARGIN;
    if (!(isLarge && (isNamed || atOnset >= MIN_LOST))
        && !(isFrequent && (isNamed || atOnset > 0))) {
      return Optional.empty();
    }
    Loss longest = Collections.max(fitting, Comparator.comparingLong(Loss::lost));
    String sentence = Sentence.STARVED.with(node, longest.words).text();
    Optional<Note.Source> source = Optional.of(new Note.Source(node.name(), since));
    Optional<Note.Advice> advice = Optional.of(HotSpot.adviceOnStarvation(node.name()));
    return Optional.of(new Note(Note.Type.CAUSE, sentence, source, false, advice))
        .filter(any -> !isPause || 2 * longest.delay >= spans.getMax());
  }
}
