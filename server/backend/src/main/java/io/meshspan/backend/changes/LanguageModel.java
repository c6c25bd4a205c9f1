package io.meshspan.backend.changes;

import com.fasterxml.jackson.core.JsonProcessingException;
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
 * @param maxTokens of an answer, including the reasoning
 */
public record LanguageModel(AlertTarget endpoint, String name, int requestsPerHour, int maxTokens) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A local model on a CPU needs minutes for a long report. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final String LIMIT = "max_completion_tokens";

  /** The finish reasons of a complete answer. Some servers send none. */
  private static final String FINISHED = "(?i)((stop|end|eos|complete)\\w*)?";

  /**
   * The failure is advice for the operator, or "". It quotes only codes from a response, whose
   * messages may have the key.
   *
   * @param isRetryable whether the same request may succeed later
   */
  record Answer(
      String text, long inputTokens, long outputTokens, String failure, boolean isRetryable) {}

  Answer ask(String prompt) {
    try {
      AlertTarget.Response response = send(prompt, LIMIT);
      // OpenAI's reasoning models accept only the new name, and Mistral only the old one.
      if (response.status() == 422
          || (response.status() == 400 && response.body().contains(LIMIT))) {
        response = send(prompt, "max_tokens");
      }
      return answerIn(response);
    } catch (IOException e) {
      return new Answer("", 0, 0, AlertTarget.describe(e) + "; check --model-endpoint", true);
    }
  }

  /** Sets no temperature, which models that reason would reject. */
  private AlertTarget.Response send(String prompt, String limitName) throws IOException {
    ObjectNode request = JSON.createObjectNode().put("model", name).put(limitName, maxTokens);
    request.putArray("messages").addObject().put("role", "user").put("content", prompt);
    return endpoint.chatCompletionsApi().exchange(request.toString(), TIMEOUT, MAX_RESPONSE_BYTES);
  }

  private static Answer answerIn(AlertTarget.Response response) {
    JsonNode json = parse(response.body());
    JsonNode choice = json.at("/choices/0");
    String finish = choice.path("finish_reason").asText("");
    // A gateway sends 200 before it asks the model, and reports a later error in the body.
    JsonNode error = (choice.has("error") ? choice : json).path("error");
    int status = response.status();
    if (status == 200 && (choice.isObject() ? finish.equals("error") : error.isObject())) {
      status = error.path("code").asInt() >= 400 ? error.path("code").asInt() : 502;
    }
    String failure = "";
    if (status != 200) {
      failure = "HTTP " + status + explain(error.path("code").asText(""), advice(status));
    } else if (!choice.path("message").isObject()) {
      failure = "the response is not a chat completion; check --model-endpoint";
    } else if (!finish.matches(FINISHED)) {
      // Its text may be a draft, even without a tag: some chat templates open the reasoning.
      failure =
          "the answer is incomplete"
              + explain(finish, "raise --model-max-tokens, or the model's context size");
    }
    return new Answer(
        failure.isEmpty() ? textOf(choice.at("/message/content")) : "",
        Math.max(0, json.at("/usage/prompt_tokens").asInt()),
        Math.max(0, json.at("/usage/completion_tokens").asInt()),
        failure,
        status == 408 || status == 429 || status >= 500);
  }

  private static JsonNode parse(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return JSON.missingNode(); // such as a proxy's error page
    }
  }

  /** The content is a string, or an array of parts with the reasoning in parts of other types. */
  private static String textOf(JsonNode content) {
    StringBuilder text = new StringBuilder(content.asText(""));
    for (JsonNode part : content) {
      text.append(part.path("type").asText().equals("text") ? part.path("text").asText("") : "");
    }
    return text.toString();
  }

  private static String explain(String code, String advice) {
    return (code.matches("[A-Za-z_]{1,40}") ? " (" + code + "); " : "; ")
        + (code.equals("content_filter") ? "check the service's content filter" : advice);
  }

  private static String advice(int status) {
    return switch (status) {
      case 400, 413, 422 ->
          "check --model, and that its context has room for 8,000 tokens plus --model-max-tokens";
      case 401, 403 -> "check --model-key-file or --model-header";
      case 404 -> "check --model, and the path of --model-endpoint, which often ends in /v1";
      case 429 -> "check the account's quota, or lower --model-requests-per-hour";
      default -> "see the server's log";
    };
  }
}
