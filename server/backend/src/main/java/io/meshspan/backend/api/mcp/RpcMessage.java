package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** A JSON-RPC message from a client, which may be invalid. */
record RpcMessage(JsonNode json) {
  /** Throws {@link RpcException} unless this is a request, a notification or a response. */
  void validate() {
    if (!json.path("jsonrpc").asText().equals("2.0")) {
      throw invalid("expected an object with \"jsonrpc\": \"2.0\"; connect with an MCP client");
    }
    if (!json.has("method") && (json.has("result") || json.has("error"))) {
      return;
    }
    if (!json.path("method").isTextual()) {
      throw invalid("method must be a string");
    }
    if (json.has("id") && !hasValidId()) {
      throw invalid("id must be a string or a number");
    }
    if (json.hasNonNull("params") && !params().isObject()) {
      throw invalid("params must be an object");
    }
  }

  private static RpcException invalid(String reason) {
    return new RpcException(RpcException.INVALID_REQUEST, "invalid JSON-RPC message: " + reason);
  }

  private boolean hasValidId() {
    return json.path("id").isTextual() || json.path("id").isNumber();
  }

  /** Whether the client waits for a response. */
  boolean isRequest() {
    return json.has("method") && json.has("id");
  }

  String method() {
    return json.path("method").asText();
  }

  JsonNode params() {
    return json.path("params");
  }

  /** A field of {@code _meta} that the protocol defines; a missing node if it is absent. */
  JsonNode meta(String name) {
    return params().path("_meta").path(McpServer.META_PREFIX + name);
  }

  JsonNode result(JsonNode result) {
    return response().set("result", result);
  }

  JsonNode error(RpcException error) {
    return response().set("error", error.toJson());
  }

  private ObjectNode response() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("jsonrpc", "2.0")
        .set("id", hasValidId() ? json.get("id") : NullNode.getInstance());
  }
}
