package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an application that is killed during an outage of the backend. {@code bench/run outage}
 * does this for ten minutes and shows the counts.
 */
@Tag("process")
final class KillTest {
  private static final int SECONDS = Integer.getInteger("outage.seconds", 6);
  private static final int PER_SECOND = Integer.getInteger("outage.rate", 400);
  private static final int KILLS = Integer.getInteger("outage.kills", 1);
  private static final int EACH = SECONDS * PER_SECOND / (KILLS + 1);
  private static final int BEHIND = 2 * PER_SECOND;
  private static final Duration LONG = Duration.ofSeconds(60 + 2L * SECONDS);

  @TempDir Path spool;
  private final ReceivedTerms terms = new ReceivedTerms();
  private final List<Killed> killed = new ArrayList<>();
  private Duration caughtUpWithin = Duration.ZERO;

  /**
   * The terms of a killed process: the first one, that of one second before the kill, and the last.
   */
  private record Killed(int first, int safe, int last) {}

  @Test
  void spansOfAKilledProcessAreDeliveredOnceExceptTheLastSecond() throws Exception {
    int port = FreePorts.one();
    Map<String, String> environment =
        Map.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT",
            "http://127.0.0.1:" + port,
            "MESHSPAN_SPOOL_DIRECTORY",
            spool.toString());
    while (killed.size() < KILLS) {
      killed.add(runAndKill(next(), environment));
    }
    int first = next();
    int last;
    JsonNode spans;
    try (SteadyApplication survivor = SteadyApplication.start(first, PER_SECOND, environment)) {
      await().atMost(LONG).until(() -> survivor.term() >= first + EACH);
      spans = whenTheBackendIsBack(survivor, port);
      last = survivor.term();
    }
    report(first, last, spans);

    assertThat(terms.twice()).isZero();
    assertThat(terms.missing(first, last)).isZero();
    assertThat(spans.path("ended").asInt()).isEqualTo(last - first + 1);
    assertThat(spans.path("exported").asInt())
        .isEqualTo(terms.count())
        .isEqualTo(spans.path("ended").asInt() + spans.path("found").asInt());
  }

  private int next() {
    return killed.isEmpty() ? 1 : killed.get(killed.size() - 1).last() + 1;
  }

  private static Killed runAndKill(int first, Map<String, String> environment) throws Exception {
    try (SteadyApplication application = SteadyApplication.start(first, PER_SECOND, environment)) {
      await().atMost(LONG).until(() -> application.term() >= first + EACH);
      int safe = application.kill();
      return new Killed(first, safe, application.term());
    }
  }

  /** Waits for the expected spans, ends the application, and returns its span counts. */
  private JsonNode whenTheBackendIsBack(SteadyApplication survivor, int port) throws Exception {
    long begin = System.nanoTime();
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        GatedProxy gate = GatedProxy.before(backend, port, terms::take)) {
      gate.open();
      await()
          .atMost(LONG)
          .until(() -> isSafeOfKilledThere() && terms.missing(next(), survivor.term()) < BEHIND);
      caughtUpWithin = Duration.ofNanos(System.nanoTime() - begin);
      return new ObjectMapper().readTree(survivor.end()).at("/exporters/0/spans");
    }
  }

  private boolean isSafeOfKilledThere() {
    return killed.stream().allMatch(each -> terms.missing(each.first(), each.safe()) == 0);
  }

  private void report(int first, int last, JsonNode spans) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("%,d spans/s, backend away for %,d s".formatted(PER_SECOND, SECONDS));
    for (Killed each : killed) {
      int ended = each.last() - each.first() + 1;
      int missing = terms.missing(each.first(), each.last());
      lines.add("killed: %,d ended, %,d of them missing".formatted(ended, missing));
    }
    lines.add(
        "survived: %,d ended, %,d missing".formatted(last - first + 1, terms.missing(first, last)));
    lines.add("caught up within %,d s".formatted(caughtUpWithin.toSeconds()));
    lines.add("arrived: %,d, twice: %,d".formatted(terms.count(), terms.twice()));
    lines.add("the last process's account: " + spans);
    Files.write(Path.of("target", "outage.txt"), lines);
  }
}
