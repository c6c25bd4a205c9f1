package io.meshspan.spring;

import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.TracingStatus;
import io.opentelemetry.api.GlobalOpenTelemetry;
import org.springframework.core.env.Environment;

/** Starts the SDK of an application context, which closes it. */
final class SdkFactory {
  private SdkFactory() {}

  static MeshspanSdk start(Environment environment) {
    MeshspanSdk.Builder builder =
        new SpringSettings(environment)
            .applyTo(MeshspanSdk.builder())
            .atExit(MeshspanSdk.AtExit.NOTHING);
    MeshspanSdk sdk = builder.start();
    return isOfAnotherContext(sdk) ? builder.asGlobal(false).start() : sdk;
  }

  /** Tests may have several open contexts, each with its own settings. */
  private static boolean isOfAnotherContext(MeshspanSdk joined) {
    return joined.status().state() == TracingStatus.State.JOINED
        && GlobalOpenTelemetry.get().getTracerProvider().getClass().getPackage()
            == MeshspanSdk.class.getPackage();
  }
}
