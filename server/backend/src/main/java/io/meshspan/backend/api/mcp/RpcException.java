package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A JSON-RPC error. Invalid tool arguments are reported as a tool result instead, so that the model
 * sees them.
 */
final class RpcException extends RuntimeException {
  static final int PARSE_ERROR = -32_700;
  static final int INVALID_REQUEST = -32_600;
  static final int METHOD_NOT_FOUND = -32_601;
  static final int INVALID_PARAMS = -32_602;
  static final int HEADER_MISMATCH = -32_020;
  static final int UNSUPPORTED_VERSION = -32_022;

  private static final int MAX_MESSAGE = 1_000;

  private final ObjectNode error = JsonNodeFactory.instance.objectNode();

  RpcException(int code, String message) {
    super(SafeText.truncate(SafeText.oneLine(message), MAX_MESSAGE));
    error.put("code", code).put("message", getMessage());
  }

  RpcException(int code, String message, JsonNode data) {
    this(code, message);
    error.set("data", data);
  }

  int code() {
    return error.get("code").asInt();
  }

  /** The field {@code error} of a response. */
  JsonNode toJson() {
    return error;
  }
}
