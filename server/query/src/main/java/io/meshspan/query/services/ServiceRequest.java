package io.meshspan.query.services;

import java.util.List;

/**
 * Work that a service was asked for, or began itself.
 *
 * @param waits do not overlap; the rest of the duration is the service's own time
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
