package io.meshspan.backend.changes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.alerting.AlertTarget;
import java.io.IOException;
import java.time.Duration;

/**
 * A model behind a server with OpenAI's chat completions API.
 *
 * @param endpoint the API's base URL, such as {@code http://localhost:8080/v1}, with its key
 */
public record LanguageModel(AlertTarget endpoint, String name, int requestsPerHour) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A local model on a CPU needs minutes for a long report. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The answer needs about 150. Reasoning tokens count too. */
  private static final int MAX_OUTPUT_TOKENS = 4_096;

  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  /**
   * The failure is advice for the operator, or "". It quotes no response, which may have the key.
   */
  record Answer(String text, long inputTokens, long outputTokens, String failure) {
    static Answer failed(String failure) {
      return new Answer("", 0, 0, failure);
    }
  }

  /** Sends one request. It sets no temperature, which models that reason would reject. */
  Answer ask(String prompt) {
    ObjectNode request = JSON.createObjectNode().put("model", name);
    request.put("max_completion_tokens", MAX_OUTPUT_TOKENS);
    request.putArray("messages").addObject().put("role", "user").put("content", prompt);
    try {
      AlertTarget.Response response =
          endpoint.chatCompletionsApi().exchange(request.toString(), TIMEOUT, MAX_RESPONSE_BYTES);
      if (response.status() != 200) {
        return Answer.failed("HTTP " + response.status() + advice(response.status()));
      }
      JsonNode json = JSON.readTree(response.body());
      JsonNode message = json.at("/choices/0/message");
      if (!message.isObject()) {
        return Answer.failed("the response is not a chat completion; check --model-endpoint");
      }
      return new Answer(
          message.path("content").asText(""),
          Math.max(0, json.at("/usage/prompt_tokens").asInt()),
          Math.max(0, json.at("/usage/completion_tokens").asInt()),
          "");
    } catch (IOException e) {
      return Answer.failed(AlertTarget.describe(e) + "; check --model-endpoint");
    }
  }

  private static String advice(int status) {
    return switch (status) {
      case 400, 413 -> "; check --model, and that its context has room for 8,000 tokens";
      case 401, 403 -> "; check --model-key-file";
      case 404 -> "; check --model, and the path of --model-endpoint, which often ends in /v1";
      case 429 -> "; check the account's quota, or lower --model-requests-per-hour";
      default -> "; see the server's log";
    };
  }
}
