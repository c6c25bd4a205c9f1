package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ToolResultTest {
  @Test
  void anyTextGivesWholeCharactersAndNoneThatSteerADisplay() {
    Random random = new Random(Long.getLong("test.seed", 20_261_226L));
    int[] unsafe = {0, '\r', 0x1b, 0x85, 0x9b, 0x61c, 0x200f, 0x2028, 0x202e, 0x2066, 0xe0041};
    int[] other = {'x', 0x1f600, 0x1f600, 0x1f600, 0xd83d, 0xde00};
    for (int round = 0; round < 50; round++) {
      StringBuilder text = new StringBuilder();
      for (int i = random.nextInt(5_000); i > 0; i--) {
        int[] from = random.nextInt(10) == 0 ? unsafe : other;
        text.appendCodePoint(from[random.nextInt(from.length)]);
      }
      ToolResult answer = new ToolResult(0);
      answer.line("%s", answer.value(text.toString()));
      answer.line("%s", text);
      answer.note(text.toString());

      assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(answer.toString())).isTrue();
      assertThat(answer.toString().codePoints().distinct().toArray()).doesNotContain(unsafe);
    }
  }

  @Test
  void hiddenCharactersAreNamedAndJoinersStay() {
    String joined = "\uD83D\uDC69\u200D\uD83D\uDCBB";

    assertThat(SafeText.oneLine("web" + (char) 0x202e + "\n" + joined))
        .isEqualTo("web<U+202E> " + joined);
  }

  @Test
  void aLongLineIsWrappedAndLosesNothing() {
    String text = "x" + "\uD83D\uDE00".repeat(3_000);
    ToolResult answer = new ToolResult(0);
    answer.line("%s", text);

    assertThat(answer.toString().replace("\n… ", "")).isEqualTo(text + "\n");
  }

  @Test
  void everyCutIsSaidOnce() {
    ToolResult answer = new ToolResult(0);
    answer.cutIf(true, "first");
    answer.cutIf(true, "second");
    answer.cutIf(true, "first");

    assertThat(answer).hasToString("[Cut: first]\n[Cut: second]\n");
  }

  @Test
  void anOffsetBeyondTheEndIsSaid() {
    ToolResult answer = new ToolResult(5);
    answer.line("only");

    assertThat(answer).hasToString("[No lines after offset 5: the answer has 1.]\n");
  }

  @Test
  void inAListShortAttributesStayBehindLongOnes() {
    List<Attribute> attributes = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      attributes.add(Attribute.of("long" + i, "x".repeat(1_000)));
    }
    attributes.add(Attribute.of("status", 503));
    ToolResult answer = new ToolResult(0);

    assertThat(answer.attributes(attributes)).endsWith("status=503 [17 more cut]");
    assertThat(answer.toString()).contains("span_details");
  }
}
