package io.meshspan.backend.family;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code meshspan lint} says about client calls. */
final class RecordedHistoryTest {
  private static final long START = 1_700_000_000 * SECOND;

  /** Parses {@code CLIENT@HOST TYPE KEY VALUE [TRACE-STATE]}. */
  private static Span call(int second, String line) {
    String[] words = (line + " ").split("[ @]", -1);
    return Span.builder(new TraceId(1, second), new SpanId(second), "history.operation")
        .resource(
            new Resource(
                List.of(
                    Attribute.of("service.name", words[0]),
                    Attribute.of("host.name", words[1]),
                    Attribute.of("mesh.node.id", words[0]))))
        .kind(SpanKind.CLIENT)
        .times(START + second * SECOND, START + second * SECOND)
        .traceState(words[5])
        .attributes(
            List.of(
                Attribute.of("history.type", words[2]),
                Attribute.of("history.key", words[3]),
                Attribute.of("history.value", words[4]),
                Attribute.of("history.outcome", "ok")))
        .build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          c1@a append x 1; c2@b read x 1 | Client history is linearizable.
          c1@a write x 1; c1@a write x 2; c2@a read x 1 | Not linearizable: c2 read x = 1, 1.0 s after c1's write of 2
          c1@a write x 1; c1@a write x 2; c2@b read x 1 | Undecided: c2 read x = 1, 1.0 s after c1's write of 2 was acknowledged. That is a violation if the clocks
          c1@a write x 1; c1@a write x 2; c1@a read x 1; c2@b write x 1 | Undecided: c1 read x = 1
          c1@a write db/password tuna; c1@a write db/password fish; c1@a read db/password tuna | Not linearizable: c1 read db/password = "…", 1.0 s after c1's write of "…"
          c1@a write x 1; c2@a read x 7 | Undecided: c2 read x = 7, but no recorded operation wrote that value. Spans may be missing
          c1@a write x 1; c2@a read x 7; c1@a write x 2; c2@a read x 1 | Not linearizable: c2 read x = 1
          c1@a write x 1 ot=th:8; c2@a read x 1 | Undecided: the history is sampled
          c1@a write x 1 ot=th:0; c2@a read x 1 | Client history is linearizable.
          c1@a write hmac:k hmac:1; c1@a write hmac:k hmac:2; c2@a read hmac:k hmac:1 | Not linearizable: c2 read hmac:k
          c2@a write x hmac:7; c1@a write x hmac:1; c2@a read x hmac:7 | Undecided: the hashes of keys or values cannot be compared.
          c2@a write x 1; c1@a write x hmac:1; c2@a read x 1 | Undecided: the hashes of keys or values cannot be compared.
          c1@a append x hmac:1; c1@a read x hmac:2 | Undecided: the values of appends are hashed
          c1@a write x ; c1@a read x | Undecided: no span has a history.value
          """)
  void filesThatOverlapGetOneVerdict(String calls, String verdict) {
    RecordingLint lint = new RecordingLint(Families.BUILT_IN, false, Instant.now());
    String[] lines = (calls + " ").split("; ", -1);
    for (int i = 0; i < 2 * lines.length; i++) {
      lint.add(call(1 + i % lines.length, lines[i % lines.length]));
    }

    List<LintReport.Problem> problems = lint.finish().problems();

    assertThat(problems).hasSize(verdict.startsWith("Client") ? 0 : 1);
    assertThat(Stream.concat(problems.stream().map(LintReport.Problem::message), lint.notes()))
        .anyMatch(it -> it.startsWith(verdict));
  }
}
