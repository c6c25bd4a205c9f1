/**
 * A JUnit extension that records spans, and typed assertions that are generated from the registry.
 * Start at {@link io.meshspan.testing.MeshspanExtension}. Assertions refer to ended spans; failures
 * list the recorded ones. Uses OpenTelemetry's SDK, so that tests see what any OpenTelemetry
 * backend would.
 */
package io.meshspan.testing;
