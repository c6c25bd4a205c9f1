package io.meshspan.backend.alerting;

/**
 * The delivery counters of one receiver.
 *
 * @param receiver {@code webhook} or {@code alertmanager}
 * @param address host and port
 * @param delivered requests that it accepted
 * @param failed requests that it did not answer or accept, each attempt counted
 * @param dropped notifications that were rejected as invalid, or evicted from a full queue
 * @param pending queued notifications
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
