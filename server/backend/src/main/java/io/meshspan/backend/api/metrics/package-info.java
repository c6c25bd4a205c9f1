/**
 * The metrics endpoint and its exposition formats. The metrics are defined in {@code
 * backend.metrics}.
 *
 * <p>Sources: Prometheus' text-based exposition format 0.0.4, OpenMetrics 1.0.0.
 */
package io.meshspan.backend.api.metrics;
