package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The recordings in the systems' folders have each fault once. These are the limits of the rules.
 */
final class ModelFaultsTest {
  private static final String NODE = "search";

  private final Scene scene = new Scene();
  private String model = "ranker";
  private double time;

  @Test
  void aSlowdownFiresAnAlertOnlyOnceItLasts() {
    infer(100, 10, 1, 0.01);
    infer(30, 400, 1, 0.2);
    assertOnly("larger-inputs", Confidence.POSSIBLE);

    infer(100, 400, 1, 0.2);
    assertOnly("larger-inputs", Confidence.LIKELY);
    assertThat(Servers.sentences(scene.findings()))
        .containsExactly(
            "ranker on search takes 200 ms instead of 10 ms, since its inputs have grown from 10 to 400 values.");
  }

  @Test
  void aLastingChangeDoesNotBecomeTheBaseline() {
    infer(100, 10, 1, 0.01);
    infer(1_200, 400, 1, 0.9);

    assertThat(scene.findings()).singleElement().matches(each -> each.isOpen());
  }

  @Test
  void contentionThatFollowsFromLargerInputsIsTheirConsequence() {
    infer(100, 10, 1, 0.01);
    infer(30, 400, 8, 0.2);

    assertThat(scene.findings())
        .extracting(each -> each.report().kind(), each -> each.cause().isEmpty())
        .containsExactlyInAnyOrder(
            tuple("larger-inputs", true), tuple("inference-contention", false));
  }

  @Test
  void aSteadyMixOfShortAndLongInputsIsHealthy() {
    for (int i = 0; i < 3_000; i++) {
      int size = scene.random.nextInt(3) == 0 ? 400 : 10;
      infer(1, size, 1 + scene.random.nextInt(4), size * 0.0005);
    }

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void aCauseWithoutASlowdownAndASlowdownWithoutACauseAreNotReported() {
    infer(100, 10, 1, 0.01);
    infer(40, 10, 1, 0.2);
    infer(40, 400, 16, 0.012);

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void loadsForEachRequestExplainTheSlowService() {
    for (int i = 0; i < 2_000; i++) {
      double load = i < 1_800 ? 0 : 0.3;
      Span request =
          scene.span(NODE, "GET /search", time).as(SpanKind.SERVER).lasting(load + 0.02).add();
      if (load > 0) {
        call("ml.model_load", load).below(request).add();
        time -= 0.1;
      }
      call("ml.inference", 0.01).below(request).add();
    }

    assertThat(scene.findings())
        .extracting(each -> each.report().kind(), each -> each.cause().isEmpty())
        .containsExactlyInAnyOrder(tuple("reloaded-model", true), tuple("slow-service", false));
  }

  @Test
  void aPoolAndLoadsBetweenMuchWorkAreHealthy() {
    for (int i = 0; i < 16; i++) {
      call("ml.model_load", 0.5).add();
    }
    for (int i = 0; i < 10; i++) {
      infer(100, 10, 1, 0.01);
      call("ml.model_load", 0.5).add();
    }

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void eachRunOfAProgramMayLoadItsModel() {
    for (int run = 0; run < 10; run++) {
      scene.describe(NODE, "process.pid", "10" + run);
      call("ml.model_load", 0.5).add();
      infer(1, 10, 1, 0.01);
    }

    assertThat(scene.findings()).noneMatch(each -> each.report().kind().equals("reloaded-model"));
  }

  @Test
  void largeInputsAreNotBlamedWhileSmallOnesFailToo() {
    infer(30, 10, 1, 0.01);
    fail(10, 800, 800, 800);
    assertThat(scene.findings()).isEmpty();

    infer(1, 10, 1, 0.01);
    fail(800, 700, 800);
    assertOnly("oversized-input", Confidence.POSSIBLE);
  }

  @ParameterizedTest(name = "batches of {0}, then of {1} with {2} values on {3} threads")
  @CsvSource({
    "1, 32, 20, 1, ''",
    "1, 8 64 17 256, 20, 1, ''",
    "2 4, 128, 20, 1, ''",
    "1, 32, 50, 1, ''",
    "1, 32, 20, 4, ''",
    "64, 1, 20, 16, ''",
    "1, 32, 400, 1, larger-inputs search",
    "32, 32, 100, 1, larger-inputs search",
    "1 1 8 32, 1 1 8 32, 200, 1, larger-inputs search"
  })
  void batchesAreComparedByTheirItems(
      String before, String after, int itemSize, int threads, String finding) {
    inferBatches(before, 20, 1);
    inferBatches(after, itemSize, threads);

    assertThat(String.join(",", Scene.names(scene.findings()))).isEqualTo(finding);
  }

  @ParameterizedTest
  @CsvSource({"2048, 20, 0", "64, 640, 1"})
  void withoutABatchSizeTheFirstDimensionCountsTheItems(int rows, int columns, int findings) {
    for (int i = 0; i < 100; i++) {
      List<Integer> shape = i < 60 ? List.of(64, 20) : List.of(rows, columns);
      int size = shape.get(0) * shape.get(1);
      call("ml.inference", size * 1e-6)
          .with("ml.input.size", size)
          .with("ml.input.shape", shape)
          .add();
    }

    assertThat(scene.findings()).hasSize(findings);
  }

  @Test
  void aLargeBatchDoesNotProveThatALargeItemFits() {
    inferBatches("1 64", 20, 1);
    fail(800, 700, 800);

    assertOnly("oversized-input", Confidence.POSSIBLE);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 20, false, POSSIBLE",
    "1, 20, true, LIKELY",
    "1, 200, false, LIKELY",
    "ranker/1, 20, false, LIKELY"
  })
  void modelsThatAreNamedByTheirVersionMayWarmUp(
      String name, int loads, boolean isInRequests, Confidence confidence) {
    model = name;
    for (int i = 0; i < loads; i++) {
      Scene.Draft load = call("ml.model_load", 3);
      if (isInRequests) {
        load.below(scene.span(NODE, "search", time - 3.1).lasting(3.2).add());
      }
      load.add();
      infer(1, 10, 1, 0.01);
    }

    assertOnly("reloaded-model", confidence);
  }

  private void inferBatches(String batchSizes, int itemSize, int threads) {
    List<String> sizes = List.of(batchSizes.split(" "));
    for (int i = 0; i < 100; i++) {
      int items = Integer.parseInt(sizes.get(i % sizes.size()));
      call("ml.inference", 0.008 + 0.000175 * items * itemSize)
          .with("ml.batch.size", items)
          .with("ml.input.size", items * itemSize)
          .with("ml.inference.concurrency", threads)
          .add();
    }
  }

  private void assertOnly(String kind, Confidence confidence) {
    assertThat(scene.findings())
        .extracting(each -> each.report().kind(), each -> each.report().confidence())
        .containsExactly(tuple(kind, confidence));
  }

  private void fail(int... sizes) {
    for (int size : sizes) {
      call("ml.inference", 0.01).with("ml.input.size", size).failing("").add();
    }
  }

  private void infer(int times, int size, int concurrency, double seconds) {
    for (int i = 0; i < times; i++) {
      call("ml.inference", seconds)
          .with("ml.input.size", size)
          .with("ml.inference.concurrency", concurrency)
          .add();
    }
  }

  private Scene.Draft call(String name, double seconds) {
    Scene.Draft span = scene.span(NODE, name, time).lasting(seconds);
    time += seconds + 0.1;
    return span.with("ml.model.name", model);
  }
}
