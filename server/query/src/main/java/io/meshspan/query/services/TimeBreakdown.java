package io.meshspan.query.services;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The mean duration of requests, broken down into self time, calls and network.
 *
 * @param parts the largest first; they add up to {@code meanNanos}
 */
public record TimeBreakdown(
    @JsonUnwrapped TimeRange range,
    @Json.Rounded double requests,
    long meanNanos,
    List<Part> parts) {
  private static final int MAX_PARTS = 100;

  public enum Type {
    /** In the service itself. */
    OWN,
    /** In a callee or dependency. */
    CALL,
    /** Between a client's span and its server's. */
    NETWORK
  }

  /**
   * One component of the duration.
   *
   * @param trace the trace in which this part was longest
   */
  public record Part(
      Type type, String name, long meanNanos, @JsonProperty("trace") TraceId trace) {}

  private record Key(Type type, Component component) {}

  private static final class Sum {
    double nanos;
    long longest = -1;
    TraceId trace;

    void add(long more, Measurement of) {
      nanos += (double) more * of.weight();
      if (more > longest) {
        longest = more;
        trace = of.trace();
      }
    }
  }

  static TimeBreakdown of(
      List<ServiceRequest> requests, TimeRange range, double scale, ComponentNames names) {
    Map<Key, Sum> sums = new LinkedHashMap<>();
    double count = 0;
    for (ServiceRequest request : requests) {
      Measurement measurement = request.measurement();
      count += measurement.weight();
      long own = measurement.durationNanos();
      for (ServiceRequest.Wait wait : request.waits()) {
        Component callee = wait.call().callee();
        own -= wait.nanos();
        sum(sums, Type.CALL, callee).add(wait.nanos() - wait.networkNanos(), measurement);
        if (wait.networkNanos() > 0) {
          sum(sums, Type.NETWORK, callee).add(wait.networkNanos(), measurement);
        }
      }
      sum(sums, Type.OWN, request.service()).add(own, measurement);
    }
    List<Part> parts = new ArrayList<>();
    for (Map.Entry<Key, Sum> each : sums.entrySet()) {
      Key key = each.getKey();
      long mean = Math.round(each.getValue().nanos / count);
      parts.add(new Part(key.type(), names.of(key.component()), mean, each.getValue().trace));
    }
    parts.sort(Comparator.comparingLong(Part::meanNanos).reversed());
    return new TimeBreakdown(range, count * scale, total(parts), mergeSmallest(parts));
  }

  private static Sum sum(Map<Key, Sum> sums, Type type, Component component) {
    return sums.computeIfAbsent(new Key(type, component), any -> new Sum());
  }

  private static long total(List<Part> parts) {
    return parts.stream().mapToLong(Part::meanNanos).sum();
  }

  private static List<Part> mergeSmallest(List<Part> sorted) {
    if (sorted.size() <= MAX_PARTS) {
      return List.copyOf(sorted);
    }
    List<Part> parts = new ArrayList<>(sorted.subList(0, MAX_PARTS - 1));
    List<Part> rest = sorted.subList(MAX_PARTS - 1, sorted.size());
    parts.add(new Part(Type.CALL, rest.size() + " others", total(rest), rest.get(0).trace()));
    return List.copyOf(parts);
  }
}
