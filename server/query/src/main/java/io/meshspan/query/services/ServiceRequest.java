package io.meshspan.query.services;

import java.util.List;

/**
 * A unit of work in a service: an incoming request, a consumed message, or work that it started
 * itself.
 *
 * @param waits the non-overlapping waits for calls; the remaining duration is the service's self
 *     time
 */
record ServiceRequest(
    ServiceReplica replica,
    String operation,
    Measurement measurement,
    boolean hasCaller,
    List<Wait> waits) {

  /**
   * The time that a request waited for a call.
   *
   * @param networkNanos the part of {@code nanos} outside of the server's span
   */
  record Wait(ServiceCall call, long nanos, long networkNanos) {}

  static int countReplicas(List<ServiceRequest> requests) {
    return (int) requests.stream().map(each -> each.replica().key()).distinct().count();
  }

  Component service() {
    return replica.service();
  }
}
