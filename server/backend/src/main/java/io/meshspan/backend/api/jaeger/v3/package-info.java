/**
 * Jaeger's query API, version 3: JSON without an envelope over HTTP, and {@code
 * jaeger.api_v3.QueryService} over gRPC. Traces are OTLP.
 *
 * <p>Responses, parameters and errors follow Jaeger 2.
 */
package io.meshspan.backend.api.jaeger.v3;
