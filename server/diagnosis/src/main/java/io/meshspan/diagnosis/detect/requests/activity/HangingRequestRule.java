package io.meshspan.diagnosis.detect.requests.activity;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.requests.faults.FaultReporter;
import io.meshspan.diagnosis.detect.requests.graph.OperationStats;
import io.meshspan.diagnosis.detect.requests.graph.RequestGraph;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.measure.LongPolls;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds operations whose requests no longer end. Other rules see a request only at its end. */
public final class HangingRequestRule implements Rule {
  private static final String KIND = KindNames.HANGING_REQUESTS;

  /** A request hangs if even this part of its age would be slow for its operation. */
  private static final int FAR_BEYOND = 10;

  /** Single requests that got stuck over days do not add up to an incident. */
  private static final long RECENT = 10 * MINUTE;

  /** A restarted service may hang again soon, and reports that after 10 s. */
  private static final long HOLD = 45 * SECOND;

  private static final int MAX_REPLICAS = 50;
  private static final int MAX_EXAMPLES = 3;

  private final ActivityLog log;
  private final RequestGraph graph;
  private final Nodes nodes;
  private final Reporter reporter;

  public HangingRequestRule(ActivityLog log, RequestGraph graph, Nodes nodes, Reporter reporter) {
    this.nodes = nodes;
    this.log = log;
    this.graph = graph;
    this.reporter = reporter;
  }

  @Override
  public void evaluate(long now) {
    // In a chain of hanging requests, the callers only wait for the last one.
    Map<TraceId, SampledSpan> innermost = new LinkedHashMap<>();
    log.unfinished()
        .forEach(
            each ->
                innermost.merge(
                    each.ref().trace(),
                    each,
                    (one, other) -> one.start() > other.start() ? one : other));
    Map<TracedService, List<SampledSpan>> hanging = new LinkedHashMap<>();
    for (SampledSpan each : innermost.values()) {
      // Since the backend's start, none of its requests may have ended.
      TracedService service = graph.service(each.node().mesh(), each.node().service().name(), now);
      if (hangs(each, service, now)) {
        hanging.computeIfAbsent(service, any -> new ArrayList<>()).add(each);
      }
    }
    hanging.forEach((service, requests) -> report(service, requests, now));
    reporter.verify(
        KIND, open -> Health.ofAll(open.criteria().stream().map(it -> healthOf(open, it))), now);
  }

  /** The value has the process, the arrival of the request's report, and when the next is due. */
  private static Criterion criterionOf(SampledSpan request) {
    long due = request.arrivedAt() + request.ref().durationNanos() + ActivityLog.REPORT_DELAY;
    String value =
        request.node().process().run().hashCode() + " " + request.arrivedAt() + " " + due;
    return new Criterion(request.node().name(), request.ref().name(), value, false);
  }

  /**
   * A request of the operation must complete. The process that hung is then healthy if it reports
   * no more open ones, and its successor if it goes on completing them.
   */
  private Health healthOf(FindingReport open, Criterion criterion) {
    long[] value = Stream.of(criterion.value().split(" ", -1)).mapToLong(Long::parseLong).toArray();
    TracedService service = graph.knownService(open.mesh(), open.subjects().get(0).text());
    if (service == null) {
      return Health.UNKNOWN;
    }
    OperationStats operation = graph.knownOperation(service, criterion.name());
    long servedAt = service.failures.detector.lastObservedAt();
    long completedAt =
        OperationNames.lacksRoute(criterion.name())
            ? servedAt
            : operation != null ? operation.failures.detector.lastObservedAt() : value[1];
    Node node = nodes.named(open.mesh(), criterion.node()).filter(Node::isUp).orElse(null);
    if (node != null
        && node.process() != null
        && node.process().run().hashCode() == value[0]
        && completedAt > value[1]) {
      long seenAt = node.activity().lastSeenAt();
      boolean isForgotten = Math.max(node.activity().firstSeenAt(), node.missingAt()) > value[1];
      return isForgotten && seenAt < value[2] ? Health.UNKNOWN : Health.healthy(seenAt);
    }
    boolean isNoLongerCalled = servedAt - Math.max(completedAt, service.firstSeenAt) > RECENT;
    return isNoLongerCalled ? Health.GONE : Health.healthy(completedAt);
  }

  private boolean hangs(SampledSpan request, TracedService service, long now) {
    long age = request.ref().durationNanos();
    OperationStats operation = graph.knownOperation(service, request.ref().name());
    Optional<FindingReport> open = reporter.find(service.findingKey(KIND));
    boolean isAlerting =
        open.stream()
            .flatMap(each -> each.criteria().stream())
            .anyMatch(each -> each.name().equals(request.ref().name()));
    // A span that gets its route only at its end has no baseline. No route should block so long.
    boolean isUnusual =
        operation == null
            ? OperationNames.lacksRoute(request.ref().name())
                && request.samples().stream()
                    .limit(1)
                    .anyMatch(
                        each ->
                            each.type() == SpanActivity.Type.LOCK
                                || each.type() == SpanActivity.Type.POOL)
            : !operation.isLongPoll
                && !LongPolls.isNamedLikeOne(operation.name)
                && operation.totalTime.isSlow(age / FAR_BEYOND, 0);
    boolean lacksBaseline = operation == null || !operation.totalTime.isKnown();
    return (isUnusual || (isAlerting && lacksBaseline))
        && (isAlerting || age >= reporter.limits(service.findingKey(KIND)).nanos(Limit.FOR))
        && (age + now - request.arrivedAt() < RECENT || open.isPresent())
        && HotSpot.time(
                request.samples().stream().filter(HangingRequestRule::occupiesThread).toList())
            > age / 2.0;
  }

  /** A request without a thread may be a subscription, and one that writes, a large download. */
  private static boolean occupiesThread(Sample sample) {
    return sample.type() != SpanActivity.Type.NO_THREAD
        && !(sample.type().mayAwaitChild()
            && sample.callee().toLowerCase(Locale.ROOT).contains("write"));
  }

  private void report(TracedService service, List<SampledSpan> requests, long now) {
    FindingKey key = service.findingKey(KIND);
    if (!reporter.limits(key).isReachedBy(requests.size())
        || (!reporter.isOpen(key) && hasAlert(service))) {
      return;
    }
    reporter.report(
        new Detection(
            key,
            Confidence.CERTAIN,
            requests.stream().mapToLong(SampledSpan::start).min().orElseThrow(),
            requests.get(0).end() + now - requests.get(0).arrivedAt(),
            describe(service, requests, now),
            requests.stream().limit(MAX_EXAMPLES).map(SampledSpan::ref).toList(),
            requests.stream().map(HangingRequestRule::criterionOf).toList()),
        HOLD,
        now);
    reporter
        .topology()
        .dependsOn(
            key,
            service.outgoing().stream()
                .map(edge -> new Place(service.mesh(), edge.callee.subject()))
                .toList());
    reporter
        .topology()
        .affects(
            key,
            service.incoming().stream()
                .flatMap(
                    edge ->
                        Stream.concat(
                            Stream.of(edge.caller.subject()),
                            edge.caller
                                .activeProcesses()
                                .limit(MAX_REPLICAS)
                                .map(each -> each.node().subject())))
                .map(each -> new Place(service.mesh(), each))
                .toList());
  }

  /** That incident gets the hanging requests as its root cause instead. */
  private boolean hasAlert(TracedService service) {
    return FaultReporter.KINDS.stream()
        .flatMap(kind -> reporter.find(service.findingKey(kind)).stream())
        .anyMatch(each -> !each.isHint());
  }

  /** A request is reported again only when its age has doubled. */
  private static Statement describe(TracedService service, List<SampledSpan> requests, long now) {
    return Sentence.HANGING_REQUESTS.with(
        requests.size(),
        requests.stream().map(each -> Texts.code(each.ref().name())).distinct().toList(),
        service.name(),
        Duration.ofNanos(
            requests.stream()
                .mapToLong(each -> each.ref().durationNanos() + now - each.arrivedAt())
                .max()
                .orElseThrow()));
  }
}
