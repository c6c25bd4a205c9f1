package io.meshspan.cli.up;

import io.meshspan.backend.access.AccessException;
import io.meshspan.backend.access.SecretFile;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.changes.LanguageModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of the language model. */
final class ModelOptions {
  /** At about 1,500 tokens each, this costs cents an hour at a hosted model. */
  private static final int DEFAULT_REQUESTS = 20;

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

  @Option(
      names = "--model-requests-per-hour",
      paramLabel = "N",
      description = "Maximum requests per hour (default: " + DEFAULT_REQUESTS + ").")
  private Integer requestsPerHour;

  ModelOptions() {}

  Optional<LanguageModel> model() {
    if (endpoint == null) {
      if (name != null || keyFile != null || requestsPerHour != null) {
        throw invalid("a language model needs --model-endpoint URL; there is no default address");
      }
      return Optional.empty();
    } else if (name == null || name.isBlank()) {
      throw invalid("--model-endpoint needs --model NAME");
    } else if (requestsPerHour != null && requestsPerHour < 1) {
      throw invalid("--model-requests-per-hour must be at least 1");
    }
    AlertTarget target;
    try {
      target = AlertTarget.of(endpoint);
    } catch (IllegalArgumentException e) {
      throw invalid(
          "--model-endpoint: "
              + e.getMessage().replace("alerts.example/hook", "models.example/v1"));
    }
    return Optional.of(
        new LanguageModel(
            keyFile == null ? target : withKey(target),
            name.strip(),
            requestsPerHour == null ? DEFAULT_REQUESTS : requestsPerHour));
  }

  private AlertTarget withKey(AlertTarget target) {
    String option = "--model-key-file";
    try {
      String key =
          new String(SecretFile.readSecret(option, keyFile), StandardCharsets.UTF_8).strip();
      if (!key.matches("[!-~]+")) {
        throw invalid(option + ": " + keyFile + " must contain only the key, on one line");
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
