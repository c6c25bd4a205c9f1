package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.meshspan.backend.changes.LanguageModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

final class ModelOptionsTest {
  @Command
  private static final class Up {
    @Mixin ModelOptions options;
  }

  @TempDir Path folder;

  private static Optional<LanguageModel> parse(String... arguments) {
    Up up = new Up();
    new CommandLine(up).parseArgs(arguments);
    return up.options.model(Map.of("KEY", "secret"));
  }

  private Optional<LanguageModel> withKey(String key, String permissions) throws IOException {
    Path file = Files.writeString(folder.resolve("key"), key);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    return parse("--model-endpoint=http://llm:8080/v1", "--model=m", "--model-key-file=" + file);
  }

  @Test
  void thereIsNoModelByDefault() {
    assertThat(parse()).isEmpty();
  }

  @Test
  void theKeyIsPrivateAndNeverShown() throws IOException {
    assertThat(withKey("secret\r\n", "rw-------").toString())
        .contains("llm:8080")
        .doesNotContain("secret");
    assertThatExceptionOfType(ParameterException.class)
        .isThrownBy(() -> withKey("secret", "rw-r--r--"))
        .withMessageContaining("chmod");
  }

  @Test
  void aKeyMayEndWithPadding() throws IOException {
    assertThat(withKey("c2Vj+/JldA==", "rw-------")).isPresent();
  }

  @Test
  void theTokenLimitCanBeRaised() {
    assertThat(parse("--model-endpoint=http://llm", "--model=m", "--model-max-tokens=25000"))
        .map(LanguageModel::maxTokens)
        .contains(25_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"KEY = secret", "OPENAI_API_KEY=secret", "\"secret\"", "'secret'", ""})
  void aFileWithMoreOrLessThanTheKeyIsRefused(String content) {
    assertThatExceptionOfType(ParameterException.class)
        .isThrownBy(() -> withKey(content, "rw-------"))
        .withMessageContaining("must contain only the key")
        .withMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --model=m                                                          | there is no default address
          --model-endpoint=http://llm                                        | needs --model NAME
          --model-endpoint=llm/secret --model=m                              | like https://models.example/v1
          --model-endpoint=http://llm --model=m --model-requests-per-hour=0  | must be at least 1
          --model-endpoint=http://llm --model=m --model-max-tokens=0         | must be at least 1
          --model-header=api-key:secret                                      | there is no default address
          --model-endpoint=http://llm --model=m --model-header=secret        | --model-header: this is not a header
          --model-endpoint=http://llm --model=m --model-header=a:${KEY}${NO} | variable NO is not set
          --model-endpoint=http://llm --model=m --model-key-file=absent      | absent
          """)
  void aMistakeIsExplained(String arguments, String message) {
    assertThatExceptionOfType(ParameterException.class)
        .isThrownBy(() -> parse(arguments.split(" ", -1)))
        .withMessageContaining(message)
        .withMessageNotContaining("secret");
  }
}
