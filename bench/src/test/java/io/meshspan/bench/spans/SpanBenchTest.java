package io.meshspan.bench.spans;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.bench.process.JavaProcess;
import io.meshspan.bench.spans.SpanBench.Cost;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SpanBenchTest {
  @Test
  void showsBothFiguresAndTheirRatios() {
    assertThat(SpanBench.line("off", new Cost(1, 0.1, 0), new Cost(28, 2, 112)))
        .isEqualTo("| off | 1.0 ± 0.1 ns, 0 B | 28.0 ± 2.0 ns, 112 B | 0.04x | 0.00x |");
  }

  @Test
  void omitsTimeWhereOnlyMemoryWasMeasured() {
    assertThat(SpanBench.line("waiting", new Cost(0, 0, 200), new Cost(0, 0, 800)))
        .isEqualTo("| waiting | 200 B | 800 B | – | 0.25x |");
  }

  @Test
  void hasBenchmarksForAllComparisons() {
    List<String> methods =
        Stream.of(SpanBenchmarks.class.getMethods()).map(Method::getName).toList();

    assertThat(SpanBench.ROWS)
        .allSatisfy(
            row -> assertThat(methods).contains(row.ours().method(), row.theirs().method()));
  }

  /** In a JVM of its own, since the heap of this one shrinks when other tests' threads end. */
  @Test
  @Tag("process")
  void spansThatWaitAndOpenTracesHoldMemory() throws Exception {
    String classPath = System.getProperty("java.class.path");
    String output =
        JavaProcess.outputOf(
            JavaProcess.builder(
                List.of("-XX:+UseSerialGC", "-cp", classPath, Measurement.class.getName())));

    assertThat(
            output
                .lines()
                .filter(line -> line.startsWith("bytes "))
                .map(line -> Double.valueOf(line.substring(6))))
        .hasSize(4)
        .allMatch(bytes -> bytes > 0);
  }

  static final class Measurement {
    public static void main(String[] arguments) {
      for (RetainedBytes each :
          List.of(RetainedBytes.ofMeshspan(20_000), RetainedBytes.ofOpenTelemetry(20_000))) {
        System.out.println("bytes " + each.waitingSpan());
        System.out.println("bytes " + each.openTrace());
      }
    }
  }
}
