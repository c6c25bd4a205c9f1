package io.meshspan.diagnosis.detect.jvm;

import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.StallReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides which stalls of a service are harm: those that take all threads of one purpose. */
final class BlockedPools {
  /** A smaller pool is often that of a batch job, whose threads all wait for one long query. */
  static final int MIN_WORKERS = 8;

  /** Each of these threads serves its connections alone, and must never block. */
  private static final Pattern EVENT_LOOP =
      Pattern.compile(
          "(?i)(nio|epoll|kqueue|io_?uring|threadio)EventLoopGroup|reactor-\\w+-(nio|epoll|kqueue)"
              + "|-eventloop-thread|-worker-(ELG|nio|epoll)|transport_worker|\\bI/O-");

  private static final String OF_EVENT_LOOP =
      "An event loop must not block. Move that call to a worker pool, or use a non-blocking client.";

  private final ServiceEvidence service;
  private final HarmFindings findings;

  BlockedPools(ServiceEvidence service) {
    this.service = service;
    findings = new HarmFindings(service, KindNames.BLOCKED_THREADS);
  }

  void evaluate(Reporter reporter, long now) {
    List<HarmFindings.Harm> harms = new ArrayList<>();
    for (NodeEvidence node : service.nodes()) {
      for (WatchedStall each : node.stalls()) {
        harmOf(each, reporter, node.time(now)).ifPresent(harms::add);
      }
    }
    findings.report(harms, reporter, now);
  }

  private static Optional<HarmFindings.Harm> harmOf(
      WatchedStall stall, Reporter reporter, long time) {
    StallReport report = stall.report();
    Clue clue = stall.clue(reporter, time);
    // A hint has lasted, and is no part of a start. A deadlock and a hung disk alert by themselves.
    if (stall.isBusy()
        || !clue.kind().equals(KindNames.STUCK_THREADS)
        || clue.severity() != Clue.Severity.HINT
        || report.activity().equals(EnumValues.RUNTIME_STALL_ACTIVITY_COMPUTE)) {
      return Optional.empty();
    }
    boolean isEventLoop = EVENT_LOOP.matcher(report.thread()).find();
    boolean isAtLock = report.activity().equals(EnumValues.RUNTIME_STALL_ACTIVITY_LOCK);
    if (!isEventLoop && !(report.isWholePool() && (isAtLock || report.threads() >= MIN_WORKERS))) {
      return Optional.empty();
    }
    // A busy pool is in one place too, but its calls return.
    long from = isEventLoop ? stall.since() : report.stillSince();
    // Threads that were never seen to work may just wait for it.
    boolean mayBeIdle =
        !isAtLock
            && from < stall.node().agentStartedAt() + ServiceEvidence.JOINING
            && !stall.node().alerts.contains(KindNames.BLOCKED_THREADS, clue.id());
    if (from == report.lastAt() || mayBeIdle) {
      return Optional.empty();
    }
    return Optional.of(
        new HarmFindings.Harm(
            clue,
            from,
            (double) report.threads(),
            clue.sentence(),
            Optional.of(OF_EVENT_LOOP).filter(any -> isEventLoop)));
  }
}
