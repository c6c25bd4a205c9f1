package io.meshspan.backend.receive;

import java.util.Locale;

/** The protocols of the receivers. */
public enum Protocol {
  OTLP_GRPC,
  OTLP_HTTP,
  ZIPKIN,
  JAEGER_HTTP,
  JAEGER_UDP;

  /** The name in metrics, such as {@code otlp_grpc}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
