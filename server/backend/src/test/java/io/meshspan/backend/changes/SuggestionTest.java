package io.meshspan.backend.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.changes.Change;
import io.meshspan.query.changes.ChangeReport;
import io.meshspan.query.changes.ChangeType;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SuggestionTest {
  private static final ChangeReport REPORT =
      new ChangeReport(
          Optional.empty(),
          Optional.empty(),
          0,
          0,
          0,
          1,
          List.of("kv"),
          List.of(),
          List.of(line(1, "-Xmx: 2g → 64m"), line(2, "GC pause"), line(3, "WARN")),
          List.of());

  private static Change line(int number, String text) {
    return new Change(
        number,
        number,
        true,
        Optional.of(0L),
        Optional.empty(),
        ChangeType.SETTING,
        List.of("kv"),
        "kv",
        text,
        "No card for Ada",
        new Change.Chart("", List.of()),
        Optional.empty(),
        "");
  }

  private static Optional<Suggestion> parse(String answer) {
    return Suggestion.parse("small", answer, REPORT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Root cause: The heap is small.\nNext step: Raise it.\nLines: 1, 2",
        "**Root cause:** The heap is small.\r\n\r\n**Next step:** Raise it.\r\n**Lines:** 1-2",
        "1. Root cause: The heap is small.\n2) **Next step:** Raise it.\n**3. Lines:** 1, 2",
        "Sure!\n- ROOT CAUSE: The heap\nis small.\n- next step: Raise it.\n- Lines: [2], #1, 17\n\nLine 3 is noise.",
        "<think>Root cause: a disk?\nLines: 3</think>Root cause: The heap is small.\nNext step: Raise it.\nLines: 1 and 2"
      })
  void anAnswerIsReadInTheFormsThatModelsWrite(String answer) {
    Suggestion suggestion = parse(answer).orElseThrow();

    assertThat(suggestion.sentence()).isEqualTo("The heap is small. Next: Raise it.");
    assertThat(suggestion.lines())
        .containsExactly(
            "00:00:00.0 setting kv: -Xmx: 2g → 64m", "00:00:00.0 setting kv: GC pause");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "The heap is small, see line 1.",
        "Root cause: The heap is small.",
        "Root cause: The heap is small.\nLines: 0, 4, 1000",
        "Root cause:\nLines: 1"
      })
  void anAnswerWithoutACauseOrARealLineIsDropped(String answer) {
    assertThat(parse(answer)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "<think>, </think>",
    "<thought>, </thought>",
    "<Thinking>, </Thinking>",
    "<seed:think>, </seed:think>",
    "[THINK], [/THINK]",
    "◁think▷, ◁/think▷",
    "<|START_THINKING|>, <|END_THINKING|>",
    "<|begin_of_thought|>, <|end_of_thought|>",
    "<|channel>thought, <channel|>",
    "<|channel|>analysis<|message|>, <|end|><|start|>assistant<|channel|>final<|message|>",
    "<think><thought></thought>, </think>"
  })
  void aDraftInTheReasoningIsNeverTheAnswer(String open, String close) {
    String draft = "\nRoot cause: A disk.\nNext step: Replace it.\nLines: 3\n";
    String answer = "Root cause: The heap.\nLines: 1";

    assertThat(parse(open + draft + close + answer).orElseThrow().sentence())
        .isEqualTo("The heap.");
    assertThat(parse(open + draft)).isEmpty();
    assertThat(parse(open + draft + close + "I cannot tell.")).isEmpty();
    assertThat(parse(draft + close)).isEmpty();
  }

  @Test
  void onlyTheLastSetOfLabelsCounts() {
    String draft = "Root cause: A disk.\nNext step: Replace it.\nLines: 3\n\nNo, wait.\n";

    assertThat(parse(draft + "Root cause: The heap.\nLines: 1").orElseThrow().sentence())
        .isEqualTo("The heap.");
    assertThat(parse(draft + "Root cause: unknown").orElseThrow().rootCause()).isEmpty();
    assertThat(parse(draft + "Revised root cause: The heap.")).isEmpty();
  }

  @Test
  void unknownNeedsNoLine() {
    assertThat(parse("Root cause: Unknown.").orElseThrow().sentence())
        .isEqualTo("The changes do not show the root cause.");
  }

  @Test
  void aCauseThatBeginsWithTheWordUnknownIsKept() {
    assertThat(
            parse("Root cause: Unknown hosts fill the heap.\nLines: 1").orElseThrow().rootCause())
        .isEqualTo("Unknown hosts fill the heap.");
  }

  @Test
  void addressesAreNoLinksButNamesOfCodeStay() {
    String answer =
        "Root cause: *See* evil.example/a, slack://b or evil.com. java.net.Socket waits.\nLines: 1";

    assertThat(parse(answer).orElseThrow().rootCause())
        .isEqualTo("See evil[.]example/a, slack[:]//b or evil[.]com. java.net.Socket waits.");
  }

  @Test
  void noAnswerThrowsOrYieldsALinkOrASecondLine() {
    String[] parts = {
      "\nRoot cause: ",
      "\nNext step:",
      "\nLines: 1",
      "https://",
      "www.",
      "evil.example",
      "[a](",
      ")",
      "<img src=x>",
      "<!channel>",
      " @all",
      "\u202e",
      "\u001b[31m",
      "\n",
      "\u2028",
      "</think>",
      "999999999999",
      "-",
      "x".repeat(700)
    };
    Random random = new Random(1);
    int kept = 0;
    for (int i = 0; i < 3_000; i++) {
      StringBuilder answer = new StringBuilder();
      random.ints(14, 0, parts.length).forEach(each -> answer.append(parts[each]));
      Optional<Suggestion> parsed = parse(answer.toString());
      kept += parsed.isPresent() ? 1 : 0;
      parsed.ifPresent(
          it ->
              assertThat(it.sentence())
                  .hasSizeLessThan(1_200)
                  .doesNotContain(
                      "https://",
                      "www.",
                      "](",
                      "<i",
                      "<!",
                      " @",
                      "\u202e",
                      "\u001b",
                      "\n",
                      "\u2028"));
    }
    assertThat(kept).isGreaterThan(100);
  }
}
