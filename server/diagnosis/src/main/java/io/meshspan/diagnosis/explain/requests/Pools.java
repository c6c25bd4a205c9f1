package io.meshspan.diagnosis.explain.requests;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.requests.faults.ServiceFault;
import io.meshspan.diagnosis.detect.requests.graph.Edge;
import io.meshspan.diagnosis.detect.requests.graph.GraphComponent;
import io.meshspan.diagnosis.detect.requests.graph.Outcome;
import io.meshspan.diagnosis.detect.requests.graph.ServiceProcess;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.graph.UntracedDependency;
import io.meshspan.diagnosis.detect.requests.measure.ScoredRequest;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the full pool of connections or request threads at a fault. */
record Pools(RequestLog log, ServiceFault fault, long now) {
  /** Bounds the work for a fault of a service with many callers, callees or replicas. */
  private static final int MAX_TRIED = 8;

  /** The errors of HikariCP, DBCP, Druid, Jedis, Apache HttpClient, Reactor Netty and others. */
  private static final Pattern POOL_TIMEOUT =
      Pattern.compile(
          "(?i)connection is not available|timeout waiting for (idle|connection)|from (the )?pool"
              + "|pool(?!.*(read|connect) ?time).{0,40}(exhausted|time[d ]*out|empty)"
              + "|(ConnectionRequest|GetConnection)Timeout|acquisition time");

  /** Some of them say how many connections are in use. */
  private static final Pattern IN_USE = Pattern.compile("\\b(?:active|busy)[=: ](\\d{1,6})");

  /** Traced calls explain a pool's timeouts if they hold this share of it. */
  private static final double EXPLAINED = 0.5;

  /** Pools replace some members. Those that do this share of the work are counted. */
  private static final double MOST_WORK = 0.9;

  /** Requests queue for about this long before the first of them fails. */
  private static final long BEFORE_FAILURES = 15 * SECOND;

  Optional<FullPool> find() {
    List<Edge> edges = fault.edges();
    Stream<Supplier<Optional<FullPool>>> tries =
        edges.isEmpty()
            ? Stream.concat(
                fault.faulty.outgoing().stream().map(edge -> () -> connections(edge)),
                Stream.of(() -> threads(fault.faulty)))
            : edges.stream()
                .limit(MAX_TRIED)
                .map(edge -> () -> threads(edge.callee).or(() -> connections(edge)));
    return tries.map(Supplier::get).flatMap(Optional::stream).findFirst();
  }

  private long from() {
    return Math.max(
        fault.start() - (fault.isSlowness() ? 0 : BEFORE_FAILURES), log.completeSince(fault));
  }

  private Concurrency concurrency(List<Use> uses, List<Use> waits) {
    return new Concurrency(uses, waits, from(), fault.spanTime(fault.lastSeen()), now);
  }

  private Stream<ScoredRequest> requests(TracedService service) {
    return log.during(fault, service, now).stream().filter(each -> each.end() > from());
  }

  /** A request waits for a thread before its server span begins. */
  private Optional<FullPool> threads(GraphComponent component) {
    if (!(component instanceof TracedService service)) {
      return Optional.empty();
    }
    Map<ServiceProcess, List<Use>> waits = new LinkedHashMap<>();
    for (Edge edge : service.incoming()) {
      for (ScoredRequest request : requests(edge.caller).toList()) {
        for (ScoredRequest.Call call : request.calls()) {
          if (call.lost() > 0 && call.callee().equals(service)) {
            waits
                .computeIfAbsent(call.server(), any -> new ArrayList<>())
                .add(Use.of(request, call.servedAt() - call.lost(), call.servedAt()));
          }
        }
      }
    }
    return waits.keySet().stream()
        .limit(MAX_TRIED)
        .flatMap(process -> threads(process, waits.get(process)).stream())
        .findFirst();
  }

  private Optional<FullPool> threads(ServiceProcess process, List<Use> waits) {
    List<Use> uses =
        requests(process.service).filter(ScoredRequest::isServed).map(Use::of).toList();
    List<Use> own = of(process, uses);
    int size = concurrency(own, waits).provenSize(log);
    Set<ServiceProcess> callers =
        waits.stream().map(each -> each.request().process()).collect(Collectors.toSet());
    if (size == 0 || (callers.size() == 1 && inUse(own, ScoredRequest::thread) > size)) {
      return Optional.empty();
    }
    Statement pool =
        callers.size() > 1 || isLimitOfThreads(own, size)
            ? Cause.THREADS.with(size, nameOf(process))
            : Cause.THREADS_OR_CONNECTIONS.with(
                size, nameOf(process), nameOf(callers.iterator().next()));
    return Suspect.among(uses, fault, log)
        .map(
            each ->
                FullPool.of(
                    (each.isSlowed() ? Cause.SLOW_ON_THREADS : Cause.BUSY_WITH)
                        .with(
                            pool,
                            percent(each),
                            name(each),
                            each.change(),
                            waitsFor(each),
                            nameOf(process),
                            each.waitsFor().map(GraphComponent::name).orElse(nameOf(process))),
                    each));
  }

  /** An only caller's connection pool looks the same, but has no more connections than its size. */
  private static boolean isLimitOfThreads(List<Use> served, int size) {
    return inUse(served, ScoredRequest::thread) <= size
        && inUse(served, ScoredRequest::connection) > size;
  }

  /** Counts the threads or connections that do most of the work; 1 if spans do not name them. */
  private static int inUse(List<Use> served, Function<ScoredRequest, Integer> member) {
    Map<Integer, Double> busy = new HashMap<>();
    served.forEach(each -> busy.merge(member.apply(each.request()), each.busy(), Double::sum));
    double[] sums = busy.values().stream().mapToDouble(each -> each).sorted().toArray();
    Arrays.parallelPrefix(sums, Double::sum);
    return (int)
        Arrays.stream(sums).filter(each -> each > (1 - MOST_WORK) * sums[sums.length - 1]).count();
  }

  /**
   * A request waits for a connection before its call, or within it, or until it gives up. It holds
   * the connection for each call, or in a transaction: to its last call, or to its own end.
   */
  private Optional<FullPool> connections(Edge edge) {
    List<Use> calls = new ArrayList<>();
    List<Use> transactions = new ArrayList<>();
    List<Use> sessions = new ArrayList<>();
    List<Use> waits = new ArrayList<>();
    Map<ServiceProcess, String> timeouts = new HashMap<>();
    for (ScoredRequest request : requests(edge.caller).toList()) {
      long idleSince = request.start();
      Use first = null;
      for (ScoredRequest.Call call : request.calls()) {
        if (!call.callee().equals(edge.callee)) {
          idleSince = Math.max(idleSince, call.end());
          continue;
        }
        Use use = Use.of(request, call);
        if (call.server() == null
            && call.outcome().isFailure()
            && POOL_TIMEOUT.matcher(call.error()).find()) {
          timeouts.put(request.process(), call.error());
          waits.add(use);
        } else if (call.outcome() != Outcome.NO_CONNECTION) {
          if (call.lost() > 0 || (first == null && request.isSlowItself())) {
            waits.add(Use.of(request, call.lost() > 0 ? call.start() : idleSince, use.start()));
          }
          first = first == null ? use : first;
          calls.add(use);
        }
      }
      if (first != null && isDatabase(edge.callee)) {
        transactions.add(Use.of(request, first.start(), calls.get(calls.size() - 1).end()));
        sessions.add(Use.of(request, first.start(), request.end()));
      }
    }
    return waits.stream()
        .map(each -> each.request().process())
        .distinct()
        .limit(MAX_TRIED)
        .flatMap(
            process ->
                connections(
                    process,
                    edge.callee,
                    List.of(calls, transactions, sessions),
                    of(process, waits),
                    timeouts.get(process))
                    .stream())
        .findFirst();
  }

  /** {@code timeout} is an error of the pool, which proves that it is full; null without one. */
  private Optional<FullPool> connections(
      ServiceProcess process,
      GraphComponent callee,
      List<List<Use>> ways,
      List<Use> waits,
      String timeout) {
    Matcher stated = IN_USE.matcher(timeout == null ? "" : timeout);
    int inUse = stated.find() ? Integer.parseInt(stated.group(1)) : -1;
    boolean isProven = timeout != null && inUse != 0; // with none in use, the server accepts none
    boolean isUnheld = isProven;
    for (List<Use> uses : ways) {
      Concurrency concurrency = concurrency(of(process, uses), waits);
      int size = inUse > 0 ? inUse : concurrency.provenSize(log);
      isUnheld &= concurrency.isMeasured();
      if (!isProven
          && callee instanceof TracedService service
          && isLimitOfThreads(
              requests(service).filter(ScoredRequest::isServed).map(Use::of).toList(), size)) {
        return Optional.empty();
      }
      if (concurrency.isMeasured()
          && (size > 0 || isProven)
          && concurrency.held() >= Math.max(size * EXPLAINED, size > 0 ? 0 : 1)) {
        Statement pool =
            Cause.CONNECTIONS.with(size > 0 ? size + " " : "", nameOf(process), callee.name());
        return Suspect.among(uses, fault, log)
            .map(
                each ->
                    FullPool.of(
                        (each.holder().callee() == null
                                ? Cause.HOLDS_IN_TRANSACTIONS
                                : each.slowedAlike() > 1
                                    ? Cause.ALL_HOLD
                                    : each.isSlowed() ? Cause.HOLDS : Cause.FILLS)
                            .with(
                                name(each),
                                each.change(),
                                percent(each),
                                pool,
                                waitsFor(each),
                                callee.name(),
                                nameOf(process)),
                        each));
      }
    }
    // A database's pool connects in the background, so no call shows that the server is down.
    Statement leak =
        (inUse <= 0 && isDatabase(callee) ? Cause.LEAK_OR_REFUSED : Cause.LEAK)
            .with(nameOf(process), callee.name(), inUse > 0 ? inUse : "its");
    return isUnheld
        ? Optional.of(new FullPool(leak, Optional.empty(), Optional.empty()))
        : Optional.empty();
  }

  private static boolean isDatabase(GraphComponent callee) {
    return callee instanceof UntracedDependency it && it.type() == CallTarget.Type.DATABASE;
  }

  private static List<Use> of(ServiceProcess process, List<Use> uses) {
    return uses.stream().filter(each -> each.request().process().equals(process)).toList();
  }

  /** A replica's name, or that of its service if it has only one. */
  private static String nameOf(ServiceProcess process) {
    return process.service.activeProcesses().count() > 1
        ? process.node().name()
        : process.service.name();
  }

  private static String name(Suspect suspect) {
    return Texts.code(suspect.holder().name());
  }

  private static String percent(Suspect suspect) {
    return Texts.percent(suspect.share());
  }

  private static Object waitsFor(Suspect suspect) {
    return suspect.waitsFor().<Object>map(each -> Cause.WAITS_FOR.with(each.name())).orElse("");
  }
}
