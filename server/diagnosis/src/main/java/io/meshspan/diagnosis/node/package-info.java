/**
 * The nodes that the diagnosis watches: which one sent a span, who its peers are, and its state.
 * All state is bounded, and none is thread-safe.
 *
 * <p>Times named {@code now} or {@code …At} are the backend's, since a node's clock may be wrong.
 * Times named {@code …End}, {@code from} or {@code since} are those of the spans.
 */
package io.meshspan.diagnosis.node;
