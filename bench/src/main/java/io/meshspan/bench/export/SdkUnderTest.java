package io.meshspan.bench.export;

import io.meshspan.api.Meshspan;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;

/** What traces the application. */
enum SdkUnderTest {
  NONE("untraced") {
    @Override
    Running start() {
      return new Running(Meshspan.of(OpenTelemetry.noop()), () -> {});
    }
  },
  MESHSPAN("Meshspan") {
    @Override
    Running start() {
      MeshspanSdk sdk = MeshspanSdk.start();
      return new Running(sdk.meshspan(), sdk);
    }
  },
  OPENTELEMETRY("OpenTelemetry's SDK") {
    @Override
    Running start() {
      var sdk =
          AutoConfiguredOpenTelemetrySdk.builder()
              .disableShutdownHook() // the application closes it
              .build()
              .getOpenTelemetrySdk();
      return new Running(Meshspan.of(sdk), sdk);
    }
  };

  private final String text;

  SdkUnderTest(String text) {
    this.text = text;
  }

  /**
   * The started tracing.
   *
   * @param end exports the remaining spans when closed
   */
  record Running(Meshspan meshspan, AutoCloseable end) {}

  abstract Running start();

  @Override
  public String toString() {
    return text;
  }
}
