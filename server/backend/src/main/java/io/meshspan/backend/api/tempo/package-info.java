/**
 * Tempo's query API, as Grafana's data source and Traces Drilldown use it: traces by id, search by
 * TraceQL or tags, metrics, attribute names and values. Everything except traces by id is served
 * over gRPC too, as {@code tempopb.StreamingQuerier}.
 *
 * <p>In JSON, 64-bit integers are strings, ids are base64 in traces and hex in search results.
 * Errors are plain text.
 */
package io.meshspan.backend.api.tempo;
