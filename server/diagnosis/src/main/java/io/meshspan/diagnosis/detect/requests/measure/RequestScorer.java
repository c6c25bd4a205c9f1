package io.meshspan.diagnosis.detect.requests.measure;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.changepoint.DurationBaseline;
import io.meshspan.diagnosis.baseline.changepoint.Observation;
import io.meshspan.diagnosis.detect.requests.graph.BadRequest;
import io.meshspan.diagnosis.detect.requests.graph.CallPatterns;
import io.meshspan.diagnosis.detect.requests.graph.GraphComponent;
import io.meshspan.diagnosis.detect.requests.graph.OperationStats;
import io.meshspan.diagnosis.detect.requests.graph.Outcome;
import io.meshspan.diagnosis.detect.requests.graph.RequestGraph;
import io.meshspan.diagnosis.detect.requests.graph.Signal;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.profile.Place;
import io.meshspan.diagnosis.detect.requests.profile.Profile;
import io.meshspan.diagnosis.detect.requests.profile.Profiles;
import io.meshspan.diagnosis.support.SpanErrors;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.CallTarget;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures a complete request: its own time, its outcome, its calls, and where it was slow or
 * failed.
 */
final class RequestScorer {
  /** With this many times its usual calls, their number explains why a request is slow. */
  private static final int MORE_CALLS = 4;

  /** The weight of one request in its operation's usual number of calls. */
  private static final double LEARNING_RATE = 0.05;

  private final RequestGraph graph;
  private final SignalRecorder recorder;
  private final CallScorer calls;
  private final Profiles profiles;
  private final LongSupplier minSlowdown;
  private final Consumer<ScoredRequest> onScored;

  RequestScorer(
      RequestGraph graph,
      SignalRecorder recorder,
      Profiles profiles,
      LongSupplier minSlowdown,
      Consumer<ScoredRequest> onScored) {
    this.onScored = onScored;
    this.profiles = profiles;
    this.graph = graph;
    this.recorder = recorder;
    this.calls = new CallScorer(graph, recorder, minSlowdown);
    this.minSlowdown = minSlowdown;
  }

  void score(Request request, long now) {
    Outcome outcome = Outcome.of(request.span, false);
    if (request.isJob()) {
      if (!request.service().servesRequests) {
        count(request, outcome, request.span.durationNanos(), now);
      }
      List<CallScorer.Scored> scored = calls.score(request, null, outcome.isFailure(), now);
      onScored.accept(request.scored(null, false, scored, now));
      return;
    }
    OperationStats operation = graph.operation(request.service(), request.span.name(), now);
    operation.enteredAt = request.span.parent().isEmpty() ? now : operation.enteredAt;
    long ownTime = request.ownTime();
    // A caller that gives up on a slow request ends its span, but not its trouble.
    boolean isAbandoned =
        operation.totalTime.isSlow(request.span.durationNanos(), SECOND)
            && SpanOutcome.isAbandoned(request.span);
    if ((outcome == Outcome.SUCCESS || isAbandoned)
        && !operation.isLongPoll
        && ownTime > SECOND
        && LongPolls.matches(request.span, isAbandoned ? 0 : ownTime, operation)) {
      operation.isLongPoll = true;
    }
    count(request, outcome, operation.isLongPoll ? -1 : request.span.durationNanos(), now);
    List<CallScorer.Scored> scored = calls.score(request, operation, outcome.isFailure(), now);
    Profile profile = profiles.of(operation, now);
    if (profile != null) {
      request.addTo(profile, scored);
    }
    boolean hasManyCalls =
        scored.size() >= Math.max(ScoredRequest.MANY_CALLS, MORE_CALLS * operation.usualCalls);
    // No callee is at fault if a request is slow because it makes far more calls than usual.
    if (hasManyCalls
        && operation.totalTime.isSlow(request.span.durationNanos(), minSlowdown.getAsLong())) {
      ownTime = request.span.durationNanos();
    } else if (outcome == Outcome.SUCCESS && !request.isIncomplete) {
      // A jump is learned slowly, since it may be a fault whose first requests are still fast.
      double rate = hasManyCalls ? LEARNING_RATE / 20 : LEARNING_RATE;
      double usual = Double.isNaN(operation.usualCalls) ? scored.size() : operation.usualCalls;
      operation.usualCalls = usual + rate * (scored.size() - usual);
    }
    boolean isSlowItself =
        !request.isIncomplete && operation.ownTime.isSlow(ownTime, minSlowdown.getAsLong());
    if (outcome.isFailure()) {
      scoreFailure(request, operation, scored, now);
    } else {
      recordOutcome(request, operation, false, false, null);
      scoreRefusal(request, operation, outcome, scored);
      if (outcome == Outcome.SUCCESS && !request.isIncomplete && !operation.isLongPoll) {
        scoreTimes(request, operation, ownTime, scored, now);
        operation
            .regression(now)
            .filter(any -> scored.stream().noneMatch(this::isServedSlowly))
            .ifPresent(signal -> scoreRegression(request, signal));
        scorePattern(request, operation, scored, now);
      } else if (isAbandoned && !operation.isLongPoll) {
        scoreTimes(request, operation, ownTime, scored, now);
      }
    }
    if (!operation.isLongPoll) {
      onScored.accept(request.scored(operation, isSlowItself, scored, now));
    }
  }

  private static void count(Request request, Outcome outcome, long nanos, long now) {
    request.service().recent.add(nanos, outcome.isFailure(), request.weight, now);
  }

  /** Blames the last failed call, unless a database rejected the request's statement. */
  private void scoreFailure(
      Request request, OperationStats operation, List<CallScorer.Scored> scored, long now) {
    Span span = request.span;
    String error = request.innerError.isEmpty() ? SpanErrors.of(span) : request.innerError;
    Optional<CallScorer.Scored> failed =
        scored.stream().filter(each -> each.call().hasFailed()).reduce((a, b) -> b);
    GraphComponent blamed = request.service();
    Outcome outcome = Outcome.SERVER_ERROR;
    if (failed.isPresent()) {
      Step call = failed.get().call();
      boolean isRejected = call.isTo(CallTarget.Type.DATABASE) && !call.outcome.isUnanswered();
      blamed = isRejected ? blamed : failed.get().callee();
      error = call.error.isEmpty() ? error : call.error;
      outcome = call.isUnanswered() ? call.outcome : outcome;
    } else {
      blamed = calls.scoreMissingConnection(request, error, now).orElse(blamed);
      outcome = blamed.equals(request.service()) ? outcome : Outcome.NO_CONNECTION;
    }
    Profile profile = profiles.of(operation, now);
    if (profile != null) {
      boolean isPassedOn =
          failed.isPresent() && failed.get().callee().equals(blamed) && !outcome.isUnanswered();
      profile.addFailure(
          span, request.weight, isPassedOn ? failed.get().place() : Place.within(blamed), error);
    }
    BadRequest example =
        request.failure(operation.name, outcome, error, blamed, operation.failures);
    if (!request.isIncomplete) {
      boolean isOwn = blamed.equals(request.service());
      recordOutcome(request, operation, isOwn, !isOwn, () -> example);
    }
    recorder.record(
        request, request.observation(true, 0), operation.degradation, null, () -> example);
  }

  private void recordOutcome(
      Request request,
      OperationStats operation,
      boolean isBad,
      boolean isPassedOn,
      Supplier<BadRequest> example) {
    Observation observation = request.observation(isBad, operation.failures.detector.normalShare());
    recorder.record(request, observation, operation.failures, request.service().failures, example);
    recorder.record(request, observation, request.process.failures, null, example);
    operation
        .passedFailures(isPassedOn)
        .ifPresent(
            signal ->
                recorder.record(
                    request, request.observation(isPassedOn, 0), signal, null, example));
  }

  /** A refusal that a traced callee has caused counts there. */
  private void scoreRefusal(
      Request request, OperationStats operation, Outcome outcome, List<CallScorer.Scored> scored) {
    Span span = request.span;
    boolean isOwn =
        outcome == Outcome.CLIENT_ERROR
            && !SpanOutcome.isAbandoned(span)
            && scored.stream()
                .noneMatch(each -> each.served() != null && each.call().outcome == outcome);
    recorder.record(
        request,
        request.observation(isOwn, 0),
        operation.refusals,
        null,
        () ->
            request.failure(
                operation.name,
                outcome,
                SpanErrors.code(span),
                request.service(),
                operation.refusals));
  }

  /** A callee that has slowed says nothing about its caller's release. */
  private boolean isServedSlowly(CallScorer.Scored each) {
    return each.served() != null
        && each.served().totalTime.isKnown()
        && each.served().totalTime.isSlower(each.call().duration(), minSlowdown.getAsLong());
  }

  private void scoreRegression(Request request, Signal signal) {
    SignalRecorder.Timing total = timing(request, request.span.durationNanos());
    DurationBaseline before = signal.durations().orElseThrow();
    List<TracedService.Release> releases = request.service().releases();
    String version = releases.isEmpty() ? request.process.version : releases.get(0).version();
    boolean isNew = version.equals(request.process.version);
    // The old version must not dilute a canary, but it proves the recovery after a rollback.
    if (signal.detector.isChanged()
        ? isNew || !request.service().runs(version)
        : isNew && total.isWarm()) {
      recorder.record(
          request,
          request.observation(before.isSlower(total.value(), total.margin()), 0),
          signal,
          null,
          () -> slow(request, signal, total.value(), before, request.service()));
    }
  }

  private void scoreTimes(
      Request request,
      OperationStats operation,
      long ownTime,
      List<CallScorer.Scored> scored,
      long now) {
    TracedService service = request.service();
    long total = request.span.durationNanos();
    boolean isSlowItself =
        recorder.time(
            request,
            timing(request, ownTime),
            operation.ownTime,
            operation.slow,
            service.ownTime,
            () -> slow(request, operation.slow, ownTime, operation.ownTime, service),
            now);
    if (!scored.isEmpty()) {
      recorder.record(
          request,
          request.observation(
              operation.totalTime.isSlow(total, minSlowdown.getAsLong())
                  && isSlowInSeveralPlaces(isSlowItself, scored),
              0),
          service.stalls,
          null,
          () -> slow(request, operation.degradation, total, operation.totalTime, service));
    }
    if (!operation.totalTime.isSlow(total, minSlowdown.getAsLong())) {
      service.usualFeatures.add(request.span, now);
    }
    recorder.time(
        request,
        timing(request, total),
        operation.totalTime,
        operation.degradation,
        null,
        () ->
            slow(
                request,
                operation.degradation,
                total,
                operation.totalTime,
                longest(service, ownTime, scored)),
        now);
  }

  private static boolean isSlowInSeveralPlaces(
      boolean isSlowItself, List<CallScorer.Scored> scored) {
    GraphComponent first = null;
    for (CallScorer.Scored each : scored) {
      if (each.isSlow()) {
        if (isSlowItself || (first != null && !first.equals(each.callee()))) {
          return true;
        }
        first = each.callee();
      }
    }
    return false;
  }

  private SignalRecorder.Timing timing(Request request, long value) {
    Span span = request.span;
    return new SignalRecorder.Timing(
        value,
        span.startEpochNanos(),
        span.endEpochNanos(),
        minSlowdown.getAsLong(),
        request.process.isWarm(request.arrivedAt - span.durationNanos()));
  }

  private static BadRequest slow(
      Request request,
      Signal signal,
      long value,
      DurationBaseline baseline,
      GraphComponent blamed) {
    return new BadRequest(
        request.ref(),
        request.span.endEpochNanos(),
        signal.label,
        value,
        baseline.median(),
        Outcome.SUCCESS,
        "",
        blamed,
        signal);
  }

  /**
   * Returns where the request spent most time. A slow request takes twice its normal time, so that
   * part has grown.
   */
  private static GraphComponent longest(
      TracedService service, long ownTime, List<CallScorer.Scored> scored) {
    Map<GraphComponent, Long> times = new LinkedHashMap<>(Map.of(service, ownTime));
    scored.forEach(each -> times.merge(each.callee(), each.call().duration(), Long::sum));
    return Collections.max(times.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  private void scorePattern(
      Request request, OperationStats operation, List<CallScorer.Scored> scored, long now) {
    if (operation.patterns == null && scored.isEmpty()) {
      return;
    }
    operation.patterns =
        operation.patterns == null ? new CallPatterns(operation, now) : operation.patterns;
    CallPatterns patterns = operation.patterns;
    long bits = 0;
    for (CallScorer.Scored each : scored) {
      if (each.stats() == null) {
        return; // its server span is missing, so the called operation is unknown
      }
      bits |= patterns.bitOf(each.stats());
    }
    CallPatterns.Entry own = patterns.add(bits, now);
    for (CallPatterns.Entry each : patterns.entries()) {
      Signal signal = each.signal();
      if (signal != null) {
        Observation observation = request.observation(each.equals(own), 0);
        recorder.record(
            request,
            observation,
            signal,
            null,
            () ->
                request.failure(
                    patterns.missingFrom(each),
                    Outcome.SUCCESS,
                    "",
                    scored.isEmpty() ? request.service() : scored.get(scored.size() - 1).callee(),
                    signal));
      }
    }
  }
}
