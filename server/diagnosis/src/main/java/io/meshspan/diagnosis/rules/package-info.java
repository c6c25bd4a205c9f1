/**
 * The rules of the diagnosis. All state is bounded, and none is thread-safe.
 *
 * <p>Rules decide by the backend's clock ({@code now}, {@code …At}), since a node's clock may be
 * wrong, and report the times of the spans. Limits are relative to a node's own past and to its
 * peers; only lower bounds are constants or settings.
 */
package io.meshspan.diagnosis.rules;
