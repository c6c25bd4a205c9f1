package io.meshspan.diagnosis.explain.requests;

import static io.meshspan.diagnosis.support.Times.MILLI;

import io.meshspan.diagnosis.detect.requests.faults.ServiceFault;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.measure.ScoredRequest;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the call that slow requests repeat many times, as an N+1 query or a retry loop does. */
final class RepeatedCalls {
  /** Even a call that takes no time on its server costs about this much with its round trip. */
  private static final long MIN_CALL_TIME = MILLI / 2;

  /** The calls explain slow requests if they take this share of their time. */
  private static final double MIN_SHARE = 0.25;

  private RepeatedCalls() {}

  static Optional<Statement> find(RequestLog log, ServiceFault fault, long now) {
    if (!(fault.faulty instanceof TracedService service)) {
      return Optional.empty();
    }
    Map<Use.Holder, List<List<Use>>> loops = new LinkedHashMap<>();
    double slowTime = 0;
    for (ScoredRequest request : log.during(fault, service, now)) {
      if (request.isSlowItself() && request.end() > fault.start()) {
        slowTime += (double) (request.end() - request.start());
        request.calls().stream()
            .map(call -> Use.of(request, call))
            .collect(Collectors.groupingBy(Use::holder))
            .forEach(
                (holder, calls) -> {
                  if (calls.size() >= ScoredRequest.MANY_CALLS) {
                    loops.computeIfAbsent(holder, any -> new ArrayList<>()).add(calls);
                  }
                });
      }
    }
    double least = MIN_SHARE * slowTime;
    return loops.values().stream()
        .max(Comparator.comparingDouble(RepeatedCalls::time))
        .filter(each -> time(each) >= least)
        .map(
            each -> {
              List<Use> typical =
                  each.stream()
                      .sorted(Comparator.comparingInt(List::size))
                      .toList()
                      .get(each.size() / 2);
              Use call = typical.get(0);
              return Cause.REPEATS.with(
                  Texts.code(call.request().name()),
                  service.name(),
                  (long) typical.size(),
                  Texts.code(call.holder().name()),
                  call.holder().callee().name());
            });
  }

  private static double time(List<List<Use>> loops) {
    return loops.stream()
        .flatMap(List::stream)
        .mapToDouble(each -> (double) Math.max(MIN_CALL_TIME, each.end() - each.start()))
        .sum();
  }
}
