package io.meshspan.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.core.Rejection;
import io.opentelemetry.api.GlobalOpenTelemetry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GlobalTest {
  private final Recorder recorder = Recorder.recordingAll();
  private final Meshspan meshspan = Meshspan.global();

  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  @AfterEach
  void stop() {
    recorder.close();
  }

  @Test
  void usesAnOpenTelemetryThatIsSetLater() {
    use(100);
    assertThat(GlobalOpenTelemetry.isSet()).as("it never sets one itself").isFalse();
    GlobalOpenTelemetry.set(recorder.sdk());
    use(1);
    assertThat(recorder.spans()).hasSize(1);
  }

  @Test
  void usesAnOpenTelemetryThatIsSetMuchLater() {
    use(100_000);
    GlobalOpenTelemetry.set(recorder.sdk());
    use(1);
    assertThat(recorder.spans()).hasSize(1);
  }

  @Test
  void aStaticReferenceFollowsEachGlobalOpenTelemetry() {
    GlobalOpenTelemetry.set(recorder.sdk());
    use(1);
    GlobalOpenTelemetry.resetForTest();
    use(1);
    try (Recorder second = Recorder.recordingAll()) {
      GlobalOpenTelemetry.set(second.sdk());
      use(2);
      assertThat(second.spans()).hasSize(2);
    }
    assertThat(recorder.spans()).hasSize(1);
  }

  @Test
  void earlierRejectionsAreCountedInLaterMeters() {
    GlobalOpenTelemetry.set(recorder.sdk());
    long before = Meshspan.global().rejections().getOrDefault(Rejection.OUT_OF_RANGE, 0L);
    for (int i = 0; i < 3; i++) {
      Meshspan.global().raft().leaderElection(7, "node-1").votesReceived(-1).close();
    }
    assertThat(Meshspan.global().rejections()).containsEntry(Rejection.OUT_OF_RANGE, before + 3);
  }

  private void use(int spans) {
    for (int i = 0; i < spans; i++) {
      meshspan.mapeK().cycle("node-1").close();
    }
  }
}
