package io.meshspan.backend.clickhouse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import io.meshspan.backend.Backend;
import io.meshspan.backend.Ports;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** A request to a route, a gRPC method or an MCP tool. */
record ApiCall(String name, ToIntFunction<Ports> port, RequestHeaders headers, HttpData body) {
  private static final String GRPC = "application/grpc";

  /**
   * A response.
   *
   * @param status of HTTP, or of gRPC
   * @param warnings from headers and trailers
   */
  record Response(int status, List<String> warnings, String body) {}

  static ApiCall get(String path) {
    return new ApiCall(
        path, Ports::query, RequestHeaders.of(HttpMethod.GET, path), HttpData.empty());
  }

  /** Apostrophes in the JSON stand for quotation marks. */
  static ApiCall post(String path, String json) {
    return new ApiCall(
        path + " " + json, Ports::query, jsonTo(path), HttpData.ofUtf8(json.replace('\'', '"')));
  }

  static ApiCall spans(ToIntFunction<Ports> port, String path, String json) {
    return new ApiCall(path, port, jsonTo(path), HttpData.ofUtf8(json));
  }

  private static RequestHeaders jsonTo(String path) {
    return RequestHeaders.of(HttpMethod.POST, path, "content-type", "application/json");
  }

  static ApiCall tool(String name, String arguments) {
    return post(
        "/mcp",
        "{'params':{'name':'%s','arguments':{%s}},'jsonrpc':'2.0','id':1,'method':'tools/call'}"
            .formatted(name, arguments));
  }

  static ApiCall grpc(String method, MessageLite request) {
    byte[] message = request.toByteArray();
    return new ApiCall(
        method,
        Ports::query,
        RequestHeaders.of(HttpMethod.POST, method, "content-type", GRPC),
        HttpData.wrap(
            ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array()));
  }

  /** The same request to the port of Tempo's API. */
  ApiCall toTempo() {
    return new ApiCall("Tempo " + name, Ports::tempo, headers, body);
  }

  ApiCall to(ToIntFunction<Ports> otherPort) {
    return new ApiCall(name, otherPort, headers, body);
  }

  boolean isGrpc() {
    return headers.contains("content-type", GRPC);
  }

  boolean isTool() {
    return headers.path().equals("/mcp");
  }

  Response sendTo(Backend backend) {
    AggregatedHttpResponse response =
        WebClient.builder("h2c://127.0.0.1:" + port.applyAsInt(backend.ports()))
            .responseTimeout(Duration.ofMinutes(2))
            .maxResponseLength(0)
            .build()
            .blocking()
            .execute(headers, body);
    return new Response(
        isGrpc() ? response.trailers().getInt("grpc-status", -1) : response.status().code(),
        Stream.of(response.headers(), response.trailers())
            .flatMap(each -> each.getAll("meshspan-warning").stream())
            .toList(),
        answerOf(response.content()));
  }

  /** A query of Tempo's that takes long first sends interim results; only its last one counts. */
  private String answerOf(HttpData content) {
    if (!headers.path().startsWith("/tempopb.StreamingQuerier/")) {
      return content.toString(isGrpc() ? ISO_8859_1 : UTF_8);
    }
    ByteBuffer messages = ByteBuffer.wrap(content.array());
    int last = 0;
    for (int at = 0; at < messages.limit(); at += 5 + messages.getInt(at + 1)) {
      last = at;
    }
    return content.toString(ISO_8859_1).substring(last);
  }

  @Override
  public String toString() {
    return name;
  }
}
