package io.meshspan.backend.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.sampling.Strategy.Sampling.RateLimiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SamplingStrategiesTest {
  private static final String OPERATION =
      ",'operation_strategies':[{'operation':'a','type':'probabilistic','param':0}]";

  @TempDir Path folder;

  /** The expected values follow {@code parseStrategies} of Jaeger's file provider. */
  @ParameterizedTest
  @CsvSource({
    "probabilistic, 0.5, ratelimiting,  5,   false, 0.5",
    "probabilistic, 0.5, ratelimiting,  5,   true,  0.001",
    "probabilistic, 0.5, probabilistic, 0.8, false, 0.8",
    "ratelimiting,  9,   probabilistic, 0.8, true,  0.8",
    "ratelimiting,  9,   ratelimiting,  5,   false, 0.001"
  })
  void theShareOfUnlistedOperationsIsJaegers(
      String defaultType,
      String defaultParam,
      String type,
      String param,
      boolean hasOwn,
      double probability)
      throws IOException {
    Path file =
        write(
            "sampling.json",
            """
        {'default_strategy':{'type':'%s','param':%s%s},
         'service_strategies':[{'service':'shop','type':'%s','param':%s%s}]}
        """
                .formatted(
                    defaultType, defaultParam, OPERATION, type, param, hasOwn ? OPERATION : ""));
    assertThat(SamplingStrategies.ofFile(file).of("shop").otherOperations()).hasValue(probability);
  }

  @Test
  void validChangesApplyAndOthersDoNot() throws IOException {
    Path file = write("sampling.json", limit("1"));
    SamplingStrategies strategies = SamplingStrategies.ofFile(file);
    write("sampling.json", limit("2"));
    assertThat(strategies.of("shop").sampling()).isEqualTo(new RateLimiting(2));
    for (String invalid : List.of("", "{", limit("-1"), limit("''"), "{'defaultStrategy':{}}")) {
      write("sampling.json", invalid);
      assertThat(strategies.of("shop").sampling()).isEqualTo(new RateLimiting(2));
    }
    Files.delete(file);
    assertThat(strategies.of("shop").sampling()).isEqualTo(new RateLimiting(2));
    Files.move(write("next.json", limit("3")), file);
    assertThat(strategies.of("shop").sampling()).isEqualTo(new RateLimiting(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"200.0", "'200'", "2e2", " 200\r\n"})
  void numbersAreReadAsToolsSaveThem(String param) throws IOException {
    Path file = write("sampling.json", "\ufeff" + limit(param));
    assertThat(SamplingStrategies.ofFile(file).of("shop").sampling())
        .isEqualTo(new RateLimiting(200));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'a':1 'b':2} | line 2, column 7: invalid JSON in an object",
        "# note | line 2, column 1: invalid JSON in an object",
        "} {} | line 2, column 3: found a second document",
        "'a':[ | the file ends within a list"
      })
  void syntaxErrorsHaveAPlaceAndPlainWords(String secondLine, String expected) throws IOException {
    Path file = write("sampling.json", "{\r\n" + secondLine);
    assertThatThrownBy(() -> SamplingStrategies.ofFile(file)).hasMessageContaining(expected);
  }

  private static String limit(String param) {
    return "{'default_strategy':{'type':'ratelimiting','param':" + param + "}}";
  }

  private Path write(String name, String json) throws IOException {
    return Files.writeString(folder.resolve(name), json.replace('\'', '"'));
  }
}
