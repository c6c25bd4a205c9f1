package io.meshspan.sdk.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.TraceState;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SamplingStateTest {
  private static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";
  private static final RejectionThreshold HALF = RejectionThreshold.keeping(0.5);

  private static TraceState state(String entry) {
    return TraceState.builder().put("ot", entry).put("vendor", "x").build();
  }

  @ParameterizedTest
  @CsvSource({
    "rv:6e6d1a75832a2f, 6e6d1a75832a2f",
    "th:c;rv:6e6d1a75832a2f;p:8, 6e6d1a75832a2f",
    "rv:6e6d1a75832a2, 48eb211c80319c", // one digit is missing
    "rv:6E6D1A75832A2F, 48eb211c80319c",
    "xrv:6e6d1a75832a2f, 48eb211c80319c",
    "th:c, 48eb211c80319c"
  })
  void randomnessIsFromTheTraceStateOrTheTraceId(String entry, String expected) {
    assertThat(SamplingState.randomness(state(entry), TRACE_ID))
        .isEqualTo(Long.parseLong(expected, 16));
  }

  @ParameterizedTest
  @CsvSource({
    "th:0, true",
    "th:7fff, true",
    "th:8, false",
    "th:c, false",
    "p:8, false",
    "th:, false"
  })
  void onlyAThresholdThatIsPresentIsCompared(String entry, boolean isBelow) {
    assertThat(SamplingState.isBelow(HALF, state(entry))).isEqualTo(isBelow);
  }

  @ParameterizedTest
  @CsvSource({"th:0, th:8", "p:8;th:0;r:6, th:8;p:8;r:6", "p:8, th:8;p:8", "th:x, th:8"})
  void aNewThresholdReplacesTheOldOne(String before, String after) {
    TraceState updated = SamplingState.with(HALF, state(before));

    assertThat(updated.get("ot")).isEqualTo(after);
    assertThat(updated.get("vendor")).isEqualTo("x");
  }

  @Test
  void withoutRoomForTheNewThresholdTheOldOneIsRemoved() {
    String others = "k:" + "v".repeat(249);

    RejectionThreshold tenth = RejectionThreshold.keeping(0.1);

    assertThat(SamplingState.with(tenth, state("th:0;" + others)).get("ot")).isEqualTo(others);
  }

  @Provide
  static Arbitrary<String> entries() {
    Arbitrary<String> members =
        Arbitraries.of(
            "th:c", "rv:6e6d1a75832a2f", "p:8", "th:", "rv:", "x", ";", "", "th:zz", "k:th:1");
    return members.list().ofMaxSize(8).map(parts -> String.join(";", parts));
  }

  @Property(seed = "1")
  void thereIsExactlyOneThresholdAfterAnUpdate(@ForAll("entries") String entry) {
    TraceState before = entry.isEmpty() ? TraceState.getDefault() : state(entry);
    TraceState after = SamplingState.with(HALF, before);

    assertThat(List.of(after.get("ot").split(";", -1)))
        .contains("th:8")
        .filteredOn(part -> part.startsWith("th:"))
        .hasSize(1);
    assertThat(SamplingState.randomness(after, TRACE_ID))
        .isEqualTo(SamplingState.randomness(before, TRACE_ID));
  }
}
