/**
 * Reads OpenTelemetry's semantic conventions from the published sources of its Java constants, so
 * that the build needs only Maven and the repository no copy.
 */
package io.meshspan.codegen.semconv;
