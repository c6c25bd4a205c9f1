package io.meshspan.query.services;

import io.meshspan.query.names.FamilyClassifier;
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
    boolean isJob,
    List<Wait> waits) {

  /**
   * The time that a request waited for a call.
   *
   * @param networkNanos the part of {@code nanos} outside of the server's span
   */
  record Wait(ServiceCall call, long nanos, long networkNanos) {}

  /**
   * Those that a service's figures count. As in the diagnosis, its jobs count only if it serves no
   * requests: they would hide that all requests fail.
   */
  static List<ServiceRequest> counted(List<ServiceRequest> all, FamilyClassifier families) {
    return all.stream().anyMatch(it -> !it.isJob && families.isUntyped(it.operation))
        ? all.stream().filter(it -> !it.isJob || !families.isUntyped(it.operation)).toList()
        : all;
  }

  static int countReplicas(List<ServiceRequest> requests) {
    return (int) requests.stream().map(each -> each.replica().key()).distinct().count();
  }

  Component service() {
    return replica.service();
  }
}
