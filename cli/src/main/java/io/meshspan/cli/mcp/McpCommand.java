package io.meshspan.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.command.UserErrorException;
import io.meshspan.cli.command.VersionProvider;
import io.meshspan.cli.remote.QueryOptions;
import io.meshspan.cli.remote.RemoteBackend;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code meshspan mcp}: passes an assistant's messages to a backend's {@code /mcp}, and its answers
 * back.
 */
@Command(
    name = "mcp",
    header = "Lets an AI assistant read findings and traces.",
    description = {
      "Speaks the Model Context Protocol on standard input and output, for a running backend. The assistant starts this command. Assistants that speak HTTP can use the backend's /mcp instead."
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class)
public final class McpCommand implements Callable<Integer> {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PARSE_ERROR = -32_700;
  private static final int INTERNAL_ERROR = -32_603;

  @Mixin private QueryOptions query;

  McpCommand() {}

  @Override
  public Integer call() throws IOException {
    RemoteBackend backend = query.connect();
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine();
        line != null && !System.out.checkError();
        line = in.readLine()) {
      if (!line.isBlank()) {
        // Bytes, since the protocol is UTF-8 whatever the terminal uses.
        answer(line, backend)
            .ifPresent(
                answer -> System.out.writeBytes((answer + "\n").getBytes(StandardCharsets.UTF_8)));
        System.out.flush();
      }
    }
    return 0;
  }

  /** A backend that is away fails a request, not the session. Notifications have no answer. */
  private static Optional<String> answer(String line, RemoteBackend backend) {
    JsonNode id;
    try {
      id = JSON.readTree(line).path("id");
    } catch (IOException e) {
      return Optional.of(
          error(NullNode.getInstance(), PARSE_ERROR, "a line of standard input is not JSON"));
    }
    String answer;
    try {
      HttpResponse<InputStream> response =
          backend.post("/mcp", "application/json", line.getBytes(StandardCharsets.UTF_8));
      try (InputStream body = response.body()) {
        if (response.statusCode() == 202) {
          return Optional.empty();
        }
        answer =
            response.statusCode() == 200
                ? JSON.readTree(body).toString()
                : error(
                    id,
                    INTERNAL_ERROR,
                    backend
                        + " answers with status "
                        + response.statusCode()
                        + ": check the message, and that --endpoint is the address of a backend's page");
      }
    } catch (IOException | UserErrorException e) {
      answer = error(id, INTERNAL_ERROR, e.getMessage());
    }
    return id.isMissingNode() ? Optional.empty() : Optional.of(answer);
  }

  private static String error(JsonNode id, int code, String message) {
    ObjectNode answer = JSON.createObjectNode().put("jsonrpc", "2.0");
    answer.set("id", id);
    answer.putObject("error").put("code", code).put("message", message);
    return answer.toString();
  }
}
