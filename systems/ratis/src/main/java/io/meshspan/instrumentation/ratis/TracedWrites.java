package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;

/**
 * Sends writes and links the current trace to their commit on every server, even after a failover.
 * Each write is a {@code raft.write} span, a child of the current span. The message is sent
 * unchanged, so the servers need not be traced.
 *
 * <pre>{@code
 * TracedWrites writes = TracedWrites.of(Meshspan.global(), client);
 * RaftClientReply reply = writes.send(Message.valueOf("transfer 7"));
 * }</pre>
 *
 * <p>Without a current span, nothing is recorded. A write that fails without a reply is recorded,
 * but not linked to its entry. Thread-safe.
 */
public final class TracedWrites {
  private final RatisErrorGuard guard = new RatisErrorGuard();
  private final Meshspan meshspan;
  private final RaftClient client;

  private TracedWrites(Meshspan meshspan, RaftClient client) {
    this.meshspan = meshspan;
    this.client = client;
  }

  /** Creates an instance for a client, which the caller must still close. */
  public static TracedWrites of(Meshspan meshspan, RaftClient client) {
    return new TracedWrites(meshspan, client);
  }

  /** Calls {@code client.io().send(message)}, with the same result and exceptions. */
  public RaftClientReply send(Message message) throws IOException {
    return traced(() -> client.io().send(message));
  }

  /** Calls {@code client.async().send(message)}, and returns its future. */
  public CompletableFuture<RaftClientReply> sendAsync(Message message) {
    return traced(() -> client.async().send(message));
  }

  private <T, X extends Exception> T traced(Sender<T, X> sender) throws X {
    PendingWrite write = guard.get(this::start, null);
    if (write == null) {
      return sender.send();
    }
    T result;
    try {
      result = sender.send();
    } catch (Throwable e) {
      write.sent(null, e);
      throw e;
    }
    write.sent(result, null);
    return result;
  }

  /** Returns null without a current span. */
  private PendingWrite start() {
    TraceContext request = TraceContext.current();
    return request.isPresent()
        ? new PendingWrite(meshspan, guard, request, client.getGroupId())
        : null;
  }

  @FunctionalInterface
  private interface Sender<T, X extends Exception> {
    T send() throws X;
  }
}
