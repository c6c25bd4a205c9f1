package io.meshspan.diagnosis.detect.requests.jobs;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.requests.activity.ActivityLog;
import io.meshspan.diagnosis.detect.requests.activity.HotSpot;
import io.meshspan.diagnosis.detect.requests.activity.SampledSpan;
import io.meshspan.diagnosis.detect.requests.graph.RequestGraph;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.OperationNames;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.ServiceNodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds {@code stopped-job}. A job runs on a timer. Each run is a span without a parent: an
 * internal one, or else the read with which it begins.
 */
public final class JobRule implements Rule {
  private static final String KIND = KindNames.STOPPED_JOB;
  private static final int MAX_SCHEDULES = 20_000;
  private static final int MAX_NAMED = 3;
  private static final long EVALUATE_EVERY = 2 * SECOND;

  /** A schedule for business hours ends at a full hour, which in some time zones is a half. */
  private static final long END_OF_HOURS = 30 * MINUTE;

  /** As for failing requests. */
  private static final long NORMAL_AFTER = DAY;

  /** A job that only writes may have nothing to write. */
  private static final Pattern READ = Pattern.compile("(?i)(select|get|find|scan)\\b");

  /** A connection pool tests only its idle connections. */
  private static final Pattern OF_POOL =
      Pattern.compile("(?i)cleaner|evict|housekeeper|keep.?alive");

  private final Reporter reporter;
  private final RequestGraph graph;
  private final ActivityLog activities;
  private final BiConsumer<FindingKey, Note> onCause;
  private final BoundedMap<Key, Schedule> schedules;

  /** By thread, the end of its latest call without a parent. */
  private final BoundedMap<Key, Long> calledAt =
      new BoundedMap<>(MAX_SCHEDULES, at -> at, () -> {});

  /** By job of a cluster, the schedule with its latest run. */
  private final BoundedMap<Job, Schedule> latest =
      new BoundedMap<>(MAX_SCHEDULES, each -> each.completedAt, () -> {});

  private long evaluatedAt = NEVER;
  private long skippedAt = NEVER;

  private record Key(Node node, String name) {}

  /** A job of a service, or of a cluster. */
  private record Job(Object owner, String name) {}

  /** The consumer gets the cause of a finding, if a run hangs. */
  public JobRule(
      Reporter reporter,
      RequestGraph graph,
      ActivityLog activities,
      BiConsumer<FindingKey, Note> onCause) {
    this.reporter = reporter;
    this.graph = graph;
    this.activities = activities;
    this.onCause = onCause;
    schedules =
        new BoundedMap<Key, Schedule>(MAX_SCHEDULES, each -> each.completedAt, () -> {})
            .sparing(Schedule::isRegular);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.addUntyped(this::onSpan);
  }

  private void onSpan(Span span, Node node, long now) {
    if (span.parent().isPresent()) {
      return;
    }
    if (span.kind() == SpanKind.INTERNAL) {
      onRun(span, node, true, now);
    } else if (span.kind() == SpanKind.CLIENT) {
      String thread = Attributes.text(span, AttributeNames.THREAD_NAME);
      if (!thread.isEmpty() && !OF_POOL.matcher(thread).find()) {
        Key key = new Key(node, thread);
        Long last = calledAt.get(key);
        calledAt.put(key, span.endEpochNanos(), now);
        if (READ.matcher(span.name()).lookingAt()) {
          // The later calls of a run depend on what its first one has found.
          boolean isFirst = last == null || span.startEpochNanos() - last >= Schedule.MIN_PAUSE;
          onRun(span, node, isFirst, now);
        }
      }
    }
  }

  private void onRun(Span run, Node node, boolean beginsRun, long now) {
    Key key = new Key(node, OperationNames.withoutIds(run.name()));
    Schedule schedule = schedules.get(key);
    if (schedule == null || !schedule.isOfRunningProcess()) {
      schedule = new Schedule(node, key.name(), now);
      schedules.put(key, schedule, now);
    }
    Job job = new Job(node.clusterKey(), key.name());
    schedule.countTurn(schedule.equals(latest.get(job)), now);
    schedule.add(run, beginsRun, now);
    latest.put(job, schedule, now);
  }

  /** Records that spans were dropped, which may have been runs. */
  public void onSpansSkipped(long now) {
    skippedAt = now;
  }

  private static FindingKey keyOf(ServiceNodes service) {
    return FindingKey.of(service.mesh(), KIND, new Subject.OfService(service.name()));
  }

  @Override
  public void evaluate(long now) {
    if (Math.abs(now - evaluatedAt) < EVALUATE_EVERY) {
      return;
    }
    evaluatedAt = now;
    calledAt.values().removeIf(at -> now - at > MINUTE);
    latest.values().removeIf(it -> !it.isOfRunningProcess());
    ToLongFunction<Schedule> completedAt = completedAnywhere();
    schedules.values().removeIf(it -> isObsolete(it, completedAt.applyAsLong(it), now));
    schedules.values().stream()
        .filter(each -> each.isRegular() && isOverdue(each, completedAt.applyAsLong(each)))
        .collect(
            Collectors.groupingBy(it -> it.node.service(), LinkedHashMap::new, Collectors.toList()))
        .forEach((service, stopped) -> report(keyOf(service), stopped, now));
  }

  /**
   * A job may move to another replica, as with a leader or a shared lock. A cluster's members may
   * each be a service; there a job moves only if one member at a time has run it.
   */
  private ToLongFunction<Schedule> completedAnywhere() {
    Map<Job, Long> inService = new HashMap<>();
    for (Schedule each : schedules.values()) {
      inService.merge(new Job(each.node.service(), each.name), each.completedAt, Math::max);
    }
    return job -> {
      long at = inService.get(new Job(job.node.service(), job.name));
      Schedule last = latest.get(new Job(job.node.clusterKey(), job.name));
      return last != null && job.runsAlone() ? Math.max(at, last.completedAt) : at;
    };
  }

  private static boolean isObsolete(Schedule job, long completedAnywhereAt, long now) {
    return !job.isOfRunningProcess()
        || completedAnywhereAt - job.completedAt > job.overdueAfter(MINUTE)
        || now - job.completedAt > job.overdueAfter(0) + NORMAL_AFTER;
  }

  /** Its process must have sent other spans for all that time: one that shuts down does not. */
  private boolean isOverdue(Schedule job, long completedAt) {
    FindingKey key = keyOf(job.node.service());
    long from =
        reporter.isOpen(key)
            ? completedAt
            : Math.max(completedAt, Math.max(skippedAt, job.node.steadyAt()));
    return job.node.isUp()
        && job.node.sampling().keepsAll()
        && job.node.activity().lastSeenAt() - from
            >= job.overdueAfter(reporter.limits(key).nanos(Limit.FOR));
  }

  private void report(FindingKey key, List<Schedule> stopped, long now) {
    Schedule first = Collections.min(stopped, Comparator.comparingLong(each -> each.completedEnd));
    Optional<SampledSpan> hanging =
        activities.unfinished().stream()
            .filter(
                run ->
                    stopped.stream()
                        .anyMatch(
                            it -> it.node.equals(run.node()) && it.name.equals(run.ref().name())))
            .min(Comparator.comparingLong(SampledSpan::start));
    long age = now - first.completedAt;

    Optional<Schedule> failing = stopped.stream().filter(each -> each.failures > 0).findFirst();
    boolean isAlert =
        hanging.isPresent()
            || failing.isPresent()
            || stopped.stream().anyMatch(each -> each.hasAlert || !endsWithTheHour(each));
    stopped.forEach(each -> each.hasAlert = isAlert);
    Schedule named = failing.orElse(first);
    List<String> others =
        stopped.stream()
            .map(it -> it.name)
            .filter(it -> !it.equals(named.name))
            .distinct()
            .limit(MAX_NAMED)
            .map(Texts::code)
            .toList();
    Statement statement =
        Sentence.JOB_STOPPED.with(
            named.isCall
                ? Sentence.UNTRACED_JOB.with(Texts.code(named.name))
                : Texts.code(named.name),
            first.node.service().name(),
            Duration.ofNanos(now - named.completedAt),
            Duration.ofNanos(named.longestGap()),
            failing.isPresent()
                ? Sentence.JOB_FAILED.with(
                    named.failures == 1 ? "run" : named.failures + " runs",
                    named.error.isEmpty() ? "" : ": " + Texts.code(named.error))
                : "",
            others.isEmpty() ? "" : Sentence.JOBS_TOO.with(others));
    reporter.report(
        new Detection(
            key,
            isAlert ? Confidence.VERY_LIKELY : Confidence.POSSIBLE,
            first.completedEnd + first.longestGap(),
            first.completedEnd + age,
            statement,
            Stream.concat(hanging.map(SampledSpan::ref).stream(), Stream.of(named.last)).toList()),
        now);
    reporter.topology().dependsOn(key, needsOf(first.node));
    hanging
        .flatMap(run -> causeOf(run, !others.isEmpty()))
        .ifPresent(it -> onCause.accept(key, it));
  }

  private static boolean endsWithTheHour(Schedule job) {
    return (job.completedEnd + job.longestGap()) % END_OF_HOURS <= job.longestGap() + SECOND;
  }

  private List<Place> needsOf(Node node) {
    return Stream.ofNullable(graph.knownProcess(node))
        .flatMap(process -> process.service.outgoing().stream())
        .map(edge -> new Place(edge.callee.mesh(), edge.callee.subject()))
        .toList();
  }

  private static Optional<Note> causeOf(SampledSpan run, boolean delaysOthers) {
    String job = Texts.code(run.ref().name());
    String service = run.node().service().name();
    Note.Advice advice =
        new Note.Advice(
            "Job hangs: " + run.ref().name() + " on " + service,
            Sentence.LIMIT_THE_JOB
                .with(job, delaysOthers ? Sentence.MORE_SCHEDULER_THREADS.with() : "")
                .text());
    return HotSpot.of(run.samples())
        .map(spot -> Sentence.JOB_HANGS.with(job, service, spot.text()).text())
        .map(text -> new Note(Note.Type.CAUSE, text, Optional.empty(), false, Optional.of(advice)));
  }
}
