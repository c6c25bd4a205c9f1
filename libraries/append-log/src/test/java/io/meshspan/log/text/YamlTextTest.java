package io.meshspan.log.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlTextTest {
  static Stream<Arguments> oversized() {
    String tripled =
        IntStream.range(0, 16)
            .mapToObj(i -> ", &a" + (i + 1) + " [" + ("*a" + i + ", ").repeat(3) + "]")
            .collect(Collectors.joining("", "[&a0 [x]", "]"));
    String expanded = "with its aliases expanded, the file exceeds the limit of ";
    return Stream.of(
        arguments("the file exceeds the limit of 1,000,000 characters", "x".repeat(1_000_000)),
        arguments(
            "the file exceeds the limit of 50,000 keys and values",
            "[" + "x,".repeat(50_000) + "]"),
        arguments("the file exceeds the limit of 32 levels of nesting", "[".repeat(5_000)),
        arguments(expanded + "50,000 keys and values", tripled),
        arguments(expanded + "32 levels of nesting", "&a [*a]"),
        arguments(
            expanded + "1,000,000 characters",
            "[&a " + "x".repeat(1_000) + ", *a".repeat(1_000) + "]"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("oversized")
  void aFileBeyondALimitIsRefusedWithTheLineAndTheLimit(String message, String value) {
    assertThatExceptionOfType(YamlText.InvalidException.class)
        .isThrownBy(() -> YamlText.parse("a: 1\nb: " + value))
        .withMessage(message)
        .satisfies(e -> assertThat(e.line).isEqualTo(2));
  }

  @Test
  void manySmallAliasesAreRead() {
    assertThat(YamlText.parse("[&a [x]" + ", *a".repeat(1_000) + "]")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"b:~c", "~~b: c", "b: c~", "b: [c,~d]", "b: [c~]", "b: c~ # note"})
  void aNoBreakSpaceAtTheEdgeOfAValueIsNamedWithItsLine(String line) {
    assertThatExceptionOfType(YamlText.InvalidException.class)
        .isThrownBy(() -> YamlText.parse("a: 1\n" + line.replace('~', '\u00a0')))
        .withMessageContaining("no-break")
        .matches(e -> e.line == 2);
  }

  @Test
  void aNoBreakSpaceWithinATextOrCommentIsValid() {
    assertThat(YamlText.parse("a: 5\u00a0km #\u00a0note")).isPresent();
  }
}
