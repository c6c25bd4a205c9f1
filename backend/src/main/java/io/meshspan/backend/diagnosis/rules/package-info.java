/**
 * The rules of the diagnosis, and what they remember of spans. All state is bounded, and none is
 * thread-safe.
 *
 * <p>Times are epoch nanoseconds of the backend's clock, since a node's clock may be wrong. Limits
 * are relative to a node's own past and to its peers; only lower bounds are constants.
 */
package io.meshspan.backend.diagnosis.rules;
