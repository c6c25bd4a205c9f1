package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BaselinesFileTest {
  @TempDir Path folder;

  private static Diagnosis empty() {
    return new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
  }

  private static Diagnosis ofShop() {
    Shop shop = new Shop();
    shop.run(0, 40, 3);
    return shop.scene.deliver(span -> Scene.seconds(span.endEpochNanos()));
  }

  @Test
  void restoredBaselinesAreWrittenAgainWithoutSpans() throws IOException {
    Path file = folder.resolve("baselines.json");
    Diagnosis first = ofShop();
    new BaselinesFile(file).write(first);
    JsonNode before = new ObjectMapper().readTree(file.toFile());
    Diagnosis restarted = empty();
    new BaselinesFile(file).readInto(restarted, Scene.START);
    Files.delete(file);

    new BaselinesFile(file).write(restarted);

    Diagnosis second = empty();
    new BaselinesFile(file).readInto(second, Scene.START);
    assertThat(second.baselineCount()).isEqualTo(first.baselineCount()).isGreaterThan(10);
    assertThat(new ObjectMapper().readTree(file.toFile()).findValues("processes"))
        .containsExactlyInAnyOrderElementsOf(before.findValues("processes"));
  }

  @Test
  void aFileWithAnyDamageIsReadOrSetAside() throws IOException {
    Path file = folder.resolve("baselines.json");
    new BaselinesFile(file).write(ofShop());
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(Long.getLong("test.seed", 20_261_226L));
    int setAside = 0;

    for (int round = 0; round < 40; round++) {
      byte[] damaged = whole.clone();
      damaged[random.nextInt(damaged.length)] = (byte) "9- x,\"]".charAt(random.nextInt(7));
      Files.write(file, damaged);
      new BaselinesFile(file).readInto(empty(), Scene.START);
      setAside += Files.exists(file) ? 0 : 1;
    }

    assertThat(setAside).isBetween(1, 39);
    assertThat(folder.resolve("baselines.json.unreadable")).exists();
  }
}
