package io.meshspan.diagnosis.detect.requests.jobs;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.requests.activity.ActivityLog;
import io.meshspan.diagnosis.detect.requests.activity.HotSpot;
import io.meshspan.diagnosis.detect.requests.activity.SampledSpan;
import io.meshspan.diagnosis.detect.requests.graph.RequestGraph;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.diagnosis.topology.node.SendingService;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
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

  /** The last run of a rarer job is too often close to such a time by chance. */
  private static final long MAX_INTERVAL_OF_HOURS = 10 * MINUTE + 10 * SECOND;

  /** Such a schedule resumes within this time, even after a long weekend. */
  private static final long LONG_WEEKEND = 4 * DAY;

  /** A job that has not been missed is forgotten this long after it was due. */
  private static final long RETENTION = 32 * DAY;

  /** A process that has just started gets at most this long for its first run. */
  private static final long MAX_FIRST_RUN = 10 * MINUTE;

  /** A job that only writes may have nothing to write. */
  private static final Pattern READ = Pattern.compile("(?i)(select|get|find|scan)\\b");

  /** A connection pool tests only its idle connections. */
  private static final Pattern OF_POOL =
      Pattern.compile("(?i)cleaner|evict|housekeeper|keep.?alive");

  private final Nodes nodes;
  private final Reporter reporter;
  private final RequestGraph graph;
  private final ActivityLog activities;
  private final BiConsumer<FindingKey, Note> onCause;
  private final BoundedMap<Schedule.Key, Schedule> schedules =
      new BoundedMap<Schedule.Key, Schedule>(MAX_SCHEDULES, each -> each.completedAt, () -> {})
          .rankedBy(each -> each.hasAlert ? 2 : each.isRegular() ? 1 : 0);

  /** By job, a node's latest run. */
  private final BoundedMap<Key, Schedule.Run> runs =
      new BoundedMap<>(MAX_SCHEDULES, Schedule.Run::end, () -> {});

  /** By thread, the end of its latest call without a parent. */
  private final BoundedMap<Key, Long> calledAt =
      new BoundedMap<>(MAX_SCHEDULES, at -> at, () -> {});

  /** By job of a cluster, the schedule with its latest run. */
  private final BoundedMap<Job, Schedule> latest =
      new BoundedMap<>(MAX_SCHEDULES, each -> each.completedAt, () -> {});

  private long evaluatedAt = NEVER;
  private long skippedAt = NEVER;
  private boolean hasPipeline;

  private record Key(Node node, String name) {}

  private record Job(Object cluster, String name) {}

  /** The consumer gets the cause of a finding, if a run hangs. */
  public JobRule(
      Nodes nodes,
      Reporter reporter,
      RequestGraph graph,
      ActivityLog activities,
      BiConsumer<FindingKey, Note> onCause) {
    this.reporter = reporter;
    this.graph = graph;
    this.activities = activities;
    this.onCause = onCause;
    this.nodes = nodes;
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
    Schedule schedule =
        schedules.getOrAdd(
            new Schedule.Key(node.mesh(), node.service().name(), key.name(), ""),
            job -> new Schedule(job, now),
            now);
    Job job = new Job(node.clusterKey(), key.name());
    schedule.countTurn(schedule.equals(latest.get(job)), now);
    if (node.service().hasReplicas() && !schedule.isProcess) {
      Schedule own =
          schedules.getOrAdd(schedule.key.on(node.name()), any -> new Schedule(any, now), now);
      own.countTurn(node.equals(schedule.node), now);
      var unused = own.add(run, node, own.latest(), beginsRun, now);
    }
    runs.put(key, schedule.add(run, node, runs.get(key), beginsRun, now), now);
    latest.put(job, schedule, now);
  }

  /** Records that spans were dropped, which may have been runs. */
  public void onSpansSkipped(long now) {
    skippedAt = now;
  }

  private static FindingKey keyOf(MeshId mesh, String service) {
    return FindingKey.of(mesh, KIND, new Subject.OfService(service));
  }

  private static Schedule.Key keyOf(FindingReport finding, Criterion job) {
    return new Schedule.Key(
        finding.mesh(), finding.subjects().get(0).text(), job.name(), job.node());
  }

  @Override
  public void evaluate(long now) {
    if (Math.abs(now - evaluatedAt) < EVALUATE_EVERY) {
      return;
    }
    evaluatedAt = now;
    reporter.verify(
        KIND,
        open -> Health.ofAll(open.criteria().stream().map(it -> healthOf(open, it, now))),
        now);
    schedules
        .values()
        .removeIf(
            it ->
                !it.hasAlert
                    && (hasLeft(it) || now - it.completedAt > it.overdueAfter(0) + RETENTION));
    runs.removeKeys(key -> key.node().isRetired());
    calledAt.removeKeys(key -> key.node().isRetired());
    hasPipeline =
        nodes.expected().silent().isEmpty()
            || nodes.expected().all().anyMatch(it -> now - it.lastSeenAt() < MINUTE);
    Map<FindingKey, List<Node>> replicas = new HashMap<>();
    for (Node node : schedules.size() == 0 ? List.<Node>of() : nodes.all()) {
      if (node.isUp() && node.process() != null) {
        FindingKey key = keyOf(node.mesh(), node.service().name());
        replicas.computeIfAbsent(key, any -> new ArrayList<>()).add(node);
      }
    }
    Map<FindingKey, List<Schedule>> stopped = new LinkedHashMap<>();
    for (Schedule job : schedules.values()) {
      FindingKey key = keyOf(job.key.mesh(), job.key.service());
      List<Node> runners = replicas.getOrDefault(key, List.of());
      if (!job.key.replica().isEmpty()) {
        runners =
            nodes.named(job.key.mesh(), job.key.replica()).stream().filter(Node::isUp).toList();
      }
      if (isOverdue(job, key, runners, now) && (job.hasAlert || !isReplaced(job))) {
        stopped.computeIfAbsent(key, any -> new ArrayList<>()).add(job);
      }
    }
    stopped.forEach((key, jobs) -> report(key, jobs, replicas.getOrDefault(key, List.of()), now));
  }

  private boolean hasLeft(Schedule job) {
    return !job.key.replica().isEmpty() && job.node != null && !job.node.isUp();
  }

  /**
   * Whether its work goes on. A release may rename a job. One replica's runs are missed only if all
   * had their own timers, and the others keep theirs.
   */
  private boolean isReplaced(Schedule job) {
    Schedule.Key key = job.key;
    if (!key.replica().isEmpty()) {
      Schedule all = schedules.get(key.on(""));
      return job.runsAlone()
          || all == null
          || all.missed > job.missed / 2
          || !all.hasIntervalOf(job);
    }
    job.isRetired =
        job.failures == 0
            && !reporter.isOpen(keyOf(key.mesh(), key.service()))
            && schedules.values().stream()
                .filter(it -> it.key.service().equals(key.service()))
                .filter(it -> it.key.mesh().equals(key.mesh()) && it.key.replica().isEmpty())
                .filter(it -> !it.key.name().equals(key.name()))
                .filter(it -> it.addedAt > job.completedAt - job.longestGap())
                .anyMatch(
                    it -> it.history() < job.missed + job.longestGap() && it.hasIntervalOf(job));
    return job.isRetired;
  }

  /** Only a completed run is a recovery. The finding has the schedule, in case that was lost. */
  private Health healthOf(FindingReport open, Criterion criterion, long now) {
    Schedule stored = Schedule.restore(keyOf(open, criterion), criterion.value(), now);
    Schedule job = schedules.get(stored.key);
    if (job != null && job.completedEnd > stored.completedEnd) {
      return Health.recovered(now);
    } else if (job == null || job.completedEnd < stored.completedEnd) {
      job = stored;
      schedules.put(job.key, job, now);
    }
    if (hasLeft(job)) {
      job.hasAlert = false;
      return Health.GONE;
    }
    job.hasAlert |= !open.isHint();
    return Health.UNKNOWN;
  }

  /** The job is gone on purpose. If it does return, its pause becomes part of its schedule. */
  @Override
  public void accept(FindingReport accepted, long now) {
    for (Criterion each :
        accepted.kind().equals(KIND) ? accepted.criteria() : List.<Criterion>of()) {
      Schedule job = schedules.get(keyOf(accepted, each));
      if (job != null && job.missed > 0) {
        job.isRetired = true;
        job.hasAlert = false;
      }
    }
  }

  /** Counts only the time in which a run would have been seen. */
  private boolean isOverdue(Schedule job, FindingKey key, List<Node> replicas, long now) {
    boolean isAlerting = job.hasAlert && reporter.isOpen(key);
    long steadyAt = Long.MAX_VALUE;
    long seenAt = NEVER;
    for (Node node : replicas) {
      // A rarely called service has gaps. Only one as long as the interval can hide two runs.
      boolean isLongGap = node.activity().lastSeenAt() - job.watchedUntil >= job.interval();
      long since = isLongGap ? node.steadyAt() : Math.max(node.startedAt(), node.missingAt());
      steadyAt = Math.min(steadyAt, Math.max(since, node.activity().firstSeenAt()));
      seenAt = Math.max(seenAt, node.activity().lastSeenAt());
      followMove(job, node);
      if (node.activity().samplingReducedAt() > job.completedAt - job.longestGap()) {
        job.weight = Math.max(job.weight, node.sampling().maxWeight());
      }
    }
    if (now - Math.max(seenAt, job.completedAt) > Schedule.RARE && isDueInSilence(job)) {
      steadyAt = NEVER;
      seenAt = now;
    }
    steadyAt = Math.max(steadyAt, skippedAt);
    job.isRetired |= job.isProcess && !job.hasAlert && job.isOutlived();
    job.missed += Math.max(0, seenAt - Math.max(job.watchedUntil, steadyAt));
    job.watchedUntil = Math.max(job.watchedUntil, seenAt);
    if (job.isRetired || seenAt == NEVER) {
      return false;
    } else if (isAlerting && job.hasAlert) {
      return now - seenAt < MINUTE;
    }
    long limit = job.overdueAfter(reporter.limits(key).nanos(Limit.FOR));
    long firstRun = job.failures > 0 ? 0 : Math.min(MAX_FIRST_RUN, limit + job.delay());
    return job.isRegular()
        && job.missed >= limit
        && (steadyAt <= job.completedAt || seenAt - steadyAt >= firstRun || reporter.isOpen(key));
  }

  /** A service may send nothing but its job. A shutdown or an outage explains its silence. */
  private boolean isDueInSilence(Schedule job) {
    if (!job.isRegular() || !job.key.replica().isEmpty() || !hasPipeline) {
      return false;
    }
    return job.isProcess
        || (job.isOfWorker
            && nodes
                .expected()
                .find(job.key.mesh(), job.key.service())
                .filter(SendingService::mayBeIdle)
                .isPresent());
  }

  /**
   * A cluster's members may each be a service. A job moves between them, as with a leader, only if
   * one member at a time has run it.
   */
  private void followMove(Schedule job, Node node) {
    Schedule other = latest.get(new Job(node.clusterKey(), job.key.name()));
    if (other != null
        && other.completedAt > job.completedAt
        && job.runsAlone()
        && job.key.replica().isEmpty()) {
      job.isRetired |= other.isRegular();
      job.onCompleted(other.completedEnd, other.completedAt);
    }
  }

  private void report(FindingKey key, List<Schedule> stopped, List<Node> replicas, long now) {
    Schedule first = Collections.min(stopped, Comparator.comparingLong(each -> each.completedEnd));
    Optional<SampledSpan> hanging =
        activities.unfinished().stream()
            .filter(run -> replicas.contains(run.node()))
            .filter(run -> stopped.stream().anyMatch(it -> it.key.name().equals(run.ref().name())))
            .min(Comparator.comparingLong(SampledSpan::start));
    long age = now - first.completedAt;

    Optional<Schedule> failing = stopped.stream().filter(each -> each.failures > 0).findFirst();
    boolean isAlert =
        hanging.isPresent()
            || failing.isPresent()
            || stopped.stream().anyMatch(each -> each.hasAlert || !mayFollowCalendar(each));
    stopped.forEach(each -> each.hasAlert = isAlert);
    Schedule named = failing.orElse(first);
    List<String> others =
        stopped.stream()
            .map(it -> it.key.name())
            .filter(it -> !it.equals(named.key.name()))
            .distinct()
            .limit(MAX_NAMED)
            .map(Texts::code)
            .toList();
    Statement statement =
        Sentence.JOB_STOPPED.with(
            named.isCall
                ? Sentence.UNTRACED_JOB.with(Texts.code(named.key.name()))
                : Texts.code(named.key.name()),
            named.key.replica().isEmpty() ? named.key.service() : named.key.replica(),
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
            Stream.concat(hanging.map(SampledSpan::ref).stream(), Stream.ofNullable(named.last))
                .toList(),
            stopped.stream()
                .map(it -> new Criterion(it.key.replica(), it.key.name(), it.save(), true))
                .toList()),
        now);
    replicas.stream().findFirst().ifPresent(it -> reporter.topology().dependsOn(key, needsOf(it)));
    hanging
        .flatMap(run -> causeOf(run, !others.isEmpty()))
        .ifPresent(it -> onCause.accept(key, it));
  }

  /** Whether it may pause for the night or the weekend, and has not been seen through one yet. */
  private static boolean mayFollowCalendar(Schedule job) {
    long gap = Math.min(job.longestGap(), 2 * job.interval());
    long due = job.completedEnd + gap;
    // Day 0 was a Thursday. In any time zone, a weekend begins on Friday or Saturday in UTC.
    boolean isWeekend = due / DAY % 7 == 1 || due / DAY % 7 == 2;
    return job.history() < (isWeekend ? 7 * DAY : DAY)
        && job.missed < LONG_WEEKEND
        && (job.interval() <= MAX_INTERVAL_OF_HOURS
            ? due % END_OF_HOURS <= gap + SECOND
            : job.isYoung());
  }

  public int size() {
    return schedules.size();
  }

  /** Returns a lazy stream with one row per schedule. */
  public Stream<JsonNode> write() {
    return schedules.values().stream()
        .filter(it -> it.key.replica().isEmpty())
        .map(
            it ->
                JsonNodeFactory.instance
                    .arrayNode()
                    .add(it.key.mesh().name())
                    .add(it.key.service())
                    .add(it.key.name())
                    .add(it.save()));
  }

  /**
   * Adds the output of {@link #write}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void read(Iterable<JsonNode> rows, long now) {
    for (JsonNode row : rows) {
      var key =
          new Schedule.Key(
              new MeshId(row.path(0).asText()), row.path(1).asText(), row.path(2).asText(), "");
      schedules.put(key, Schedule.restore(key, row.path(3).asText(), now), now);
    }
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
