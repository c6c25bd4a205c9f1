package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.ExitReport;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.MessageReport;
import io.meshspan.model.runtime.StallReport;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The recent evidence of one node. It outlives the node's processes. Times are the node's. */
public final class NodeEvidence {
  private static final int MAX_STALLS = 20;
  static final long RETENTION = 15 * MINUTE;

  /**
   * How often clues that cannot alert are renewed while they are young. It is less than the time
   * for which their findings stay open without a report.
   */
  static final long REFRESH = 4 * SECOND;

  /** A clue that is older than this changes only slowly, or with a report. */
  static final long YOUNG = 30 * SECOND;

  private static final Launch UNKNOWN_LAUNCH = new Launch("", "", false, "");

  private final ServiceEvidence service;
  final WatchedMessages messages = new WatchedMessages(this);
  private final BoundedMap<String, WatchedStall> stalls =
      newMap(MAX_STALLS, each -> each.report().lastAt(), WatchedStall::importance);

  /** Until when an incident accounted for a clue, by the clue's ID. */
  private final Map<String, Long> explainedUntil = new HashMap<>();

  final NodeAlerts alerts = new NodeAlerts(this);

  /** When its agent announced its start. That may have been attached to a running process. */
  long announcedAt = NEVER;

  final OrderlyRestarts restarts = new OrderlyRestarts();
  private final CounterClues counters = new CounterClues(this);
  final Shortages shortages = new Shortages(this);
  final WatchedSettings settings = new WatchedSettings(this);
  private final List<ClueSource> sources = List.of(shortages, settings, counters);
  final LoggedErrors loggedErrors = new LoggedErrors(this);
  final WorkRate writes =
      new WorkRate(this, AttributeNames.RUNTIME_SOCKET_WRITES, "socket writes", 2);
  final WorkRate bytes =
      new WorkRate(this, AttributeNames.RUNTIME_SOCKET_WRITTEN, "bytes sent", 1_000);
  final List<WorkRate> work = List.of(writes, bytes);
  AbandonedRequests abandoned = AbandonedRequests.NONE;
  private final Subject.OfNode expected;
  private Node node; // null until one of its processes has become a node
  private String pid = "";
  private Optional<FailedExit> failedExit = Optional.empty();
  private Launch launch = UNKNOWN_LAUNCH;
  private boolean isServer;
  private long startedAt = NEVER;
  private long firstStartedAt = NEVER;
  private long endedAt = NEVER;
  private long firstReportAt = NEVER; // of the latest process, once it was not pending
  private long lastAt;
  private long lastSeenAt;
  private List<Clue> latestClues = List.of();
  private List<Clue> reportable = List.of();
  private boolean mayAlert;
  private long refreshAfter;
  private long cluesAt = NEVER; // NEVER after a new report

  NodeEvidence(ServiceEvidence service, Subject.OfNode expected) {
    this.service = service;
    this.expected = expected;
  }

  /** Creates a map for one kind of its evidence, which counts what it evicts. */
  <V> BoundedMap<String, V> newMap(
      int limit, ToLongFunction<V> lastAt, ToIntFunction<V> importance) {
    return new BoundedMap<String, V>(limit, lastAt, () -> {}, any -> service().countDropped())
        .rankedBy(importance);
  }

  /** Records a span of the family. The sender is null if it is pending. */
  void add(Span span, Node sender, Reporter reporter, long now) {
    SpanFields fields = SpanFields.of(span);
    long at = Times.bounded(span.endEpochNanos());
    Launch reported = Launch.read(fields); // a system's hooks do not know the launch
    boolean isOfHooks = reported.id().isEmpty() && fields.nanos(AttributeNames.RUNTIME_UPTIME) < 0;
    launch = isOfHooks && !launch.equals(UNKNOWN_LAUNCH) ? launch : reported;
    isServer |= launch.processKind().equals(EnumValues.RUNTIME_PROCESS_KIND_SERVER);
    node = sender == null ? node : sender;
    pid = sender == null ? pid : span.resource().text(AttributeNames.PROCESS_PID).orElse("");
    lastAt = now - lastSeenAt < SECOND ? Math.max(lastAt, at) : at;
    lastSeenAt = now;
    boolean isBesideRunning =
        sender == null && node != null && endedAt < startedAt && node.isSending(now);
    long uptime = fields.nanos(AttributeNames.RUNTIME_UPTIME);
    if (!isBesideRunning && uptime >= 0 && at - uptime > startedAt + 2 * SECOND) {
      boolean isRestart = startedAt != NEVER;
      startedAt = at - uptime;
      firstStartedAt = isRestart ? firstStartedAt : startedAt;
      firstReportAt = at;
      service.onStart(startedAt, isRestart);
    } else if (isWatched()) {
      service.onStart(node.startedAt(), true);
    }
    firstReportAt = sender == null && !isBesideRunning ? at : firstReportAt;
    service.errors.onReport(agentStartedAt());
    if (span.name().equals(SpanNames.RUNTIME_STATUS)) {
      work.forEach(it -> cluesAt = !isBesideRunning && it.add(span, at) ? NEVER : cluesAt);
      return;
    }

    boolean isFrequent =
        span.name().equals(SpanNames.RUNTIME_RESOURCES)
            || span.name().equals(SpanNames.RUNTIME_MESSAGE);
    cluesAt = isFrequent ? cluesAt : NEVER;
    SpanRef ref = SpanRef.of(span, name());
    switch (span.name()) {
      case SpanNames.RUNTIME_MESSAGE ->
          cluesAt =
              messages.add(MessageReport.read(at, fields), span, ref, lastAt, reporter)
                  ? NEVER
                  : cluesAt;
      case SpanNames.RUNTIME_THREAD_STALL, SpanNames.RUNTIME_BUSY_THREAD -> {
        StallReport report = StallReport.read(at, fields);
        WatchedStall stall = new WatchedStall(this, report, report.since(), ref);
        stalls.put(stall.id(), stall.after(stalls.get(stall.id())), now);
      }
      case SpanNames.RUNTIME_EXIT -> {
        onExit(ExitReport.read(at, fields), ref);
        if (!isBesideRunning) {
          onStop(at);
        }
      }
      default -> sources.forEach(each -> each.add(span, ref, at, reporter));
    }
  }

  void addErrorCount(Span count, Node sender, long now) {
    if (launch.equals(UNKNOWN_LAUNCH)) { // otherwise the agent's reports keep the time
      node = sender;
      lastAt = Times.bounded(count.endEpochNanos());
      lastSeenAt = now;
    }
    if (loggedErrors.add(count, now - sender.service().firstSeenAt())) {
      cluesAt = NEVER;
    }
  }

  Stream<WorkRate> fallenWork() {
    return work.stream().filter(it -> it.fall != null);
  }

  void addAbandoned(Span request) {
    abandoned = abandoned.plus(Times.bounded(request.endEpochNanos()), SpanRef.of(request, name()));
    refreshAfter = REFRESH;
  }

  private void onExit(ExitReport exit, SpanRef span) {
    restarts.onExit(exit, span);
    boolean isDuplicate =
        failedExit.filter(each -> each.span().spanId().equals(span.spanId())).isPresent();
    if (!isDuplicate) {
      failedExit =
          exit.isFailure()
              ? Optional.of(FailedExit.after(failedExit, this, exit, span))
              : Optional.empty();
    }
  }

  void onStop(long at) {
    endedAt = Math.max(endedAt, at);
    service.onStop(at);
  }

  /**
   * Forgets what is old, and turns the rest into clues. Returns false if none was due to change.
   */
  boolean update(Reporter reporter, long now) {
    if (!mayAlert && Math.abs(now - cluesAt) < (settings.isOutdated() ? REFRESH : refreshAfter)) {
      return false;
    }
    latestClues = freshClues(reporter, now);
    reportable =
        latestClues.stream()
            .filter(it -> it.severity() != Clue.Severity.NOTE || it.mayCause())
            .toList();
    mayAlert = latestClues.stream().anyMatch(Clue::mayAlert);
    boolean isYoung = latestClues.stream().anyMatch(each -> time(now) - each.since() < YOUNG);
    refreshAfter = isYoung || settings.hasDifferences() || failedExit.isPresent() ? REFRESH : YOUNG;
    cluesAt = now;
    return true;
  }

  /** The heaviest first. */
  public List<Clue> clues() {
    return latestClues;
  }

  /** The clues that are findings, or become one if they explain an alert. */
  List<Clue> reportable() {
    return reportable;
  }

  /** Whether one of its latest clues alerts, or is about to. */
  boolean mayAlert() {
    return mayAlert;
  }

  private List<Clue> freshClues(Reporter reporter, long now) {
    long time = time(now);
    List<Clue> clues = new ArrayList<>(messages.clues(reporter, time));
    if (!messages.areReported()) { // otherwise the agent reports the same errors, and filters them
      clues.addAll(loggedErrors.clues(time));
    }
    stalls.values().removeIf(each -> time - each.report().lastAt() > RETENTION);
    stalls.values().forEach(each -> clues.add(each.clue(reporter, time)));
    sources.forEach(each -> clues.addAll(each.clues(reporter, time)));
    work.forEach(each -> each.clue().ifPresent(clues::add));
    abandoned.clue(this, time).ifPresent(clues::add);
    explainedUntil.values().removeIf(until -> time - until > RETENTION);
    long runningAt = node == null || isPending() ? NEVER : time(node.activity().lastSeenAt());
    failedExit =
        failedExit.filter(
            each -> !each.isOvercome(runningAt) && time - each.report().at() < FailedExit.GIVEN_UP);
    failedExit.ifPresent(each -> clues.add(each.clue(time)));
    restarts.clue(this, time).ifPresent(clues::add);
    return distinct(clues);
  }

  private static List<Clue> distinct(List<Clue> clues) {
    clues.sort(Clue.HEAVIEST_FIRST);
    Map<String, Clue> heaviest = new HashMap<>();
    List<Clue> distinct = new ArrayList<>();
    for (Clue each : clues) {
      Clue heavier = heaviest.putIfAbsent(each.gist(), each);
      if (heavier == null || !heavier.covers(each)) {
        distinct.add(each);
      }
    }
    return distinct;
  }

  /** Whether it has had the evidence with this ID since a time. */
  public boolean has(String id, long since) {
    WatchedMessage message = messages.get(id);
    WatchedStall stall = stalls.get(id);
    return (message != null && message.report().lastAt() >= since)
        || (stall != null && stall.report().lastAt() >= since)
        || loggedErrors.has(id, since)
        || sources.stream().anyMatch(each -> each.has(id, since));
  }

  /** Keeps a clue from becoming a hint of its own, since an incident accounts for it. */
  public void onExplained(Clue clue, long now) {
    explainedUntil.put(clue.id(), time(now));
  }

  long explainedUntil(Clue clue) {
    return explainedUntil.getOrDefault(clue.id(), NEVER);
  }

  /** Stops reporting the failed start of a symptom that needs no alert any more. */
  void forgetExit(Symptom symptom) {
    if (isNamed(symptom.node())) {
      failedExit = failedExit.filter(it -> it.report().at() != symptom.lastAt());
    }
  }

  /** Whether evidence with this ID has begun within the last minute, and may go on. */
  boolean hasYoung(String id, long now) {
    long time = time(now);
    return has(id, time - YOUNG)
        && latestClues.stream().anyMatch(it -> it.id().equals(id) && it.since() > time - MINUTE);
  }

  /** Whether its process runs, and its agent reports. */
  boolean isObserving(long now) {
    return hasRun() && node.isUp() && !isAway() && now - observedAt() < 3 * YOUNG;
  }

  /** When its agent or its watcher last reported, by the backend's clock. */
  long observedAt() {
    return isWatched() ? node.activity().lastSeenAt() : lastSeenAt;
  }

  /** For how long this run of the backend has known it. */
  long watchedFor() {
    return observedAt() - node.activity().firstSeenAt();
  }

  /** For how long its spans have arrived without a gap. */
  long steadyFor() {
    return observedAt() - node.steadyAt();
  }

  boolean hasServedAfter(long time) {
    return node != null && node.service().servedAt() > time;
  }

  /** A single replica gets a longer name when another one appears. */
  boolean isNamed(String name) {
    return name.equals(name()) || name.equals(expected.name());
  }

  /** Whether it has a finding of this kind, or had one after a time. */
  boolean hadSince(Reporter reporter, String kind, long since) {
    return reporter.hasLastedUntil(findingKey(kind), since);
  }

  /** Whether the process that ran at this time still does. */
  boolean isRunningSince(long at) {
    return startedAt <= at + 2 * SECOND && !isAway();
  }

  public boolean isAway() {
    return endedAt > startedAt
        || (node != null && node.state().isMissing() && (!isPending() || failedExit.isPresent()));
  }

  /** When it stopped or fell silent, if it is away. */
  long awaySince() {
    return endedAt > startedAt ? endedAt : lastAt;
  }

  /** Whether it has been gone for long. */
  boolean isForgotten(long now) {
    return now - lastSeenAt > (failedExit.isPresent() ? FailedExit.GIVEN_UP : RETENTION);
  }

  /** Converts the backend's time to the node's. */
  long time(long now) {
    return lastAt + (now - lastSeenAt);
  }

  FindingKey findingKey(String kind) {
    return FindingKey.of(service.mesh(), kind, new Subject.OfNode(name(), expected.isMember()));
  }

  public String name() {
    return node == null ? expected.name() : node.name();
  }

  /** The PID of its latest process, as that process sent it; or "". */
  String pid() {
    return pid;
  }

  /** Whether one of its processes has become a node. */
  boolean hasRun() {
    return node != null;
  }

  public boolean isWatched() {
    return node != null && node.isWatched();
  }

  boolean isServer() {
    return isMember() || isServer;
  }

  boolean isMember() {
    return expected.isMember();
  }

  boolean isPending() {
    return launch.isPending();
  }

  String launchId() {
    return launch.id();
  }

  Collection<WatchedStall> stalls() {
    return stalls.values();
  }

  /** Whether its service has sent other spans than JVM diagnostics. */
  boolean showsWork() {
    return node != null && node.service().showsWork();
  }

  CounterClues counters() {
    return counters;
  }

  public ServiceEvidence service() {
    return service;
  }

  /** Whether its process has been a node for longer than a start takes. */
  boolean hasStarted() {
    return !isPending() && lastAt - firstReportAt > Launch.STARTING;
  }

  long agentStartedAt() {
    return Math.max(startedAt, announcedAt);
  }

  long firstStartedAt() {
    return firstStartedAt;
  }

  public long startedAt() {
    return startedAt;
  }

  long lastSeenAt() {
    return lastSeenAt;
  }
}
