package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.MessageReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides which log messages of a service are harm: new errors that keep coming. */
final class RepeatedErrors {
  /** Fewer events may be one failure that several layers log, and its retries. */
  private static final int MIN_EVENTS = 10;

  /** Events a second. A timer that fails every ten seconds or less often is a hint. */
  private static final double MIN_RATE = 0.2;

  /** A new version often brings a harmless error, which a timer repeats every 3 s or less often. */
  private static final double MIN_RATE_AFTER_START = 0.4;

  /** With the kind's own wait, errors must outlast a stop by a minute. */
  static final long AFTER_STOP = 35 * SECOND;

  /** A connection to a peer that has stopped fails within this time. */
  private static final long TIMEOUT = 30 * SECOND;

  /** An error has left a service if no node has logged it for longer than a restart takes. */
  private static final long GONE = 2 * MINUTE;

  /** An older error begins no alert. */
  private static final long NORMAL_AFTER = DAY;

  private static final int MAX_MESSAGES = 500;

  /**
   * Programs log remarks as errors too. Without an exception, a message must say that work failed.
   */
  private static final Pattern FAILURE =
      Pattern.compile(
          "(?i)\\b(fail|unable|cannot|can't|could ?n.?t|error|exception|unavailable|abort)");

  /** What a bad request or a port scanner makes any server log. */
  private static final Pattern BAD_REQUEST =
      Pattern.compile(
          "(?i)IllegalArgument|NumberFormat|pars(e|ing)|syntax|malformed|validation|bad.?request"
              + "|invalid.?(request|query|input|argument|param|token|credential|password|header|magic|frame|version|method|character|receive|size|length)"
              + "|unauthori[sz]ed|authenticat|access.?denied|forbidden|not.?(allowed|acceptable)|already.?exists|duplicate"
              + "|(?<!class|file|def|method|resource )(?<!\\bfile )NotFound|NOT_FOUND|ResponseStatus"
              + "|not an? (SSL|TLS)|unrecognized (SSL|record)|no cipher suites|unsupported (protocol|media|version)|NotSslRecord"
              + "|TooLong|too (large|long)|len(gth)? error|Corrupted(Frame|Stream)|StreamCorrupted|Decoder");

  /** Clients that go away cause both this and less work, so it is no second sign. */
  private static final Pattern CLIENT_LEFT =
      Pattern.compile(
          "(?i)broken pipe|connection reset|ClientAbort|EndOfStream|\\bEOFException|ClosedChannel");

  /** What a node may log about a peer that has left for good. */
  private static final Pattern ABOUT_PEER =
      Pattern.compile(
          "(?i)connect|channel|socket|\\bpeer|\\brpc|heartbeat|\\bping|gossip|replicat|UnknownHost|Unresolved");

  private final ServiceEvidence service;
  private final HarmFindings findings;

  /** By the ID of a message. */
  private final BoundedMap<String, Run> runs;

  long firstStart = Long.MAX_VALUE;

  /**
   * The time in which any node has logged a message. It outlasts restarts.
   *
   * @param isNew whether the service was seen to work without it
   * @param isOfStart whether the first node logged it from its start
   * @param wasUsual whether this run or an earlier one was not new
   */
  private record Run(long since, long lastAt, boolean isNew, boolean isOfStart, boolean wasUsual) {}

  RepeatedErrors(ServiceEvidence service) {
    this.service = service;
    findings = new HarmFindings(service, KindNames.REPEATED_ERRORS);
    runs = new BoundedMap<>(MAX_MESSAGES, Run::lastAt, () -> {});
  }

  /** Records that a process has sent JVM diagnostics. */
  void onReport(long agentStartedAt) {
    firstStart = Math.min(firstStart, agentStartedAt);
  }

  void onMessage(WatchedMessage message) {
    if (!isComplaint(message)) {
      return;
    }
    long since = message.since();
    long lastAt = message.report().lastAt();
    Run run = runs.get(message.report().id());
    if (run == null
        || since - run.lastAt()
            > (run.isNew() ? GONE : Math.min(GONE, run.lastAt() - run.since()))) {
      boolean isNew = since >= firstStart + ServiceEvidence.JOINING;
      boolean wasUsual = !isNew || (run != null && run.wasUsual);
      run = new Run(since, lastAt, isNew, isOfStart(message), wasUsual);
    }
    run = new Run(run.since, Math.max(lastAt, run.lastAt), run.isNew, run.isOfStart, run.wasUsual);
    runs.put(message.report().id(), run, lastAt);
  }

  void evaluate(Collection<ServiceEvidence> all, Reporter reporter, long now) {
    List<HarmFindings.Harm> harms = new ArrayList<>();
    for (NodeEvidence node : service.nodes()) {
      long time = node.time(now);
      for (WatchedMessage each : node.messages.all()) {
        if (isError(each) && each.goesOn(time) && isHarm(each, all, reporter, time)) {
          harms.add(harmOf(each, reporter, time));
        }
      }
    }
    findings.report(harms, reporter, now);
  }

  /** Whether it is a new complaint that goes on, or one after which work may never begin again. */
  boolean isSign(
      WatchedMessage message, Collection<ServiceEvidence> all, Reporter reporter, long time) {
    Run run = runs.get(message.report().id());
    return run != null
        && (message.goesOn(time) || (mayBeFatal(message) && !run.wasUsual()))
        && isComplaint(message)
        && (message.goesOnAlerting(KindNames.IMPAIRED_WORK)
            || (run.isNew() && isUnexplained(message, all, reporter, time)));
  }

  /** A client that dies makes a server log an error too, but not at its start. */
  private static boolean mayBeFatal(WatchedMessage message) {
    MessageReport report = message.report();
    return isSingle(report)
        && message.node().isRunningSince(message.since())
        && !isAboutPeer(message)
        && (report.origin().equals(EnumValues.RUNTIME_MESSAGE_ORIGIN_DEAD_THREAD)
            || (report.level().equals(EnumValues.RUNTIME_MESSAGE_LEVEL_ERROR)
                && isOfStart(message)));
  }

  static boolean isBadRequest(Record source) {
    return source instanceof MessageReport report && BAD_REQUEST.matcher(report.quoted()).find();
  }

  static boolean isSingle(Record source) {
    return source instanceof MessageReport report && report.series().intervals() < 3;
  }

  /** The outcome of a span says whether what was logged within it did harm. */
  private static boolean isComplaint(WatchedMessage message) {
    return !message.isWithinSpan()
        && message.traits().exhausted().isEmpty()
        && (!message.report().level().equals(EnumValues.RUNTIME_MESSAGE_LEVEL_INFO)
            || message.report().text().hasException());
  }

  private static boolean isError(WatchedMessage message) {
    String level = message.report().level();
    if (!isComplaint(message) || level.equals(EnumValues.RUNTIME_MESSAGE_LEVEL_INFO)) {
      return false;
    }
    return message.report().text().hasException()
        || message.traits().isSymptom()
        || (level.equals(EnumValues.RUNTIME_MESSAGE_LEVEL_ERROR)
            && FAILURE.matcher(message.report().text().text()).find());
  }

  private boolean isHarm(
      WatchedMessage message, Collection<ServiceEvidence> all, Reporter reporter, long time) {
    MessageReport report = message.report();
    // The average rate of a long series hides that it has fallen to a trickle.
    if (message.goesOnAlerting(KindNames.REPEATED_ERRORS)) {
      return message.recentRate() >= MIN_RATE / 2;
    }
    double accepted = service.acceptedUpTo(report.id());
    if (accepted > 0) {
      return message.recentRate() > accepted;
    }
    Run run = runs.get(report.id());
    if (run == null
        || report.series().count() < MIN_EVENTS
        || message.rate() < MIN_RATE
        || message.recentRate() < Math.max(0.75 * MIN_RATE, 3 * message.baseline())
        || time - run.since() > NORMAL_AFTER
        || !run.isNew()
        || isBadRequest(report)
        || !isUnexplained(message, all, reporter, time)) {
      return false;
    }
    // Traced requests show whether a new version works.
    return !run.isOfStart()
        || (!message.node().showsWork()
            && report.text().hasException()
            && message.rate() >= MIN_RATE_AFTER_START);
  }

  /** Whether it is no habit, and not about a client or a peer that has left. */
  private boolean isUnexplained(
      WatchedMessage message, Collection<ServiceEvidence> all, Reporter reporter, long time) {
    return message.isUnexpected(reporter, time)
        && !CLIENT_LEFT.matcher(message.report().quoted()).find()
        && !(isAboutPeer(message) && !isOfStart(message) && followsStopOfPeer(message, all));
  }

  private static boolean isAboutPeer(WatchedMessage message) {
    return message.traits().isAboutConnection()
        || ABOUT_PEER.matcher(message.report().quoted()).find();
  }

  private static boolean isOfStart(WatchedMessage message) {
    return message.since() < message.node().startedAt() + ServiceEvidence.JOINING;
  }

  /** Replicas of other applications stop all the time, so only servers count beside its own. */
  private boolean followsStopOfPeer(WatchedMessage message, Collection<ServiceEvidence> all) {
    return all.stream()
        .filter(each -> each.hadStopBefore(message.since(), TIMEOUT))
        .anyMatch(
            each ->
                each.equals(service)
                    || each.showsOnlyProcesses()
                    || each.nodes().stream().anyMatch(NodeEvidence::isServer));
  }

  private HarmFindings.Harm harmOf(WatchedMessage message, Reporter reporter, long time) {
    long since = message.since();
    long from = since;
    if (service.isAtStop(since) || service.isAtStart(since)) {
      from = Math.max(since, service.restartsOverAt(since, Launch.STARTING, AFTER_STOP));
    }
    if (isAboutPeer(message)) {
      from = Math.max(from, service.absenceOverAt(since, time));
    }
    if (message.traits().isSymptom() && isOfStart(message)) {
      from = Math.max(from, firstStart + WatchedMessage.COLD_START);
    }
    MessageReport report = message.report();
    // Failed work is logged at the level ERROR, and with its exception.
    double weight =
        (report.text().hasException() ? 10 : 1)
            * (report.level().equals(EnumValues.RUNTIME_MESSAGE_LEVEL_ERROR) ? 10 : 1);
    return new HarmFindings.Harm(
        message.clue(reporter, time),
        from,
        weight * message.rate(),
        message::describe,
        Optional.empty());
  }
}
