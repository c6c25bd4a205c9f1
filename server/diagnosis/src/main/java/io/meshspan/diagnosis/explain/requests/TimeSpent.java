package io.meshspan.diagnosis.explain.requests;

import static io.meshspan.diagnosis.support.Times.MILLI;

import io.meshspan.diagnosis.detect.requests.activity.ActivityLog;
import io.meshspan.diagnosis.detect.requests.activity.HotSpot;
import io.meshspan.diagnosis.detect.requests.activity.Sample;
import io.meshspan.diagnosis.detect.requests.activity.SampledSpan;
import io.meshspan.diagnosis.detect.requests.faults.ServiceFault;
import io.meshspan.diagnosis.detect.requests.graph.Edge;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.measure.LongPolls;
import io.meshspan.diagnosis.detect.requests.measure.ScoredRequest;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says where inside their process the slow requests of a fault spend their time. */
record TimeSpent(RequestLog log, ActivityLog activities, ServiceFault fault, long now) {
  /** Fewer requests may be outliers of their own. */
  private static final int MIN_REQUESTS = 3;

  /**
   * Samples must cover this share of the time. They miss much of a span just above the threshold.
   */
  private static final double MIN_COVERAGE = 0.25;

  /** The sampler sees every span of this length, unless it is short of CPU time. */
  private static final long ALWAYS_SEEN = 250 * MILLI;

  /** Bounds the work of one analysis. */
  private static final int MAX_USES = 1_000;

  /** A hot spot, and the root cause that names it. */
  record Explanation(HotSpot spot, Note cause) {
    /** In spans alone, a lock or an executor looks like a small connection pool. */
    boolean looksLikePool() {
      return spot.is(SpanActivity.Type.LOCK) || spot.typical().awaitsTask();
    }
  }

  /** Of the requests at the faulty service that are slow outside their calls. */
  Optional<Explanation> inService() {
    return fault.faulty instanceof TracedService service ? in(service) : Optional.empty();
  }

  private Optional<Explanation> in(TracedService service) {
    return of(requestsOf(service).filter(ScoredRequest::isSlowItself).map(Use::of).toList());
  }

  /** At a full pool, the time of its holders matters, and not that of those who wait for it. */
  Optional<Explanation> at(Optional<FullPool> pool) {
    if (pool.isEmpty()) {
      return inService()
          .or(() -> fault.faulty instanceof TracedService ? inUnfinished() : Optional.empty())
          .or(this::inCalls);
    } else if (!pool.get().hasHolder()) {
      return inUnfinished().filter(each -> !each.spot.is(SpanActivity.Type.POOL)).or(this::inCalls);
    }
    Suspect suspect = pool.get().holder().orElseThrow();
    boolean isMostlySelfTime =
        suspect.holder().callee() == null
            && suspect.uses().stream()
                    .mapToLong(each -> 2 * each.selfTime() - (each.end() - each.start()))
                    .sum()
                > 0;
    return (isMostlySelfTime ? of(suspect.uses()) : Optional.<Explanation>empty())
        .or(() -> in(suspect.holder().service()).filter(Explanation::looksLikePool));
  }

  /** Of calls that are delayed before they leave their client, as by its pool or by DNS. */
  private Optional<Explanation> inCalls() {
    List<Use> calls = new ArrayList<>();
    for (Edge edge : fault.edges()) {
      for (ScoredRequest request : requestsOf(edge.caller).toList()) {
        for (ScoredRequest.Call call : request.calls()) {
          if (call.callee().equals(edge.callee)) {
            calls.add(
                new Use(
                    Use.of(request, call).holder(),
                    call.start(),
                    call.end(),
                    call.usual(),
                    request));
          }
        }
      }
    }
    return of(calls).filter(each -> each.spot.typical().isInClient());
  }

  /** Of the requests that have not ended. A dependency has none, so those of its callers count. */
  private Optional<Explanation> inUnfinished() {
    Stream<TracedService> services =
        fault.faulty instanceof TracedService service
            ? Stream.of(service)
            : fault.edges().stream().map(each -> each.caller);
    return services
        .flatMap(
            each ->
                ofUnfinished(
                    activities, each.mesh(), each.name(), fault.start() - RequestLog.RETENTION)
                    .stream())
        .findFirst();
  }

  /** Of a service's unfinished requests that began after that time. */
  static Optional<Explanation> ofUnfinished(
      ActivityLog activities, MeshId mesh, String service, long since) {
    List<SampledSpan> all =
        activities.unfinished().stream()
            .filter(
                each ->
                    each.node().mesh().equals(mesh) && each.node().service().name().equals(service))
            .filter(each -> each.start() >= since && !LongPolls.isNamedLikeOne(each.ref().name()))
            .filter(
                each ->
                    !each.samples().isEmpty()
                        && each.samples().get(0).type() != SpanActivity.Type.NO_THREAD)
            .toList();
    // Those that wait for a pool are the victims of those that hold it.
    List<SampledSpan> holders =
        all.stream()
            .filter(each -> each.samples().get(0).type() != SpanActivity.Type.POOL)
            .toList();
    List<SampledSpan> requests = holders.size() >= MIN_REQUESTS ? holders : all;
    return HotSpot.of(requests.stream().flatMap(each -> each.samples().stream()).toList())
        .filter(any -> requests.size() >= MIN_REQUESTS)
        .map(
            spot ->
                explain(
                    Cause.HANG.with(
                        requests.stream()
                            .map(each -> Texts.code(each.ref().name()))
                            .distinct()
                            .toList(),
                        service,
                        Texts.percent(spot.share()),
                        spot.text()),
                    spot,
                    service));
  }

  private Stream<ScoredRequest> requestsOf(TracedService service) {
    return log.during(fault, service, now).stream().filter(each -> each.end() > fault.start());
  }

  /** Of these uses: either calls, or the self time of requests. */
  private Optional<Explanation> of(List<Use> all) {
    List<Sample> samples = new ArrayList<>();
    IdentityHashMap<Use, List<Sample>> sampled = new IdentityHashMap<>();
    List<Use> uses = all.subList(Math.max(0, all.size() - MAX_USES), all.size());
    double time = 0;
    for (Use use : uses) {
      List<Sample> own = samplesOf(use);
      // A longer one lacks samples only because its process had too many slow spans.
      if (!own.isEmpty() || use.selfTime() < ALWAYS_SEEN) {
        time += (double) use.selfTime();
      }
      if (!own.isEmpty()) {
        samples.addAll(own);
        sampled.put(use, own);
      }
    }
    if (sampled.size() < MIN_REQUESTS || HotSpot.time(samples) < MIN_COVERAGE * time) {
      return Optional.empty();
    }
    return HotSpot.of(samples)
        .map(
            spot -> {
              Use.Holder holder =
                  uses.stream()
                      .filter(
                          each -> sampled.getOrDefault(each, List.of()).contains(spot.typical()))
                      .findFirst()
                      .orElseThrow()
                      .holder();
              double ofHolder =
                  uses.stream()
                      .filter(each -> each.holder().equals(holder))
                      .mapToDouble(each -> (double) each.selfTime())
                      .sum();
              boolean isOne =
                  ofHolder
                      >= Groups.NEARLY_ALL
                          * uses.stream().mapToDouble(each -> (double) each.selfTime()).sum();
              String service = holder.service().name();
              Cause cause =
                  holder.callee() != null
                      ? Cause.CALLS_SPEND
                      : isOne ? Cause.SPENDS : Cause.REQUESTS_SPEND;
              Object name =
                  holder.callee() != null ? holder.callee().name() : Texts.code(holder.name());
              return explain(
                  cause.with(name, service, Texts.percent(spot.share()), spot.text()),
                  spot,
                  service);
            });
  }

  private List<Sample> samplesOf(Use use) {
    ScoredRequest request = use.request();
    boolean isCall = use.holder().callee() != null;
    return activities
        .of(request.trace(), request.process().node())
        .filter(
            span ->
                isCall
                    ? span.isCall() && span.start() == use.start()
                    : !span.isCall() && span.start() >= request.start())
        .flatMap(span -> span.samples().stream())
        .filter(each -> each.shareIn(use.start(), use.end()) > 0.5)
        .filter(each -> isCall || !awaitsCall(each, request))
        .toList();
  }

  /** A thread that waits while an asynchronous call runs is waiting for that call. */
  private static boolean awaitsCall(Sample sample, ScoredRequest request) {
    return sample.type().mayAwaitChild()
        && request.calls().stream()
                .mapToDouble(call -> sample.shareIn(call.start(), call.end()))
                .sum()
            > 0.5;
  }

  static Explanation explain(Statement sentence, HotSpot spot, String subject) {
    return new Explanation(
        spot,
        new Note(
            Note.Type.CAUSE,
            sentence.text(),
            Optional.empty(),
            false,
            Optional.of(spot.advice(subject))));
  }
}
