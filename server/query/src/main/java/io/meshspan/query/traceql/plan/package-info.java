/**
 * Plans that read less than whole traces: predicates evaluated on columns, metrics from single
 * spans, and metrics from rollups by minute.
 */
package io.meshspan.query.traceql.plan;
