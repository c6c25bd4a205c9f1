package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.detect.jvm.Clue.Severity;
import io.meshspan.diagnosis.detect.jvm.Weight.Novelty;
import io.meshspan.diagnosis.detect.jvm.Weight.Strength;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.ShortageReport;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.stream.Stream;

/** The resources that a node lacks, and what each shortage amounts to. */
final class Shortages implements ClueSource {
  /** One thread uses at most one CPU. In thousandths, with a margin for its garbage. */
  private static final double ONE_THREAD = 1_200;

  /** The busiest thread of a pool is rarely the same in so many reports. */
  private static final int SPINNING_REPORTS = 4;

  /** Class loading and the JIT compiler keep the CPUs busy for this long after a start. */
  private static final long WARM_UP = MINUTE / 2;

  /** A shortage is new at these multiples of its baseline: of a level, a wait and errors. */
  private static final double NEW_LEVEL = 1.2;

  private static final double NEW_RATE = 3;
  private static final double NEW_ERRORS = 10;

  /** Threads that wait for a CPU for this share of the time can cause a pause. */
  private static final double STARVED = 0.3;

  /** A resource is nearly used up at this share of its limit, or at less if its use grows. */
  private static final double NEARLY_ALL = 0.9;

  private static final double NEARLY_ALL_GROWING = 0.7;
  private static final double VOLUME_GROWING = 0.8;
  private static final double VOLUME_FULL = 0.999;

  /** G1 may let garbage grow to 85 % of the heap. */
  private static final double LIVE_HEAP = 0.88;

  /** A process that waits for this share of the time has lost half of its capacity. */
  private static final double HEAVY_WAIT = 0.5;

  /** Common pools have up to 200 threads. */
  private static final int MANY_THREADS = 500;

  /** At 10 ms each, so many page faults a second keep a thread waiting all the time. */
  private static final int MANY_PAGE_FAULTS = 100;

  private static final int MAX_SHORTAGES = 40;

  private final NodeEvidence node;
  private final BoundedMap<String, Entry> entries;
  boolean hasUnwatched;
  long tcpUnwatchedAt = NEVER;

  /**
   * The latest report of a shortage.
   *
   * @param mildAt the last time when it was mild or absent
   * @param sameThread how many reports have named its busiest thread; -1 once that has changed
   */
  private record Entry(ShortageReport report, long mildAt, int sameThread, SpanRef span) {
    boolean isSpinning() {
      return report.isOfUse()
          && report.resource().equals("processors")
          && sameThread >= SPINNING_REPORTS
          && report.value() > NEW_RATE * report.usual()
          && report.value() - report.usual() <= ONE_THREAD;
    }
  }

  Shortages(NodeEvidence node) {
    this.node = node;
    entries =
        node.newMap(
            MAX_SHORTAGES,
            it -> it.report().lastAt(),
            it -> severityOf(it.report()) == Severity.ALERT ? 1 : 0);
  }

  @Override
  public void add(Span span, SpanRef ref, long at, Reporter reporter) {
    SpanFields fields = SpanFields.of(span);
    if (span.name().equals(SpanNames.RUNTIME_RESOURCES)) {
      List<String> unwatched = fields.texts(AttributeNames.RUNTIME_RESOURCES_UNWATCHED);
      hasUnwatched = !unwatched.isEmpty();
      tcpUnwatchedAt = unwatched.contains("network") ? at : tcpUnwatchedAt;
    } else if (span.name().equals(SpanNames.RUNTIME_SHORTAGE)) {
      ShortageReport report = ShortageReport.read(at, fields);
      Entry last = entries.get(report.id());
      boolean isMild = !report.isOfUse() && severityOf(report) == Severity.NOTE;
      long mildAt = Math.max(report.since(), isMild ? at : last == null ? 0 : last.mildAt());
      entries.put(report.id(), new Entry(report, mildAt, sameThread(last, report), ref), at);
    }
  }

  private static int sameThread(Entry last, ShortageReport report) {
    if (last == null || report.since() >= last.report().lastAt() || last.sameThread() == 0) {
      return report.thread().isEmpty() ? 0 : 1;
    }
    boolean isSame = last.sameThread() > 0 && threadOf(report).equals(threadOf(last.report()));
    return isSame ? last.sameThread() + 1 : -1;
  }

  /** A name that is masked entirely tells no threads apart. */
  private static String threadOf(ShortageReport report) {
    return report.thread().chars().anyMatch(Character::isLetter)
        ? report.thread()
        : report.function();
  }

  /** What a shortage is if it lasts. */
  private static Severity severityOf(ShortageReport report) {
    double share = report.limit() > 0 ? report.value() / report.limit() : 0;
    boolean grows = report.secondsLeft() >= 0;
    boolean isEndNear = share >= (grows ? NEARLY_ALL_GROWING : NEARLY_ALL);
    return switch (report.use().type()) {
      case "heap" ->
          when(
              report.isOfUse() ? isEndNear : report.value() >= HEAVY_WAIT,
              report.isOfUse() && share < LIVE_HEAP ? Severity.HINT : Severity.ALERT);
      case "descriptors", "container_threads", "memory_maps" -> when(isEndNear, Severity.ALERT);
      case "threads" -> when(report.value() >= MANY_THREADS, Severity.HINT);
      case "metaspace", "direct_memory", "container_memory" ->
          when(grows && share >= NEARLY_ALL, Severity.HINT);
      case "volume" ->
          when(
              share
                  >= (grows || report.value() > NEW_LEVEL * report.usual()
                      ? VOLUME_GROWING
                      : VOLUME_FULL),
              Severity.HINT);
      case "quota" -> when(report.value() >= HEAVY_WAIT, Severity.HINT);
      case "swap" -> when(report.value() >= MANY_PAGE_FAULTS, Severity.HINT);
      default -> Severity.NOTE;
    };
  }

  private static Severity when(boolean isHeavy, Severity severity) {
    return isHeavy ? severity : Severity.NOTE;
  }

  @Override
  public List<Clue> clues(Reporter reporter, long time) {
    entries.values().removeIf(each -> time - each.report().lastAt() > NodeEvidence.RETENTION);
    return entries.values().stream().map(each -> clue(each, reporter, time)).toList();
  }

  private Clue clue(Entry entry, Reporter reporter, long time) {
    ShortageReport report = entry.report();
    boolean isSpinning = entry.isSpinning() && report.since() > node.startedAt() + WARM_UP;
    Severity severity = isSpinning ? Severity.HINT : severityOf(report);
    long settledAt = node.startedAt() + (severity == Severity.ALERT ? Launch.STARTING : MINUTE);
    long needed = reporter.limits(node.findingKey(KindNames.SCARCE_RESOURCE)).nanos(Limit.FOR);
    boolean lasts =
        node.alerts.contains(KindNames.SCARCE_RESOURCE, report.id())
            || report.lastAt() - Math.max(entry.mildAt(), settledAt) >= needed;
    boolean isKnown =
        report.use().type().equals("volume")
            && had(reporter, report, KindNames.FILLING_DISK, KindNames.FAILED_DISK);
    boolean isOwn =
        !isKnown
            && (severity == Severity.ALERT
                || !reporter.isOpen(node.findingKey(KindNames.EXHAUSTED_RESOURCE)));
    Severity reported = when(lasts && isOwn && report.goesOnAt(time), severity);
    Weight weight =
        isSpinning
            ? new Weight(Role.LOAD, Strength.CULPRIT, Novelty.NEW, 0)
            : severity == Severity.NOTE
                ? weightOfNote(report, reporter)
                : Weight.ofFault(isKnown ? Strength.NONE : Strength.BLOCKING);
    return new Clue(
        node,
        report.id(),
        report.id(),
        KindNames.SCARCE_RESOURCE,
        report.since(),
        report.lastAt(),
        weight,
        reported,
        // A resource that is nearly used up does no harm yet. Waiting for one does.
        reported == Severity.HINT && !report.isOfUse(),
        names -> describe(report, isSpinning, names),
        report,
        entry.span());
  }

  /** The figures are those of this node. */
  private Statement describe(ShortageReport report, boolean isSpinning, List<String> names) {
    Statement own =
        isSpinning
            ? Sentence.SPINNING.with(
                node.name(),
                report.thread(),
                report.function(),
                report.use().figures(),
                report.use().amount(report.usual()))
            : Sentence.SHORTAGE.with(node.name(), report.words());
    List<String> peers = names.stream().filter(each -> !each.equals(node.name())).toList();
    return peers.isEmpty() ? own : Sentence.SHORTAGE_OF_PEERS.with(own, peers);
  }

  private Weight weightOfNote(ShortageReport report, Reporter reporter) {
    boolean isOfCpu = report.resource().equals("processors");
    boolean isOfErrors = report.sign().equals(EnumValues.RUNTIME_SHORTAGE_SIGN_ERRORS);
    double rise = report.isOfUse() ? NEW_LEVEL : isOfErrors ? NEW_ERRORS : NEW_RATE;
    boolean isNew = report.value() > rise * report.usual();
    boolean isOfStart = isOfCpu && report.since() < node.startedAt() + WARM_UP;
    Novelty novelty = isNew && !isOfStart ? Novelty.NEW : Novelty.USUAL;
    if (report.resource().equals("quota") && isNew && !usesMoreCpu(report)) {
      return Weight.ofFault(Strength.CULPRIT); // the same work gets less CPU time
    } else if (report.resource().matches("container_memory|swap|quota")) {
      return Weight.ofFault(Strength.HIGH);
    } else if (report.isOfHost()) {
      // A busy host slows a process. Only these can stop it.
      return report.resource().matches(".*memory|steal")
          ? new Weight(Role.FAULT, Strength.MEDIUM, novelty, 0)
          : new Weight(Role.LOAD, Strength.LOW, novelty, 0);
    } else if (isOfCpu && !report.isOfUse()) {
      return report.value() >= STARVED && had(reporter, report, KindNames.PAUSE)
          ? Weight.ofFault(Strength.HIGH)
          : new Weight(Role.LOAD, Strength.LOW, novelty, 0);
    }
    return isOfCpu || report.resource().equals("allocation")
        ? new Weight(Role.LOAD, Strength.MEDIUM, novelty, 0)
        : new Weight(Role.FAULT, Strength.HIGH, novelty, 0);
  }

  private boolean usesMoreCpu(ShortageReport throttling) {
    return entries.values().stream()
        .map(Entry::report)
        .anyMatch(
            each ->
                each.isOfUse()
                    && each.resource().equals("processors")
                    && each.lastAt() > throttling.since());
  }

  private boolean had(Reporter reporter, ShortageReport report, String... kinds) {
    return Stream.of(kinds).anyMatch(it -> node.hadSince(reporter, it, report.lastAt() - MINUTE));
  }

  /** Whether a resource that can run out is still used up, even if nothing has failed lately. */
  boolean hasFullResource(long time) {
    return entries.values().stream()
        .map(Entry::report)
        .filter(it -> it.isOfUse() && it.limit() > 0 && it.goesOnAt(time))
        .anyMatch(
            it ->
                switch (it.use().type()) {
                  case "volume" -> it.value() >= VOLUME_FULL * it.limit();
                  case "metaspace", "direct_memory", "descriptors", "memory_maps" ->
                      it.value() >= NEARLY_ALL * it.limit();
                  default -> false;
                });
  }

  @Override
  public boolean has(String id, long since) {
    return entries.get(id) != null && entries.get(id).report().lastAt() >= since;
  }
}
