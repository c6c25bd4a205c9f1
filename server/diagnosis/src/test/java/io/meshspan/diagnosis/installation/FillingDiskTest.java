package io.meshspan.diagnosis.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk of 500 GiB that is written at 64 MiB a second for a while. Sizes are in GiB. */
@Tag("slow")
final class FillingDiskTest {
  private static final Part.Fault FILLING = new Part.Fault("filling-disk", "a", 0, Part.DAY);
  private static final List<Attribute> NO_RING = List.of();
  private static final List<Attribute> OLD_AGENT =
      Spans.attributes("replication.node.state", "normal");

  private record Server(
      Random random, IntToDoubleFunction free, IntFunction<List<Attribute>> ringStatus)
      implements Part {
    private static final Resource PROCESS = Spans.process("store", "a", 1);

    @Override
    public void step(int second, Consumer<Span> spans) {
      if (second % 5 != 0) {
        return;
      }
      List<Attribute> ring = ringStatus.apply(second);
      if (!ring.isEmpty()) {
        spans.accept(Spans.span(random, PROCESS, "replication.ring_status", second, ring).build());
      }
      List<Attribute> disk =
          Spans.attributes(
              "mesh.disk.directory", "/data",
              "mesh.disk.size", bytes(500),
              "mesh.disk.free", bytes(free.applyAsDouble(second)));
      spans.accept(Spans.span(random, PROCESS, "mesh.disk_status", second, disk).build());
    }

    @Override
    public List<Fault> faults() {
      return List.of(FILLING);
    }
  }

  private static long bytes(double gibibytes) {
    return (long) (gibibytes * (1L << 30));
  }

  /** The space is freed once the total is reached. */
  private static double written(int second, int total) {
    return second < 0 || second > 16 * total ? 0 : second / 16.0;
  }

  private static IntFunction<List<Attribute>> compacting(int total) {
    return second ->
        Spans.attributes(
            "replication.compactions.directories", List.of("/hints", "/data"),
            "replication.compactions.reclaimable", List.of(0, bytes(written(second, total))));
  }

  private static Optional<Integer> alertAt(
      IntToDoubleFunction free, IntFunction<List<Attribute>> ringStatus) {
    Installation installation = new Installation(0, new Server(new Random(1), free, ringStatus));
    installation.runUntil(2_900);
    return installation.delayOf(FILLING);
  }

  @Test
  void aCompactionThatFitsFillsNoDisk() {
    assertThat(alertAt(second -> 200 - written(second, 175), compacting(175))).isEmpty();
  }

  @Test
  void growthBesideACompactionIsNamedOnceAFifthIsFree() {
    assertThat(alertAt(second -> 300 - 2 * written(second, 175), compacting(175))).contains(1_605);
  }

  @Test
  void aRingNodeThatReportsNoCompactionsAlertsOnceATenthIsFree() {
    assertThat(alertAt(second -> 200 - written(second, 120), second -> OLD_AGENT)).isEmpty();
    assertThat(alertAt(second -> 200 - written(second, 200), second -> OLD_AGENT)).contains(2_405);
  }

  @Test
  void retentionThatFreesTheSpaceEveryQuarterOfAnHourIsNoTrend() {
    assertThat(alertAt(second -> 95 - second % 900 / 16.0, second -> NO_RING)).isEmpty();
  }

  @Test
  void aRecurringFallAlertsOnlyIfItOutlastsTheEarlierOnes(@TempDir Path directory) {
    int period = 2_400;
    IntToDoubleFunction free =
        second ->
            second < 3 * period
                ? (second < 2 * period ? 200 : 170) - written(second % period - 1_100, 80)
                : 170 - written(second - 3 * period - 1_100, 170);
    Installation installation =
        new Installation(0, new Server(new Random(1), free, second -> NO_RING));
    installation.runUntil(2 * period + 600);
    installation.restartBackend(directory);
    installation.runUntil(3 * period + 1_100);
    assertThat(installation.delayOf(FILLING)).isEmpty();

    installation.runUntil(3 * period + 1_100 + 1_800);
    assertThat(installation.delayOf(FILLING)).isPresent();
  }
}
