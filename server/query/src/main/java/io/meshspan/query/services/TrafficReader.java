package io.meshspan.query.services;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceFilter;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.node.CallTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** Reads the traffic for one response, with one of its {@code read} methods. Not thread-safe. */
final class TrafficReader {
  /** The maximum number of spans read as whole traces. The page polls every few seconds. */
  static final int BUDGET = 250_000;

  private static final Set<Place> ON_SPAN = Set.of(Place.SPAN);

  private final QueryService queries;
  private final TimeRange range;
  private final int budget;
  private final Deadline deadline;
  private final Set<String> services;

  /** The spans of all meshes in the range if the store is remote, else 0. */
  private final long remoteSpans;

  private double share = 1;
  private double scale = 1;
  private boolean isPartial;

  TrafficReader(QueryService queries, TimeRange range, int budget) {
    this.queries = queries;
    this.range = range;
    this.budget = budget;
    this.deadline = queries.deadline(1);
    this.services = Set.copyOf(queries.services());
    this.remoteSpans = queries.isStoreRemote() ? queries.countSpansOfAllMeshes(range) : 0;
  }

  /** The names of all stored services. */
  Set<String> services() {
    return services;
  }

  /** Services that a sample misses get a sample of their own, so that the map does not flicker. */
  Traffic readAll() {
    Traffic traffic = readFirst(SpanPredicate.anything());
    if (share < 1) {
      Set<String> missing = new HashSet<>(services);
      traffic.components().stream()
          .filter(Component::isService)
          .forEach(each -> missing.remove(each.name()));
      if (!missing.isEmpty()) {
        traffic.add(
            readMore(new SpanPredicate.OnService(missing::contains), trace -> true, timeForRare()),
            each -> each.isService() && missing.contains(each.name()));
      }
    }
    return resolved(traffic);
  }

  /** Reads the traces of a service, and other traces with calls that it may have missed. */
  Traffic readService(String name) {
    Traffic traffic = readFirst(new SpanPredicate.OnService(name::equals));
    List<SpanPredicate> signs = new ArrayList<>();
    signs.add(SpanPredicate.failure());
    for (String key : SpanFacts.PEER_KEYS) {
      signs.add(
          new SpanPredicate.OnAttribute(
              ON_SPAN, key, peer -> SpanFacts.peerName(peer.text()).equals(name)));
    }
    traffic.add(
        readMore(
            new SpanPredicate.OnKind(Set.of(SpanKind.CLIENT)).and(new SpanPredicate.Any(signs)),
            trace ->
                trace.spans().stream()
                    .noneMatch(
                        span ->
                            range.contains(span.startEpochNanos()) && span.service().equals(name)),
            // Short limit: usually there are none, and proving that reads every client span.
            timeForRare().dividedBy(10)),
        each -> !each.isService());
    return resolved(traffic);
  }

  /** Reads all traces. If their sample lacks the dependency, reads those that mention it. */
  Traffic readDependency(String name) {
    Traffic traffic = readFirst(SpanPredicate.anything());
    Predicate<Component> isNamed = each -> ComponentNames.isNameOf(each, name);
    if (share < 1 && traffic.components().stream().noneMatch(isNamed)) {
      traffic.add(readMore(mentions(name), trace -> true, timeForRare()), isNamed);
    }
    return resolved(traffic);
  }

  /**
   * Matches spans whose target attribute, such as a database or URL, contains the last word of the
   * name.
   */
  private SpanPredicate mentions(String name) {
    String local = name.replaceFirst("@[^@]*$", "").replaceFirst(" \\(\\w+\\)$", "");
    String word =
        local
            .substring(local.lastIndexOf(' ') + 1)
            .replaceFirst(":\\d+$", "")
            .toLowerCase(Locale.ROOT);
    List<SpanPredicate> tests = new ArrayList<>();
    queries.keys(range).stream()
        .map(each -> each.key())
        .filter(CallTarget::reads)
        .distinct()
        .forEach(
            key ->
                tests.add(
                    new SpanPredicate.OnAttribute(
                        ON_SPAN,
                        key,
                        value -> value.text().toLowerCase(Locale.ROOT).contains(word))));
    tests.add(new SpanPredicate.OnName(each -> each.contains(" " + word + ".")));
    return new SpanPredicate.Any(tests);
  }

  private Traffic readFirst(SpanPredicate test) {
    SampledScan.Result result = read(test, trace -> true, budget, timeForRare());
    share = result.share();
    scale = result.scale();
    return result.traffic();
  }

  private Traffic readMore(SpanPredicate test, Predicate<Trace> isWanted, Duration timeForRare) {
    if (scale > 1 || deadline.isExpired()) {
      isPartial = true;
      return new Traffic(queries);
    }
    SampledScan.Result result = read(test, isWanted, budget / 4, timeForRare);
    isPartial |= result.share() < 1;
    return result.traffic();
  }

  private Duration timeForRare() {
    return queries.scanTime().dividedBy(4);
  }

  private SampledScan.Result read(
      SpanPredicate test, Predicate<Trace> isWanted, int spans, Duration timeForRare) {
    return remoteSpans > budget
        ? new RemoteSample(queries, new TraceFilter(range, test), isWanted)
            .read(TraceIdSample.within(spans / 2, remoteSpans), timeForRare)
        : new SampledScan(
                queries, range, test, isWanted, remoteSpans > 0 ? budget : spans, deadline)
            .read();
  }

  private Traffic resolved(Traffic traffic) {
    new CalleeResolver(queries, range, traffic, services).resolve();
    isPartial |= !new ProducerResolver(queries, traffic).resolve();
    return traffic;
  }

  /** The factor for sums over the whole range. */
  double scale() {
    return scale;
  }

  Precision precision() {
    return new Precision(share, isPartial || share < 1);
  }
}
