package io.meshspan.mesh.federation;

import io.meshspan.mesh.topology.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;

/** Requests that wait for their answers. Thread-safe. */
final class PendingRequests {
  private final BiPredicate<NodeId, FederationMessage> sender;
  private final Duration timeout;
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastNumber = new AtomicLong();

  private record Pending(NodeId node, CompletableFuture<FederationMessage.Answer> answer) {}

  /**
   * @param sender returns whether the message is on its way
   * @param timeout how long to wait for an answer
   */
  PendingRequests(BiPredicate<NodeId, FederationMessage> sender, Duration timeout) {
    this.sender = sender;
    this.timeout = timeout;
  }

  void send(NodeId node, FederationMessage message) {
    var unused = sender.test(node, message);
  }

  /** Sends a request and waits; empty if no answer arrives in time. */
  Optional<FederationMessage.Answer> request(NodeId node, LongFunction<FederationMessage> request) {
    long number = lastNumber.incrementAndGet();
    CompletableFuture<FederationMessage.Answer> answer = new CompletableFuture<>();
    pending.put(number, new Pending(node, answer));
    try {
      return sender.test(node, request.apply(number))
          ? Optional.ofNullable(
              answer.completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS).join())
          : Optional.empty();
    } finally {
      pending.remove(number);
    }
  }

  /** Completes the request of this number, if it was sent to that node. */
  void onAnswer(NodeId from, FederationMessage.Answer answer) {
    Pending request = pending.get(answer.number());
    if (request != null && request.node().equals(from)) {
      request.answer().complete(answer);
    }
  }
}
