package io.meshspan.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** JSON-RPC error responses for failures that the backend cannot report itself. */
final class RpcErrors {
  private static final int INTERNAL_ERROR = -32_603;

  private RpcErrors() {}

  static JsonNode of(JsonNode id, int code, String text) {
    ObjectNode response = JsonNodeFactory.instance.objectNode().put("jsonrpc", "2.0");
    response.set("id", id);
    response.putObject("error").put("code", code).put("message", text);
    return response;
  }

  /** Fails a request, or each request of a batch. Empty for notifications. */
  static Optional<JsonNode> internal(JsonNode message, String text) {
    if (!message.isArray()) {
      return Optional.ofNullable(message.get("id")).map(id -> of(id, INTERNAL_ERROR, text));
    }
    ArrayNode responses = JsonNodeFactory.instance.arrayNode();
    message.forEach(each -> internal(each, text).ifPresent(responses::add));
    return responses.isEmpty() ? Optional.empty() : Optional.of(responses);
  }
}
