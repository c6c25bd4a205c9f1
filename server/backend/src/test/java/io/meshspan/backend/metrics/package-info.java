/** Tests of the metrics. */
package io.meshspan.backend.metrics;
