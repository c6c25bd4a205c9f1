package io.meshspan.sdk.export;

import io.opentelemetry.sdk.trace.export.SpanExporter;

/**
 * An exporter with its name and endpoint.
 *
 * @param name the name in {@code OTEL_TRACES_EXPORTER}, and of the directory in the spool
 * @param endpoint empty if unknown
 * @param setting the environment variable that sets the endpoint; empty if there is none
 */
public record Target(String name, String endpoint, String setting, SpanExporter exporter) {
  String described() {
    return endpoint.isEmpty() ? name : endpoint;
  }
}
