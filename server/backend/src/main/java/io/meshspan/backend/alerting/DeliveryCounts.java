package io.meshspan.backend.alerting;

/**
 * What has become of the requests to a receiver.
 *
 * @param receiver {@code webhook} or {@code alertmanager}
 * @param address host and port
 * @param delivered requests that it accepted
 * @param failed requests that it did not answer or accept, each attempt counted
 * @param dropped notifications that were given up: refused as invalid, or too many waited
 * @param pending notifications that wait
 */
public record DeliveryCounts(
    String receiver, String address, long delivered, long failed, long dropped, long pending) {
  DeliveryCounts plus(DeliveryCounts other) {
    return new DeliveryCounts(
        receiver,
        address,
        delivered + other.delivered,
        failed + other.failed,
        dropped + other.dropped,
        pending + other.pending);
  }
}
