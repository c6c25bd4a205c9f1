package io.meshspan.query.services;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.services.Traffic.Destination;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.node.CallTarget;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Attributes calls without a server span to the service that usually serves their address. */
final class CalleeResolver {
  /** How far to look back for a service that was down during the whole range. */
  private static final long LOOKBACK_NANOS = Duration.ofHours(24).toNanos();

  private static final int MAX_LOOKBACKS = 20;
  private static final int SPANS_PER_LOOKBACK = 500;

  /** The majority needed to attribute by span name, which is weaker evidence than an address. */
  private static final double MAJORITY_BY_NAME = 0.95;

  private static final double MAJORITY_BY_ADDRESS = 0.5;

  /** A host in Compose or Kubernetes: {@code stock:8080}, {@code stock.shop.svc.cluster.local}. */
  private static final Pattern SERVICE_HOST =
      Pattern.compile("([^.:]+)(?:\\.[^.:]+\\.svc(?:\\.[^:]+)?)?(?::\\d+)?");

  private final QueryService queries;
  private final TimeRange range;
  private final Traffic traffic;
  private final Set<String> services;
  private final Deadline lookbackTime;
  private final Map<Component, Map<Component, Integer>> answersByAddress = new HashMap<>();
  private final Map<String, List<Component>> senders;
  private final Map<Component, Optional<Component>> byAddress = new HashMap<>();
  private final Map<Destination, Optional<Component>> byDestination = new HashMap<>();
  private int lookbacks;

  CalleeResolver(QueryService queries, TimeRange range, Traffic traffic, Set<String> services) {
    this.queries = queries;
    this.range = range;
    this.traffic = traffic;
    this.services = services;
    this.senders = traffic.senders().stream().collect(Collectors.groupingBy(Component::name));
    this.lookbackTime = queries.deadline(20);
  }

  void resolve() {
    traffic.answers.forEach(this::addAnswers);
    traffic.calls.forEach(this::resolve);
    // A request in the range may wait for a call that starts after it.
    traffic.requests.forEach(each -> each.waits().forEach(wait -> resolve(wait.call())));
  }

  private void addAnswers(Destination destination, Map<Component, Integer> counts) {
    Map<Component, Integer> all =
        answersByAddress.computeIfAbsent(destination.server(), any -> new HashMap<>());
    counts.forEach((service, count) -> all.merge(service, count, Integer::sum));
  }

  private void resolve(ServiceCall call) {
    if (!call.callee().isService() && call.callee().type() != Component.Type.QUEUE) {
      byDestination
          .computeIfAbsent(
              Destination.of(call.caller(), call.callee(), call.operation()), this::serviceAt)
          .ifPresent(call::resolve);
    }
  }

  /**
   * Prefers the caller's own calls, because an address such as localhost differs between callers.
   */
  private Optional<Component> serviceAt(Destination destination) {
    Component server = destination.server();
    if (server.equals(Component.unknown(server.mesh()))) {
      return majority(traffic.answers.get(destination), MAJORITY_BY_NAME);
    }
    return majority(traffic.answers.get(destination), MAJORITY_BY_ADDRESS)
        .or(() -> byAddress.computeIfAbsent(server, this::serviceAt));
  }

  private Optional<Component> serviceAt(Component server) {
    if (answersByAddress.containsKey(server) || server.type() != Component.Type.SERVER) {
      return majority(answersByAddress.get(server), MAJORITY_BY_ADDRESS);
    }
    Optional<Span> client = Optional.ofNullable(traffic.unanswered.get(server));
    return byName(server)
        .or(
            () ->
                client
                    .flatMap(queries::calledBy)
                    .map(at -> ServiceReplica.of(at.process()).service()))
        .or(() -> client.filter(SpanOutcome::hasError).flatMap(span -> lookBack(server, span)));
  }

  private Optional<Component> byName(Component server) {
    Matcher host = SERVICE_HOST.matcher(server.name());
    String name =
        !services.contains(server.name()) && host.matches() ? host.group(1) : server.name();
    if (!services.contains(name)) {
      return Optional.empty();
    }
    Component inSameMesh = new Component(Component.Type.SERVICE, server.mesh(), name);
    List<Component> named = senders.getOrDefault(name, List.of());
    return Optional.of(named.size() == 1 ? named.get(0) : inSameMesh);
  }

  /** Reads the newest calls to the address that did not fail. */
  private Optional<Component> lookBack(Component server, Span failed) {
    if (++lookbacks > MAX_LOOKBACKS) {
      return Optional.empty();
    }
    TimeRange earlier =
        new TimeRange(range.widenedBy(LOOKBACK_NANOS).startEpochNanos(), range.endEpochNanos());
    Traffic found = new Traffic(queries);
    int[] spans = {0};
    queries.scan(
        new TraceFilter(earlier, successesLike(failed, server)),
        TraceVisitor.asLongAs(
            () -> !lookbackTime.isExpired(),
            trace -> {
              TraceAnalysis.add(trace, earlier, 1, found);
              spans[0] += trace.spans().size();
              return spans[0] < SPANS_PER_LOOKBACK ? Next.CONTINUE : Next.STOP;
            }));
    found.answers.forEach(
        (destination, counts) -> {
          if (destination.server().equals(server)) {
            addAnswers(destination, counts);
          }
        });
    return majority(answersByAddress.get(server), MAJORITY_BY_ADDRESS);
  }

  private static SpanPredicate successesLike(Span failed, Component server) {
    Set<SpanPredicate.Place> onSpan = Set.of(SpanPredicate.Place.SPAN);
    SpanPredicate test =
        new SpanPredicate.OnKind(Set.of(SpanKind.CLIENT))
            .and(new SpanPredicate.OnStatus(Set.of(Status.Code.UNSET, Status.Code.OK)));
    for (Attribute each : failed.attributes()) {
      String text = each.value().text();
      if (CallTarget.reads(each.key()) && server.name().contains(text)) {
        test = test.and(SpanPredicate.OnAttribute.ofText(onSpan, each.key(), text));
      } else if (CallTarget.reads(each.key()) && text.contains(server.name())) {
        test =
            test.and(
                new SpanPredicate.OnAttribute(
                    onSpan, each.key(), url -> url.text().contains(server.name())));
      }
    }
    return test;
  }

  /**
   * Returns the service that served more than {@code share} of the calls. {@code answers} may be
   * null.
   */
  private static Optional<Component> majority(Map<Component, Integer> answers, double share) {
    if (answers == null) {
      return Optional.empty();
    }
    double all = answers.values().stream().mapToInt(Integer::intValue).sum();
    return answers.entrySet().stream()
        .max(Comparator.comparingInt(Map.Entry::getValue))
        .filter(most -> most.getValue() > share * all)
        .map(Map.Entry::getKey);
  }
}
