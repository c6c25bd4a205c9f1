/**
 * Compares Meshspan's tracing with Ratis's own while the leader of three server processes is killed
 * repeatedly.
 */
package io.meshspan.instrumentation.ratis.failover;
