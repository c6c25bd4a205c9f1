/**
 * Instrumentation for java-spiffe 0.8, through its interfaces: records fetched and renewed SVIDs
 * and mTLS handshakes.
 *
 * <p>The Workload API client behaves as without tracing. Handshakes check at least as much as
 * java-spiffe's trust manager, and never resume a session. Private keys and tokens are not read.
 *
 * <p>Start at {@link io.meshspan.instrumentation.spiffe.SpiffeTracing}.
 */
package io.meshspan.instrumentation.spiffe;
