package io.meshspan.backend.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertTarget.Response;
import io.meshspan.backend.changes.LanguageModel.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LanguageModelTest {
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /** Asks a server that sends these responses in turn. */
  private Answer ask(Response... responses) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          Response response = responses[requests.size()];
          requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(response.status(), 0);
          exchange.getResponseBody().write(response.body().getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    try {
      AlertTarget endpoint = AlertTarget.of("http://127.0.0.1:" + server.getAddress().getPort());
      return new LanguageModel(endpoint, "small", 1, 900).ask("Why?");
    } finally {
      server.stop(0);
    }
  }

  private static Response completion(String content, String finishReason) {
    return new Response(
        200,
        """
        {"choices": [{"message": {"content": %s}, "finish_reason": %s}],
         "usage": {"completion_tokens": 900}}
        """
            .formatted(content, finishReason));
  }

  @ParameterizedTest
  @CsvSource({"null", "\"stop\"", "\"end_turn\"", "\"eos\""})
  void textPartsAreJoinedWithoutTheReasoning(String finishReason) throws IOException {
    String parts =
        """
        [{"type": "thinking", "thinking": [{"type": "text", "text": "A disk?"}]},
         {"type": "reasoning", "text": "A lock?"},
         {"type": "text", "text": "The "}, {"type": "text", "text": "heap."}]
        """;

    assertThat(ask(completion(parts, finishReason)).text()).isEqualTo("The heap.");
  }

  @ParameterizedTest
  @CsvSource({
    "length, (length); raise --model-max-tokens",
    "model_length, (model_length); raise --model-max-tokens",
    "content_filter, check the service's content filter",
    "error, HTTP 502"
  })
  void anIncompleteAnswerHasNoTextButItsTokensCount(String finishReason, String failure)
      throws IOException {
    Answer answer = ask(completion("\"Root cause: A disk.\\nLines: 1\"", '"' + finishReason + '"'));

    assertThat(answer.text()).isEmpty();
    assertThat(answer.failure()).contains(failure);
    assertThat(answer.outputTokens()).isEqualTo(900);
  }

  @ParameterizedTest
  @CsvSource({"422, extra_forbidden", "400, Unrecognized argument: max_completion_tokens"})
  void aServerThatRefusesTheNameOfTheLimitGetsTheOlderName(int status, String body)
      throws IOException {
    Response refusal = new Response(status, body);

    assertThat(ask(refusal, completion("\"Yes\"", "null")).text()).isEqualTo("Yes");
    assertThat(requests.get(0)).contains("\"max_completion_tokens\":900");
    assertThat(requests.get(1)).contains("\"max_tokens\":900").doesNotContain("completion");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          429 | {"error": {"code": "rate_limit_exceeded"}}      | true  | HTTP 429 (rate_limit_exceeded)
          503 | <html>key-1                                     | true  | HTTP 503; see
          500 | ''                                              | true  | HTTP 500; see
          200 | {"error": {"code": 429, "message": "key-1"}}    | true  | HTTP 429; check the account
          200 | {"error": {"code": 402}}                        | false | HTTP 402
          400 | {"error": {"code": "content_filter"}}           | false | (content_filter); check the service
          401 | {"error": {"code": "key-1"}}                    | false | HTTP 401; check --model-key-file
          403 | {"error": {"code": "key-1"}}                    | false | HTTP 403; check --model-key-file
          200 | <html>                                          | false | not a chat completion
          """)
  void anErrorIsNamedByItsCodeWithoutTheKey(
      int status, String body, boolean isRetryable, String failure) throws IOException {
    Answer answer = ask(new Response(status, body));

    assertThat(answer.failure()).contains(failure).doesNotContain("key-1");
    assertThat(answer.isRetryable()).isEqualTo(isRetryable);
    assertThat(requests).hasSize(1);
  }
}
