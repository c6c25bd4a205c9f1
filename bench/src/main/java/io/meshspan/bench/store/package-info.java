/**
 * {@code bench/run store} and {@code store-kills}: measure the durable stores with spans of the
 * synthetic mesh in simulated time.
 */
package io.meshspan.bench.store;
