package io.meshspan.sdk.export;

/** An exporter with a name and an endpoint for logs and health reports. */
public interface Addressed {
  /** The exporter's name in {@code OTEL_TRACES_EXPORTER}. */
  String name();

  String endpoint();

  /** The environment variable that sets the endpoint. */
  String setting();
}
