/**
 * Propagates trace context between nodes, as W3C headers or in a compact binary encoding, and
 * between threads.
 */
package io.meshspan.api.propagation;
