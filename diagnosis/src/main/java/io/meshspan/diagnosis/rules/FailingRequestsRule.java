package io.meshspan.diagnosis.rules;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Service;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.verdict.Reporter;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Statement;
import io.meshspan.diagnosis.verdict.Verdict;
import io.meshspan.store.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a service that fails far more of its requests than it usually does. */
final class FailingRequestsRule implements Rule {
  private static final String KIND = "failing-requests";

  /** Two steps in a row must fail. Each lasts this long, or until it has enough requests. */
  private static final long STEP = 10 * SECOND;

  private static final int MIN_REQUESTS = 10;
  private static final int MIN_PAST = 50;

  /** The past is about this many steps. */
  private static final double FADING = 1 - 1.0 / 360;

  /** By then it is more than a restart of something that the service calls. */
  private static final long LASTING = MINUTE;

  private static final int MAX_ERROR = 200;

  private final Reporter reporter;
  private final double minShare;
  private final Map<Service, Requests> byService = new HashMap<>();
  private Requests last;

  private static final class Counts {
    int all;
    int failed;
  }

  /** The requests of a service: in the past, and in the present step. */
  private static final class Requests {
    final Service service;
    final Map<Node, Counts> byReplica = new HashMap<>();
    final List<SpanRef> evidence = new ArrayList<>();
    double pastCount;
    double pastFailed;
    long stepAt;
    long lastAt;
    int count;
    int failed;
    int failingSteps;
    long since;
    long lastEnd;
    String error = "";

    Requests(Service service, long now) {
      this.service = service;
      this.stepAt = now;
    }

    Topic topic() {
      return Topic.of(service.mesh(), KIND, new Subject.OfService(service.name()));
    }
  }

  FailingRequestsRule(Reporter reporter, double minShare) {
    this.reporter = reporter;
    this.minShare = minShare;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.addRequests(this::onRequest);
  }

  private void onRequest(Span span, Node node, long now) {
    if (last == null || !last.service.equals(node.service())) {
      last = byService.computeIfAbsent(node.service(), service -> new Requests(service, now));
    }
    last.count++;
    last.lastAt = now;
    Counts own = last.byReplica.computeIfAbsent(node, any -> new Counts());
    own.all++;
    if (span.failed() && !isClientsFault(span)) {
      own.failed++;
      addFailed(last, span, node);
    }
  }

  /** Some instrumentations mark a server's 4xx as an error. */
  private static boolean isClientsFault(Span span) {
    return Stream.of("http.response.status_code", "http.status_code")
        .anyMatch(key -> Attributes.text(span, key).startsWith("4"));
  }

  private static void addFailed(Requests requests, Span span, Node node) {
    if (requests.failed++ == 0 && requests.failingSteps == 0) {
      requests.since = span.startEpochNanos();
      requests.evidence.clear();
    }
    requests.lastEnd = span.endEpochNanos();

    String message = span.status().message();
    requests.error =
        Texts.shortened(
            message.isEmpty() ? Attributes.text(span, "error.type") : message, MAX_ERROR);
    if (requests.evidence.size() < 4) {
      requests.evidence.add(SpanRef.of(span, node.name()));
    }
  }

  @Override
  public void evaluate(long now) {
    for (Requests each : byService.values()) {
      if (now - each.stepAt >= STEP && each.count >= MIN_REQUESTS) {
        endStep(each, now);
      }
    }
    if (byService
        .values()
        .removeIf(each -> now - each.lastAt > 60 * MINUTE || each.service.isGone())) {
      last = null;
    }
  }

  private void endStep(Requests requests, long now) {
    Optional<Node> culprit = culprit(requests);
    // One replica of many may fail all of its requests, and few of the service's.
    double share =
        culprit
            .map(requests.byReplica::get)
            .map(own -> (double) own.failed / own.all)
            .orElse((double) requests.failed / requests.count);
    double usual = requests.pastFailed / Math.max(1, requests.pastCount);
    boolean wasFailing = requests.failed > 0 && reporter.isOpen(requests.topic());
    boolean isFailing =
        wasFailing
            ? share >= Math.max(minShare / 2, 2 * usual)
            : requests.pastCount >= MIN_PAST && share >= minShare && isBeyondChance(requests);
    if (!isFailing) {
      requests.failingSteps = 0;
      requests.pastCount = requests.pastCount * FADING + requests.count;
      requests.pastFailed = requests.pastFailed * FADING + requests.failed;
    } else if ((++requests.failingSteps >= 2 || wasFailing)
        && !callsFailingService(requests, wasFailing)) {
      report(requests, culprit, share, usual, now);
    }
    requests.stepAt = now;
    requests.count = 0;
    requests.failed = 0;
    requests.byReplica.clear();
  }

  /** Three times the usual number, and five standard deviations more. */
  private static boolean isBeyondChance(Requests requests) {
    double expected = requests.count * (requests.pastFailed + 1) / requests.pastCount;
    return requests.failed >= 3 * expected + 5 * Math.sqrt(expected) + 2;
  }

  /** The callers of a failing service suffer from it; it alone is reported. */
  private boolean callsFailingService(Requests caller, boolean isReported) {
    return !isReported
        && byService.values().stream()
            .anyMatch(
                each ->
                    each.failingSteps > 0
                        && each.service.callers().contains(caller.service)
                        && !caller.service.callers().contains(each.service));
  }

  /** The one replica on which nearly all of the failures happen. */
  private static Optional<Node> culprit(Requests requests) {
    return requests.byReplica.entrySet().stream()
        .filter(each -> requests.byReplica.size() > 1 && each.getValue().all >= MIN_REQUESTS / 2)
        .filter(each -> each.getValue().failed > 0.9 * requests.failed)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private void report(
      Requests requests, Optional<Node> culprit, double share, double usual, long now) {
    Statement statement =
        Sentence.FAILING.with(
            culprit.map(Node::name).orElse(requests.service.name()),
            Math.round(100 * share),
            Math.round(100 * usual),
            requests.error.isEmpty() ? "" : Sentence.FAILING_WITH.with(requests.error));
    Confidence confidence =
        requests.lastEnd - requests.since > LASTING ? Confidence.VERY_LIKELY : Confidence.LIKELY;
    reporter.report(
        new Verdict(
            requests.topic(),
            confidence,
            requests.since,
            requests.lastEnd,
            statement,
            requests.evidence),
        Math.min(3 * (now - requests.stepAt), 30 * MINUTE),
        now);
  }
}
