package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.meshspan.api.FilePermissions;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.diagnosis.finding.Confidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

final class AlertOptionsTest {
  @Command
  private static final class Up {
    @Mixin AlertOptions options;
  }

  private static AlertingConfig parse(String... arguments) {
    Up up = new Up();
    new CommandLine(up).parseArgs(arguments);
    return up.options.config(Map.of("HOOK", "http://chat_relay/secret\n", "TOKEN", "$secret"));
  }

  @Test
  void takesReceiversAndSecretsFromTheEnvironment() {
    AlertingConfig config =
        parse(
            "--webhook=${HOOK}",
            "--webhook-header=Authorization: Bearer ${TOKEN}",
            "--alertmanager=http://a:9093",
            "--alertmanager=http://me:${TOKEN}@b:9093",
            "--alertmanager-confidence=likely,very-likely");

    assertThat(config.toString()).contains("chat_relay", "a:9093, b:9093").doesNotContain("secret");
    assertThat(config.alertmanagerConfidences())
        .containsOnly(Confidence.LIKELY, Confidence.VERY_LIKELY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --webhook=alerts.example/secret                      | --webhook: specify an address
          --webhook=http://me:secret@am:9093/api/v2/alerts     | specify it with --alertmanager
          --webhook=http://am/prefix/api/v1/alerts/?secret     | specify it with --alertmanager
          --webhook=${UNSET}                                   | the environment variable UNSET is not set
          --webhook=${HOOK} --webhook-header=${TOKEN}          | --webhook-header: this is not a header
          --webhook=${HOOK} --alertmanager-header=X:secret     | --alertmanager-header needs --alertmanager
          --alertmanager=localhost:9093                        | --alertmanager: specify an address
          --webhook=${HOOK} --webhook-confidence=high          | is not likely, very-likely or certain
          --webhook=${HOOK} --webhook-confidence=possible      | is not likely, very-likely or certain
          --external-url=https://me:secret@meshspan.example    | --external-url: specify an address
          """)
  void aMistakeIsExplainedWithoutSecrets(String arguments, String message) {
    assertThatExceptionOfType(ParameterException.class)
        .isThrownBy(() -> parse(arguments.split(" ", -1)))
        .withMessageContaining(message)
        .withMessageNotContaining("secret");
  }

  @Test
  void aFileOfHeadersIsPrivateAndItsMistakesHaveALine(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("headers"), "\ufeffX-Key: secret\r\n\r\nsecret");
    String[] arguments = {"--webhook=${HOOK}", "--webhook-header-file=" + file};

    FilePermissions.set(file, "rw-r--r--");
    assertThatExceptionOfType(ParameterException.class)
        .isThrownBy(() -> parse(arguments))
        .withMessageContaining("chmod o-r");
    FilePermissions.set(file, "rw-------");
    assertThatExceptionOfType(ParameterException.class)
        .isThrownBy(() -> parse(arguments))
        .withMessageContaining("line 3: this is not a header")
        .withMessageNotContaining("secret");
  }
}
