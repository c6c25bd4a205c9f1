package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.linecorp.armeria.common.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the revision of a message, and validates its headers and {@code _meta}. From 2026-07-28 on,
 * headers repeat parts of the body for gateways, and a server must reject those that differ.
 */
final class RequestMetadata {
  private static final String VERSION_HEADER = "MCP-Protocol-Version";
  private static final Pattern ENCODED = Pattern.compile("=\\?base64\\?(.*)\\?=");

  private final HttpHeaders headers;

  RequestMetadata(HttpHeaders headers) {
    this.headers = headers;
  }

  /** The revision in the header. Throws {@link RpcException} if it is unknown. */
  Revision revision() {
    return Revision.of(headers.get(VERSION_HEADER, Revision.DEFAULT.version()));
  }

  /** The revision of a request. Throws {@link RpcException} if its metadata is invalid. */
  Revision revisionOf(RpcMessage request) {
    JsonNode version = request.meta("protocolVersion");
    if (version.isMissingNode()) {
      boolean hasHandshake = revision().hasHandshake();
      if (request.method().equals("initialize")) {
        return Revision.DEFAULT;
      }
      if (hasHandshake && !request.method().equals("server/discover")) {
        return revision();
      }
    }
    if (!version.isTextual()) {
      throw missing("protocolVersion", "a string such as " + Revision.V2026_07_28.version());
    }
    if (headers.contains(VERSION_HEADER)) {
      requireHeader(VERSION_HEADER, version.asText());
    }
    Revision revision = Revision.of(version.asText());
    if (!revision.hasHandshake()) {
      if (!request.meta("clientCapabilities").isObject()) {
        throw missing("clientCapabilities", "an object, which may be empty");
      }
      requireHeader(VERSION_HEADER, version.asText());
      requireHeader("Mcp-Method", request.method());
      if (request.method().equals("tools/call") && request.params().path("name").isTextual()) {
        requireHeader("Mcp-Name", request.params().get("name").asText());
      }
    }
    return revision;
  }

  private static RpcException missing(String field, String expected) {
    return new RpcException(
        RpcException.INVALID_PARAMS,
        "params._meta needs " + McpServer.META_PREFIX + field + ": " + expected);
  }

  private void requireHeader(String name, String inBody) {
    List<String> values = headers.getAll(name);
    if (values.isEmpty()) {
      throw new RpcException(
          RpcException.HEADER_MISMATCH,
          "the header " + name + " is missing; set it to \"" + inBody + "\"");
    }
    for (String value : values) {
      if (!inBody.equals(name.equals("Mcp-Name") ? decode(value) : value)) {
        throw new RpcException(
            RpcException.HEADER_MISMATCH,
            "the header " + name + " is \"" + value + "\", but the body has \"" + inBody + "\"");
      }
    }
  }

  private static String decode(String name) {
    Matcher encoded = ENCODED.matcher(name);
    try {
      return encoded.matches()
          ? new String(Base64.getDecoder().decode(encoded.group(1)), StandardCharsets.UTF_8)
          : name;
    } catch (IllegalArgumentException e) {
      throw new RpcException(
          RpcException.HEADER_MISMATCH, "the header Mcp-Name is not valid Base64: " + name);
    }
  }
}
