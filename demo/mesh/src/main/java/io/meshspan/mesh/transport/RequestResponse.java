package io.meshspan.mesh.transport;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/**
 * Sends requests to neighbours and waits for their responses.
 *
 * <pre>{@code
 * RequestResponse exchange = new RequestResponse(transport::send, Duration.ofSeconds(2));
 * Bytes response = exchange.request(neighbour, content, span.trace());   // blocks
 * exchange.onResponse(neighbour, frame);                                 // from the frame listener
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class RequestResponse {
  private final BiFunction<NodeId, Frame, SendOutcome> links;
  private final Duration timeout;
  private final Map<RequestId, CompletableFuture<Bytes>> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastNumber = new AtomicLong();

  /** Includes the neighbour, so that no other can respond. */
  private record RequestId(NodeId neighbour, long number) {}

  public RequestResponse(BiFunction<NodeId, Frame, SendOutcome> links, Duration timeout) {
    this.links = links;
    this.timeout = timeout;
  }

  /**
   * Sends a request and waits for the response. Must not run on the thread that reads frames.
   *
   * @param trace the span that sends the request
   * @throws IOException if the link is down or full, or no response arrives in time
   */
  public Bytes request(NodeId neighbour, Bytes content, TraceContext trace) throws IOException {
    RequestId id = new RequestId(neighbour, lastNumber.incrementAndGet());
    CompletableFuture<Bytes> response = new CompletableFuture<>();
    pending.put(id, response);
    try {
      SendOutcome outcome = links.apply(neighbour, new Frame.Request(id.number(), trace, content));
      if (outcome != SendOutcome.ACCEPTED) {
        throw new IOException("the link to " + neighbour + " rejected a request: " + outcome);
      }
      return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + neighbour, e);
    } catch (TimeoutException e) {
      throw new IOException(neighbour + " did not answer within " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      throw new IOException("the response of " + neighbour + " was lost", e);
    } finally {
      pending.remove(id);
    }
  }

  /** Completes a pending request; late responses are ignored. */
  public void onResponse(NodeId neighbour, Frame.Response frame) {
    CompletableFuture<Bytes> response = pending.get(new RequestId(neighbour, frame.number()));
    if (response != null) {
      response.complete(frame.content());
    }
  }
}
