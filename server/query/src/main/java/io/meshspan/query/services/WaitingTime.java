package io.meshspan.query.services;

import io.meshspan.query.analysis.CriticalPath;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Divides a request's duration among its calls. As on the {@link CriticalPath}, the call that ends
 * last gets the time of parallel ones, and a call that outlasts the request gets none.
 */
final class WaitingTime {
  private final Span request;
  private final List<Timed> calls = new ArrayList<>();

  /** Times are relative to the start of the request. */
  private record Timed(ServiceCall call, long start, long end, long servedNanos) {}

  WaitingTime(Span request) {
    this.request = request;
  }

  /**
   * Adds a call of the request.
   *
   * @param servedNanos the duration of the server's span; the call's own if there is none
   */
  void add(ServiceCall call, long servedNanos) {
    long start = call.measurement().startEpochNanos() - request.startEpochNanos();
    long duration = call.measurement().durationNanos();
    if (CriticalPath.endsBy(
        call.measurement().startEpochNanos(),
        call.measurement().startEpochNanos() + duration,
        request.endEpochNanos())) {
      calls.add(new Timed(call, start, start + duration, servedNanos));
    }
  }

  List<ServiceRequest.Wait> waits() {
    if (calls.isEmpty()) {
      return List.of();
    }
    calls.sort(Comparator.comparingLong(Timed::end).reversed());
    List<ServiceRequest.Wait> waits = new ArrayList<>(calls.size());
    long cursor = request.durationNanos();
    for (Timed each : calls) {
      long from = Math.max(0, each.start());
      long nanos = Math.min(each.end(), cursor) - from;
      if (nanos > 0) {
        long duration = each.end() - each.start();
        double networkShare =
            (double) Math.max(0, duration - each.servedNanos()) / (double) duration;
        waits.add(
            new ServiceRequest.Wait(each.call(), nanos, Math.round((double) nanos * networkShare)));
        cursor = from;
      }
    }
    return waits;
  }
}
