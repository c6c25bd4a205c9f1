/**
 * Exporters for Jaeger's own protocols: compact Thrift over UDP ({@code jaeger-agent}) and binary
 * Thrift over HTTP ({@code jaeger-thrift}). Writes Jaeger's few structs without the Thrift library.
 * Queues and retries are in {@code io.meshspan.sdk.export}.
 */
package io.meshspan.sdk.jaeger;
