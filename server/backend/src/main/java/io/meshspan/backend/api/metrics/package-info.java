/**
 * The metrics endpoint. Knows the exposition formats, not the metrics.
 *
 * <p>Sources: Prometheus' text-based exposition format 0.0.4, OpenMetrics 1.0.0.
 */
package io.meshspan.backend.api.metrics;
