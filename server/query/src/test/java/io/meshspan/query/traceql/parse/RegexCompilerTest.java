package io.meshspan.query.traceql.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RegexCompilerTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "(?i)[b-🕸]",
        "(?i)\u1c80",
        "(?si:\\x{01c88})",
        "(?i)[\\d--\\x{2000}]",
        "(?i)\\Q\u1c84",
        "(?i)[^\\x80-\\x{ffff}]"
      })
  void lettersWhoseCaseCannotBeFoldedAreRejected(String regex) {
    assertThatThrownBy(() -> RegexCompiler.compile(regex, 0)).hasMessageContaining("U+1C80");
    assertThat(RegexCompiler.compile(regex.replace("i", "m"), 0).matches("")).isFalse();
  }

  @Test
  void theCaseOfAllOtherLettersIsFolded() {
    assertThat(RegexCompiler.compile("(?i)[а-\\x{1c7f}\\x{1c89}-\\x{10ffff}]", 0).matches("Б"))
        .isTrue();
    assertThat(RegexCompiler.compile("(?i)x", 0).matches("\u1c80")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a{999}){11}",
        "\\Q[\\E(a{999}){99}",
        "(a{999})(?s){99}",
        "(a{999})*\\Q\\E{99}",
        "[+-[:](a{999}){99}:]"
      })
  void repetitionsAreCountedHoweverTheyAreWritten(String regex) {
    assertThatThrownBy(() -> RegexCompiler.compile(regex, 0)).hasMessageContaining("too many");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[:a", "\\pL"})
  void hundredsOfCostlyClassesAreRejected(String member) {
    assertThatThrownBy(() -> RegexCompiler.compile("[" + member.repeat(334) + "]", 0))
        .hasMessageContaining("too many");
  }

  @Test
  void theLongestChainOfOptionalPartsMatches() {
    assertThat(RegexCompiler.compile("(a?){999}", 0).matches("")).isTrue();
    assertThatThrownBy(() -> RegexCompiler.compile("(a?){999}(a?)", 0))
        .hasMessageContaining("too many");
  }

  @Test
  void aLongLiteralMeansTheSameWhereverItIsBrokenUp() {
    String regex = "🕸+\\x41\\101\\x{1F578}\\p{Lu}\\pL(?P<name>b{2,3}?)\\Q(*\\E{2}[]x-z]{x}\\.";
    for (int length = 40; length < 70; length++) {
      String start = "a".repeat(length);
      assertThat(RegexCompiler.compile(start + regex, 0).matches(start + "🕸🕸AA🕸Ccbb(**]{x}."))
          .as("after %d", length)
          .isTrue();
    }
  }

  @Test
  void twoThousandEscapesAreTheLimit() {
    assertThat(RegexCompiler.compile("\\.".repeat(2_000), 0).matches(".".repeat(2_000))).isTrue();
    assertThatThrownBy(() -> RegexCompiler.compile("\\.".repeat(2_001), 0))
        .hasMessageContaining("too many");
  }
}
