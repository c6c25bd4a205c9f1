/**
 * Meshspan's components for OpenTelemetry's configuration file ({@code OTEL_CONFIG_FILE}). Their
 * properties are parsed with the same descriptions as environment variables. Loaded only with
 * {@code opentelemetry-sdk-extension-declarative-config}, or in OpenTelemetry's agent.
 */
package io.meshspan.sdk.file;
