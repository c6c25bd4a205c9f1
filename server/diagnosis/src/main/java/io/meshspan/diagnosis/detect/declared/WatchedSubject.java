package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Episode;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.store.model.Span;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The episodes of one declared kind for one subject: one in all, or one for each node. */
final class WatchedSubject {
  private static final int MAX_NODES = 100;

  final FindingKey key;
  long updatedAt;

  private final FindingKind kind;
  private final Reporter reporter;
  private final Map<String, Episode<SpanReport>> episodes = new LinkedHashMap<>();
  private final Set<String> senders = new HashSet<>();

  private final Map<String, SustainedRate> rates = new HashMap<>();

  /** Whether it came while there was much room. */
  private final boolean isEarly;

  private long alertedAt = NEVER;

  /** The last report that was too rare for an alert. The next finding begins no earlier. */
  private long quietAt = NEVER;

  private boolean isUpdated;
  private boolean wasReported;

  /** Whether the latest episode began because a value has changed or fallen. */
  private boolean hasBroken;

  private long hold;

  WatchedSubject(FindingKind kind, FindingKey key, Reporter reporter, boolean isEarly) {
    this.isEarly = isEarly;
    this.kind = kind;
    this.key = key;

    this.reporter = reporter;
  }

  /** Returns false if the span shows that an episode does not go on. */
  boolean add(SpanReport report, Limits limits) {
    Span span = report.span();
    String node = episodeKey(report);
    Episode<SpanReport> episode = episodes.get(node);
    // Of a span's evidence the first counts. If one span is enough, so is one in each evaluation.
    boolean isOneEnough = limits.isImmediate() && !kind.isPerNode();
    if (isUpdated && episode != null && (isOneEnough || episode.latest().span().equals(span))) {
      addSender(report);
      return true;
    }
    boolean isNew = episode == null || !continues(episode, report, limits);
    if (isNew) {
      hasBroken =
          kind.isPerNode() && episode != null && !episode.isOver(span.startEpochNanos(), limits);
      episode = new Episode<>(span.endEpochNanos() - Math.min(span.durationNanos(), MINUTE));
      episodes.put(node, episode);
      rates.remove(node);
      senders.clear();
      wasReported = false;
    } else if (!kind.changing().isEmpty()
        && Objects.equals(report.get(kind.changing()), episode.latest().get(kind.changing()))) {
      return false;
    }
    episode.add(report, span.endEpochNanos(), report.severity(), limits);
    if (needsRate(limits)) {
      long since = episode.since();
      rates
          .computeIfAbsent(node, any -> new SustainedRate(since))
          .add(report.severity(), episode.until(), limits.value(Limit.PER_MINUTE));
    } else {
      rates.remove(node);
    }
    addSender(report);
    updatedAt = report.at();
    isUpdated = true;
    return !(isNew && hasBroken);
  }

  private void addSender(SpanReport report) {
    if (senders.size() < MAX_NODES) {
      senders.add(report.node().name());
    }
  }

  private static boolean needsRate(Limits limits) {
    return limits.value(Limit.PER_MINUTE) > 0;
  }

  private String episodeKey(SpanReport report) {
    return kind.isPerNode() ? report.node().name() : "";
  }

  private boolean isHint(Episode<SpanReport> episode, Limits limits) {
    SustainedRate rate = rates.get(episodeKey(episode.latest()));
    long lasted = rate == null ? episode.duration() : rate.duration();
    return lasted < limits.nanos(Limit.HINT_FOR) && !episode.latest().evidence().isUrgent();
  }

  private boolean continues(Episode<SpanReport> episode, SpanReport next, Limits limits) {
    boolean isInTime = !episode.isOver(next.span().startEpochNanos(), limits);
    if (!kind.isPerNode()) {
      return reporter.isOpen(key) || (isInTime && !wasReported);
    }
    double peak = episode.worst().severity();
    boolean hasFallen =
        next.severity() < Math.max(episode.first().severity(), peak - Math.abs(peak) / 5);
    return isInTime
        && !(kind.isRising() && hasFallen)
        && Objects.equals(next.get(kind.same()), episode.latest().get(kind.same()));
  }

  /** Forgets the episodes that have ended. Returns true if none is left. */
  boolean expire(long now) {
    Limits limits = reporter.limits(key);
    episodes
        .values()
        .removeIf(
            each ->
                now - each.latest().at()
                    > each.keepFor(limits)
                        + (each.hasLasted(limits) ? 0 : limits.nanos(Limit.GAP)));
    rates.keySet().retainAll(episodes.keySet());
    return episodes.isEmpty();
  }

  /**
   * Its rank at the limit of subjects. Without the early ones, too many subjects that report in
   * turns would evict each other before any has lasted.
   */
  int importance() {
    if (reporter.isOpen(key)) {
      return 2;
    }
    return isEarly || episodes.values().stream().anyMatch(it -> !it.first().equals(it.latest()))
        ? 1
        : 0;
  }

  /** Describes the worst of the episodes that have lasted. */
  Optional<Detection> detect(Function<SpanReport, Criterion> criterionOf, long now) {
    if (!isUpdated) {
      return Optional.empty();
    }
    isUpdated = false;
    Limits limits = reporter.limits(key);
    boolean isOpen = reporter.isOpen(key); // also from before the backend's restart
    List<Episode<SpanReport>> lasting =
        episodes.values().stream()
            .filter(each -> each.hasLasted(limits) || (isOpen && !kind.isPerNode()))
            .toList();
    if (lasting.isEmpty()) {
      if (!hasBroken && reporter.isAlerting(key)) {
        reporter.answer(key, Health.FAULTY, now); // an alert needs no new "for" after a gap
      }
      return Optional.empty();
    }

    wasReported |= isOpen;
    Episode<SpanReport> worst =
        Collections.max(lasting, Comparator.comparingDouble(each -> each.latest().severity()));
    boolean isHint = lasting.stream().allMatch(each -> isHint(each, limits));
    if (!isHint || !isOpen) {
      alertedAt = isHint ? NEVER : now;
    } else if (needsRate(limits)
        && alertedAt != NEVER
        && now - alertedAt > limits.nanos(Limit.GAP)) {
      quietAt = worst.until();
      return Optional.empty(); // rare reports do not keep an alert firing
    }
    Collection<String> nodes =
        kind.isPerNode()
            ? lasting.stream().map(each -> each.latest().node().name()).toList()
            : senders;
    // Periodic summaries are alike, so the first is enough.
    SpanReport example = limits.has(Limit.SPACING) ? worst.first() : worst.latest();
    hold = worst.keepFor(limits);
    return Optional.of(
        new Detection(
            key,
            isHint ? Confidence.POSSIBLE : kind.confidence(),
            Math.max(worst.since(), quietAt),
            lasting.stream().mapToLong(Episode::until).max().orElseThrow(),
            statementOf(worst, nodes),
            List.of(SpanRef.of(example.span(), example.node().name())),
            lasting.stream().map(each -> criterionOf.apply(each.latest())).toList()));
  }

  /** How long the subject must be healthy after its last detection. */
  long hold() {
    return hold;
  }

  void onReported() {
    wasReported = true;
  }

  private Statement statementOf(Episode<SpanReport> episode, Collection<String> nodes) {
    Map<String, Object> given =
        Map.of(
            "subject", key.subjects().get(0).text(),
            "nodes", nodes,
            "lasted", Duration.ofNanos(episode.duration()),
            "first", episode.first().measure(),
            "peak", episode.worst().measure());
    return new DeclaredSentence(kind, episode.latest(), given).statement();
  }
}
