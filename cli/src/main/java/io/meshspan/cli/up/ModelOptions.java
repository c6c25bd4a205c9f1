package io.meshspan.cli.up;

import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.SecretFile;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.changes.LanguageModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of the language model. */
final class ModelOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--model-endpoint",
      paramLabel = "URL",
      description =
          "Sends the change report of each incident to this server with OpenAI's chat completions"
              + " API, such as http://localhost:8080/v1, and shows its answer as a suggestion."
              + " Without it, no model is asked.")
  private String endpoint;

  @Option(names = "--model", paramLabel = "NAME", description = "The model's name at that server.")
  private String name;

  @Option(
      names = "--model-key-file",
      paramLabel = "FILE",
      description = "File with the server's API key. Other users must not be able to read it.")
  private Path keyFile;

  /** At about 1,500 tokens each, the default costs cents an hour at a hosted model. */
  @Option(
      names = "--model-requests-per-hour",
      paramLabel = "N",
      description = "Maximum requests per hour (default: ${DEFAULT-VALUE}).")
  private int requestsPerHour = 20;

  @Option(
      names = "--model-max-tokens",
      paramLabel = "N",
      description = "Maximum tokens of an answer and its reasoning (default: ${DEFAULT-VALUE}).")
  private int maxTokens = 4_096;

  @Option(names = "--model-header", paramLabel = "HEADER", description = "As --webhook-header.")
  private List<String> headers = new ArrayList<>();

  ModelOptions() {}

  Optional<LanguageModel> model(Map<String, String> environment) {
    if (endpoint == null) {
      if (command.commandLine().getParseResult().matchedOptions().stream()
          .anyMatch(each -> each.longestName().startsWith("--model"))) {
        throw invalid("a language model needs --model-endpoint URL; there is no default address");
      }
      return Optional.empty();
    } else if (name == null || name.isBlank()) {
      throw invalid("--model-endpoint needs --model NAME");
    } else if (requestsPerHour < 1 || maxTokens < 1) {
      throw invalid("--model-requests-per-hour and --model-max-tokens must be at least 1");
    }
    AlertTarget target;
    try {
      target = AlertTarget.of(AlertOptions.expand(endpoint, environment));
    } catch (IllegalArgumentException e) {
      throw invalid(
          "--model-endpoint: "
              + e.getMessage().replace("alerts.example/hook", "models.example/v1"));
    }
    try {
      for (String each : headers) {
        target = target.withHeader(AlertOptions.expand(each, environment));
      }
    } catch (IllegalArgumentException e) {
      throw invalid("--model-header: " + e.getMessage());
    }
    return Optional.of(
        new LanguageModel(
            keyFile == null ? target : withKey(target), name.strip(), requestsPerHour, maxTokens));
  }

  private AlertTarget withKey(AlertTarget target) {
    String option = "--model-key-file";
    try {
      String key = SecretFile.readSecret(option, keyFile).strip();
      // A key in Base64 may end with "=".
      if (!key.matches("[!-~&&[^\"'=]]+=*")) {
        throw invalid(
            option + ": " + keyFile + " must contain only the key, without NAME= or quotes");
      }
      return target.withHeader("Authorization: Bearer " + key);
    } catch (AccessException e) {
      throw invalid(e.getMessage());
    } catch (IllegalArgumentException e) {
      throw invalid(option + ": " + e.getMessage());
    }
  }

  private ParameterException invalid(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
