package io.meshspan.backend.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Client;
import io.meshspan.store.memory.StoreLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SpanFileTest {
  private static String line(int trace, String spanId) {
    return """
        {"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"%032x","spanId":"%s","name":"a",\
        "startTimeUnixNano":"1","endTimeUnixNano":"2"}]}]}]}
        """
        .formatted(trace, spanId);
  }

  private static byte[] traces(int count, String rest) {
    return (IntStream.rangeClosed(1, count)
                .mapToObj(i -> line(i, "%016x".formatted(i)))
                .collect(Collectors.joining())
            + rest)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void validSpansAreReadAndTheOthersAreNamedWithTheirPlace() throws IOException {
    SpanFile file = SpanFile.read(Client.gzip(traces(600, line(601, "xyz") + "{\"resourceSp")));

    assertThat(file.queries().counts().spans()).isEqualTo(600);
    assertThat(file.problems()).hasSize(2);
    assertThat(file.problems().get(0))
        .startsWith("The file was not read to its end")
        .contains("602");
    assertThat(file.problems().get(1)).startsWith("Skipped 1, first at line 601");
  }

  @Test
  void readingStopsWhenMemoryIsFull() throws IOException {
    SpanFile file = SpanFile.read(traces(2_000, ""), new StoreLimits(600, 600, Long.MAX_VALUE));

    assertThat(file.queries().counts().spans()).isBetween(1L, 600L);
    assertThat(file.problems()).singleElement().asString().contains("too large", "meshspan import");
  }
}
