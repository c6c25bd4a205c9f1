package io.meshspan.query.services;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.QueryService;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The requests and calls in the traces that one query has read. Not thread-safe. */
final class Traffic {
  /** The maximum number of addresses for which an example span is kept. */
  private static final int MAX_EXAMPLES = 2_000;

  final OperationNames operations;
  final List<ServiceRequest> requests = new ArrayList<>();
  final List<ServiceCall> calls = new ArrayList<>();
  final List<LinkedMessage> linkedMessages = new ArrayList<>();

  /** How often each service answered at a destination. */
  final Map<Destination, Map<Component, Integer>> answers = new HashMap<>();

  /** A client span without an answer for each address; a failed one if there is any. */
  final Map<Component, Span> unanswered = new LinkedHashMap<>();

  private final IdentityHashMap<Resource, ServiceReplica> bySameResource = new IdentityHashMap<>();
  private final Map<Resource, ServiceReplica> byEqualResource = new HashMap<>();
  private final Map<Component, Component> dependencies = new HashMap<>();

  /**
   * Where a caller sends calls.
   *
   * @param operation "" unless the server is {@link Component#unknown}
   */
  record Destination(Component caller, Component server, String operation) {
    static Destination of(Component caller, Component server, String operation) {
      boolean isUnknown = server.equals(Component.unknown(caller.mesh()));
      return new Destination(caller, server, isUnknown ? operation : "");
    }
  }

  /** A consumer span that names no queue, and links to its producer. */
  record LinkedMessage(Component consumer, String operation, Measurement measurement, Link link) {}

  Traffic(QueryService queries) {
    operations = queries.operationNames();
  }

  ServiceReplica replica(Resource resource) {
    return bySameResource.computeIfAbsent(
        resource, any -> byEqualResource.computeIfAbsent(resource, ServiceReplica::of));
  }

  /** Interns the component, because each call holds a reference. */
  Component dependency(Optional<CallTarget> target, Component caller) {
    Component found =
        target.isEmpty()
            ? Component.unknown(caller.mesh())
            : Component.of(target.get(), caller.mesh());
    return dependencies.computeIfAbsent(found, any -> found);
  }

  void addAnswer(Destination destination, Component service) {
    answers.computeIfAbsent(destination, any -> new HashMap<>()).merge(service, 1, Integer::sum);
  }

  void addUnanswered(Component server, Span client) {
    Span known = unanswered.get(server);
    if (known == null
        ? unanswered.size() < MAX_EXAMPLES
        : SpanOutcome.hasError(client) && !SpanOutcome.hasError(known)) {
      unanswered.put(server, client);
    }
  }

  /** Adds the requests, calls and messages of other traffic that involve a wanted component. */
  void add(Traffic other, Predicate<Component> isWanted) {
    other.requests.stream().filter(each -> isWanted.test(each.service())).forEach(requests::add);
    other.calls.stream()
        .filter(each -> isWanted.test(each.caller()) || isWanted.test(each.callee()))
        .forEach(calls::add);
    other.linkedMessages.stream()
        .filter(each -> isWanted.test(each.consumer()))
        .forEach(linkedMessages::add);
    other.answers.forEach(answers::putIfAbsent);
    other.unanswered.forEach(this::addUnanswered);
  }

  /** The services that sent any span of the traces, in the range or not. */
  Set<Component> senders() {
    Set<Component> all = new LinkedHashSet<>();
    byEqualResource.values().forEach(each -> all.add(each.service()));
    return all;
  }

  /** The components with a request or call. */
  Set<Component> components() {
    Set<Component> all = new LinkedHashSet<>();
    requests.forEach(each -> all.add(each.service()));
    for (ServiceCall call : calls) {
      all.add(call.caller());
      all.add(call.callee());
    }
    return all;
  }
}
