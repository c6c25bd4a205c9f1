/**
 * Meshspan's components for OpenTelemetry's configuration file ({@code OTEL_CONFIG_FILE}). Their
 * properties are parsed with the same descriptions as environment variables. Loaded only if {@code
 * opentelemetry-sdk-extension-declarative-config} is on the class path.
 */
package io.meshspan.sdk.file;
