/**
 * Auto-configuration for Spring Boot. Most spans come from Spring's observations; this package
 * provides Meshspan's SDK and OpenTelemetry's names for them, and is inactive if the application is
 * traced by something else.
 */
package io.meshspan.spring;
