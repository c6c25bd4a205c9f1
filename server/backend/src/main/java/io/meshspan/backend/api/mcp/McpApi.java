package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.access.AllowedRoutes;
import io.meshspan.backend.access.Authorizer;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.changes.Suggestion;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.page.TraceLink;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.query.QueryService;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves {@code /mcp}: the transport Streamable HTTP without sessions, so that each POST gets its
 * response as JSON. A client cancels a request by closing it.
 */
public final class McpApi {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final AttributeKey<HttpStatus> STATUS =
      AttributeKey.valueOf(McpApi.class, "status");
  private static final int MAX_BATCH = 100;

  private final McpServer fullServer;
  private final McpServer readingServer;

  /** An HTTP response. Notifications get one without a body. */
  private record Reply(HttpStatus status, Optional<JsonNode> body) {
    static final Reply ACCEPTED = new Reply(HttpStatus.ACCEPTED, Optional.empty());

    static Reply of(HttpStatus status, JsonNode body) {
      return new Reply(status, Optional.of(body));
    }
  }

  public McpApi(
      QueryService queries,
      FindingSource diagnosis,
      Function<Incident, Optional<Suggestion>> suggestions,
      SettingsSource settings,
      Silences silences,
      Clock clock,
      String version,
      Optional<TraceLink> link,
      Supplier<String> pageUrl) {
    List<Tool> tools =
        Stream.of(
                new MeshTools(diagnosis, suggestions, settings, silences, pageUrl).tools(),
                new ChangesTool(diagnosis, settings).tools(),
                new DiagramTool(diagnosis, settings).tools(),
                new ServiceTools(diagnosis).tools(),
                FlameGraphTool.tools(),
                ReplicationTool.tools(),
                ConsumersTool.tools(diagnosis),
                QueryTools.tools(),
                TraceTools.tools(diagnosis))
            .flatMap(List::stream)
            .toList();
    List<Tool> readingTools =
        tools.stream().filter(tool -> AllowedRoutes.MCP_TOOLS.contains(tool.name())).toList();
    this.fullServer = new McpServer(tools, queries, clock, version, link);
    this.readingServer = new McpServer(readingTools, queries, clock, version, link);
  }

  public void mount(ServerBuilder builder) {
    builder.service("/mcp", Endpoint.post(PlainText::of, this::handle).decorate(McpApi::setStatus));
  }

  /** An {@link Endpoint} sends every body with status 200. */
  private static HttpResponse setStatus(
      HttpService endpoint, ServiceRequestContext context, HttpRequest request) throws Exception {
    return endpoint
        .serve(context, request)
        .mapHeaders(
            headers ->
                headers.status().equals(HttpStatus.OK)
                    ? headers.toBuilder().status(context.attr(STATUS)).build()
                    : headers);
  }

  private ResponseBody handle(ApiRequest request) {
    Reply reply;
    try {
      JsonNode body = parse(request);
      reply = body.isArray() ? handleBatch(body, request) : handle(new RpcMessage(body), request);
    } catch (RpcException e) {
      reply = Reply.of(HttpStatus.BAD_REQUEST, new RpcMessage(MissingNode.getInstance()).error(e));
    }
    request.context().setAttr(STATUS, reply.status());
    return reply
        .body()
        .map(
            body ->
                new ResponseBody(MediaType.JSON, out -> out.write(JSON.writeValueAsBytes(body))))
        .orElse(ResponseBody.text(""));
  }

  private static JsonNode parse(ApiRequest request) {
    try {
      return JSON.readValue(request.body().array(), JsonNode.class);
    } catch (IOException e) {
      throw new RpcException(
          RpcException.PARSE_ERROR,
          "the body is not JSON; send a JSON-RPC message, or connect with an MCP client");
    }
  }

  private Reply handleBatch(JsonNode batch, ApiRequest request) {
    Revision revision = metadata(request).revision();
    if (!revision.hasBatches()) {
      throw new RpcException(
          RpcException.INVALID_REQUEST,
          "revision "
              + revision.version()
              + " has no batches; send one JSON-RPC message at a time");
    }
    if (batch.isEmpty() || batch.size() > MAX_BATCH) {
      throw new RpcException(
          RpcException.INVALID_REQUEST,
          "a batch must have 1 to " + MAX_BATCH + " JSON-RPC messages, not " + batch.size());
    }
    ArrayNode responses = JSON.createArrayNode();
    boolean isRejected = true;
    for (JsonNode message : batch) {
      Reply reply = handle(new RpcMessage(message), request);
      reply.body().ifPresent(responses::add);
      isRejected &= reply.status().isClientError();
    }
    return responses.isEmpty()
        ? Reply.ACCEPTED
        : Reply.of(isRejected ? HttpStatus.BAD_REQUEST : HttpStatus.OK, responses);
  }

  private Reply handle(RpcMessage message, ApiRequest request) {
    Revision revision;
    try {
      message.validate();
      revision =
          message.isRequest()
              ? metadata(request).revisionOf(message)
              : metadata(request).revision();
    } catch (RpcException e) {
      return Reply.of(HttpStatus.BAD_REQUEST, message.error(e));
    }
    if (!message.isRequest()) {
      return Reply.ACCEPTED;
    }
    McpServer server = Authorizer.isRestricted(request.context()) ? readingServer : fullServer;
    try {
      return Reply.of(HttpStatus.OK, message.result(server.handle(message, revision, request)));
    } catch (RpcException e) {
      return Reply.of(statusOf(e, revision), message.error(e));
    }
  }

  /** Clients of older revisions take any other status than 200 as a failure of the transport. */
  private static HttpStatus statusOf(RpcException error, Revision revision) {
    if (revision.hasHandshake()) {
      return HttpStatus.OK;
    }
    return error.code() == RpcException.METHOD_NOT_FOUND
        ? HttpStatus.NOT_FOUND
        : HttpStatus.BAD_REQUEST;
  }

  private static RequestMetadata metadata(ApiRequest request) {
    return new RequestMetadata(request.context().request().headers());
  }
}
