package io.meshspan.cli.mcp;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Passes the messages of MCP's stdio transport to a backend, and writes its responses. Tool calls
 * run concurrently. Other messages keep their order and never wait for a tool call.
 */
final class McpRelay implements AutoCloseable {
  static final int MAX_RUNNING_CALLS = 8;
  static final int MAX_WAITING = 1_000;

  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final int PARSE_ERROR = -32_700;

  private final McpHttpClient backend;
  private final Consumer<String> out;
  private final ThreadPoolExecutor toolCalls = executor(MAX_RUNNING_CALLS);
  private final ThreadPoolExecutor otherMessages = executor(1);
  private final Set<Exchange> inFlight = ConcurrentHashMap.newKeySet();

  /** Passes each response to {@code out} as one line, one at a time. */
  McpRelay(McpHttpClient backend, Consumer<String> out) {
    this.backend = backend;
    this.out = out;
  }

  private static ThreadPoolExecutor executor(int threads) {
    return new ThreadPoolExecutor(
        threads, threads, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING));
  }

  /** Handles a line of input. Does not wait for the backend. */
  void accept(String line) {
    JsonNode message;
    try {
      message = JSON.readTree(line);
    } catch (IOException e) {
      write(
          RpcErrors.of(
              NullNode.getInstance(), PARSE_ERROR, "a line of standard input is not JSON"));
      return;
    }
    String method = message.path("method").asText();
    // Revisions that name their version in each request have no ping; the backend says so.
    if (method.equals("ping")
        && message.hasNonNull("id")
        && McpHttpClient.version(message).isEmpty()) {
      ObjectNode pong = JSON.createObjectNode().put("jsonrpc", "2.0").set("id", message.get("id"));
      write(pong.set("result", JSON.createObjectNode()));
      return;
    }
    if (method.equals("notifications/cancelled")) {
      cancel(message.path("params").path("requestId"));
    }
    Exchange exchange = new Exchange(message);
    inFlight.add(exchange);
    try {
      (method.equals("tools/call") || message.isArray() ? toolCalls : otherMessages)
          .execute(exchange.task);
    } catch (RejectedExecutionException e) {
      inFlight.remove(exchange);
      RpcErrors.internal(message, MAX_WAITING + " requests wait for the backend; try again later")
          .ifPresent(this::write);
    }
  }

  /** The interrupt closes the HTTP request, which stops the backend's query. */
  private void cancel(JsonNode id) {
    for (Exchange each : List.copyOf(inFlight)) {
      if (id.equals(each.message.get("id")) && inFlight.remove(each)) {
        each.task.cancel(true);
        toolCalls.remove(each.task);
      }
    }
  }

  private synchronized void write(JsonNode response) {
    out.accept(response.toString());
  }

  /** Waits for the responses to all messages. Each request to the backend has a timeout. */
  @Override
  public void close() {
    toolCalls.shutdown();
    otherMessages.shutdown();
    try {
      toolCalls.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
      otherMessages.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A message and its response. A cancelled request gets none. */
  private final class Exchange {
    private final JsonNode message;
    private final FutureTask<?> task = new FutureTask<>(this::run, null);

    Exchange(JsonNode message) {
      this.message = message;
    }

    private void run() {
      Optional<JsonNode> response = backend.send(message);
      if (inFlight.remove(this)) {
        response.ifPresent(McpRelay.this::write);
      }
    }
  }
}
