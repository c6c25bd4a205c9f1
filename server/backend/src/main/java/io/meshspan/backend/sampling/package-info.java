/**
 * Jaeger's remote sampling: tracers fetch the strategies that a file defines.
 *
 * <p>Sources: Jaeger's sampling API ({@code sampling.proto}) and its strategies file.
 */
package io.meshspan.backend.sampling;
