package io.meshspan.query.services;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.services.ServiceDetails.Neighbour;
import io.meshspan.query.services.ServiceDetails.Operation;
import io.meshspan.query.services.ServiceDetails.Step;
import io.meshspan.query.services.ServiceDetails.Summary;
import io.meshspan.query.services.ServiceDetails.Times;
import io.meshspan.query.services.ServiceDetails.Version;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Aggregates traffic into {@link ServiceDetails}. */
final class ServiceDetailsQuery {
  private static final int MAX_OPERATIONS = 50;
  private static final int MAX_NODES = 100;

  /** The maximum number of callers, of callees and of versions. */
  private static final int MAX_LISTED = 1_000;

  private final TimeRange range;
  private final Steps steps;
  private final Periods periods;
  private final double scale;
  private final ComponentNames names;
  private boolean isTruncated;
  private int moreOperations;

  private ServiceDetailsQuery(
      TimeRange range, Periods periods, double scale, ComponentNames names) {
    this.range = range;
    this.steps = new Steps(range);
    this.periods = periods;
    this.scale = scale;
    this.names = names;
  }

  static ServiceDetails run(
      QueryService queries,
      String name,
      TimeRange range,
      ToLongFunction<Component> dividingTime,
      int budget) {
    return compare(
        queries,
        name,
        range,
        (subject, any) -> Periods.divided(range, dividingTime.applyAsLong(subject)),
        budget);
  }

  /** The periods follow from the resolved component, and the starts of its requests or calls. */
  static ServiceDetails compare(
      QueryService queries,
      String name,
      TimeRange range,
      BiFunction<Component, LongStream, Periods> periodsOf,
      int budget) {
    // The map of one mesh names neighbours in others, such as stock@eu.
    QueryService scope = name.contains("@") ? queries.inAllMeshes() : queries;
    TrafficReader reader = new TrafficReader(scope, range, budget);
    Traffic traffic =
        ComponentLookup.service(name, reader.services())
            .map(reader::readService)
            .orElseGet(() -> reader.readDependency(name));
    Component subject =
        ComponentLookup.find(name, queries.mesh(), traffic.components(), reader.services());
    traffic.requests.removeIf(each -> !each.service().equals(subject));
    traffic.calls.removeIf(
        each -> !each.caller().equals(subject) && !each.callee().equals(subject));
    Set<Component> all = new LinkedHashSet<>(traffic.components());
    traffic.requests.forEach(each -> each.waits().forEach(wait -> all.add(wait.call().callee())));
    boolean isQualified = name.endsWith("@" + subject.mesh().name());
    Optional<MeshId> home = isQualified ? queries.mesh() : ComponentNames.home(queries.mesh(), all);
    ComponentNames names = new ComponentNames(all, home, reader.services());
    Stream<Measurement> measured =
        subject.isService()
            ? traffic.requests.stream().map(ServiceRequest::measurement)
            : traffic.calls.stream().map(ServiceCall::measurement);
    Periods periods = periodsOf.apply(subject, measured.mapToLong(Measurement::startEpochNanos));
    List<String> nodes = nodesOf(traffic.requests, scope.inMesh(subject.mesh()));
    List<ServiceRequest> counted = ServiceRequest.counted(traffic.requests, queries.classifier());
    return new ServiceDetailsQuery(range, periods, reader.scale(), names)
        .describe(name, subject, traffic, counted, nodes, reader.precision());
  }

  private static List<String> nodesOf(List<ServiceRequest> requests, QueryService ofMesh) {
    List<Resource> processes =
        requests.stream().map(each -> each.replica().process()).distinct().toList();
    return processes.stream()
        .map(NodeNames.ofProcesses(ofMesh, processes)::name)
        .distinct()
        .sorted(NodeIds.NATURAL_ORDER)
        .limit(MAX_NODES)
        .toList();
  }

  private ServiceDetails describe(
      String name,
      Component subject,
      Traffic traffic,
      List<ServiceRequest> counted,
      List<String> nodes,
      Precision precision) {
    List<ServiceCall> incoming =
        traffic.calls.stream().filter(each -> each.callee().equals(subject)).toList();
    List<ServiceCall> outgoing =
        traffic.calls.stream().filter(each -> each.caller().equals(subject)).toList();
    List<ServiceRequest> requests = traffic.requests;
    List<Operation> operations =
        subject.isService()
            ? operations(
                requests, ServiceRequest::operation, ServiceRequest::measurement, this::ofRequests)
            : operations(incoming, ServiceCall::operation, ServiceCall::measurement, this::ofCalls);
    List<Neighbour> callers = neighbours(incoming, ServiceCall::caller);
    List<Neighbour> callees = neighbours(outgoing, ServiceCall::callee);
    List<Version> versions = versions(counted);
    return new ServiceDetails(
        name,
        subject,
        range,
        periods.now().startEpochNanos(),
        steps.nanos(),
        subject.isService() ? ofRequests(counted) : ofCalls(incoming),
        operations,
        moreOperations,
        callers,
        callees,
        versions,
        nodes,
        precision.cutIf(isTruncated));
  }

  private <T> List<Operation> operations(
      List<T> all,
      Function<T, String> operation,
      Function<T, Measurement> measurement,
      Function<List<T>, Summary> summary) {
    Map<String, List<T>> byName = all.stream().collect(groupingBy(operation));
    moreOperations = Math.max(0, byName.size() - MAX_OPERATIONS);
    return byName.entrySet().stream()
        .map(
            each ->
                Map.entry(
                    each.getKey(),
                    each.getValue().stream()
                        .map(measurement)
                        .mapToDouble(one -> one.weight() * (double) one.durationNanos())
                        .sum()))
        .sorted(
            Map.Entry.<String, Double>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry::getKey))
        .limit(MAX_OPERATIONS)
        .map(each -> new Operation(each.getKey(), summary.apply(byName.get(each.getKey()))))
        .toList();
  }

  private Summary ofCalls(List<ServiceCall> calls) {
    return summary(calls.stream().map(ServiceCall::measurement).toList(), Optional.empty());
  }

  private Summary ofRequests(List<ServiceRequest> requests) {
    List<ServiceRequest> now =
        requests.stream().filter(each -> periods.isNow(each.measurement())).toList();
    List<ServiceRequest> before =
        requests.stream().filter(each -> periods.isBefore(each.measurement())).toList();
    Times times =
        new Times(
            TimeBreakdown.of(now, periods.now(), scale, names),
            TimeBreakdown.of(before, periods.before(), scale, names));
    return summary(requests.stream().map(ServiceRequest::measurement).toList(), Optional.of(times));
  }

  private Summary summary(List<Measurement> measurements, Optional<Times> times) {
    // Figures sorts each subset, which takes linear time if it is already in order.
    List<Measurement> all = measurements.stream().sorted(Measurement.BY_DURATION).toList();
    List<Step> series = new ArrayList<>();
    all.stream()
        .collect(groupingBy(each -> steps.indexOf(each.startEpochNanos()), TreeMap::new, toList()))
        .forEach(
            (index, ofStep) -> {
              long start = steps.at(index).startEpochNanos();
              long length = Math.min(steps.nanos(), range.endEpochNanos() - start);
              TimeRange step = new TimeRange(start, start + length);
              series.add(new Step(start, Figures.of(ofStep.stream(), step, 1)));
            });
    return new Summary(
        Figures.of(all.stream(), range, scale),
        series,
        Figures.of(all.stream().filter(periods::isNow), periods.now(), scale),
        Figures.of(all.stream().filter(periods::isBefore), periods.before(), scale),
        times);
  }

  private List<Neighbour> neighbours(
      List<ServiceCall> calls, Function<ServiceCall, Component> end) {
    List<Neighbour> all = new ArrayList<>();
    calls.stream()
        .collect(groupingBy(end))
        .forEach(
            (other, group) ->
                all.add(
                    new Neighbour(
                        names.of(other),
                        other.type(),
                        Figures.of(group.stream().map(ServiceCall::measurement), range, scale))));
    all.sort(
        Comparator.comparingDouble((Neighbour each) -> -each.figures().count())
            .thenComparing(Neighbour::name));
    isTruncated |= all.size() > MAX_LISTED;
    return all.stream().limit(MAX_LISTED).toList();
  }

  private List<Version> versions(List<ServiceRequest> requests) {
    List<Version> all = new ArrayList<>();
    requests.stream()
        .collect(groupingBy(each -> each.replica().version()))
        .forEach(
            (version, group) -> {
              LongSummaryStatistics starts =
                  group.stream()
                      .mapToLong(each -> each.measurement().startEpochNanos())
                      .summaryStatistics();
              all.add(
                  new Version(
                      version,
                      ServiceRequest.countReplicas(group),
                      starts.getMin(),
                      starts.getMax(),
                      Figures.of(group.stream().map(ServiceRequest::measurement), range, scale)));
            });
    all.sort(Comparator.comparingLong(Version::firstSeen).thenComparing(Version::version));
    isTruncated |= all.size() > MAX_LISTED;
    return all.stream().skip(Math.max(0, all.size() - MAX_LISTED)).toList();
  }
}
