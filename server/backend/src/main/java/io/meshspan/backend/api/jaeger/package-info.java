/**
 * Jaeger's query API over HTTP, version 1, as Jaeger's UI and Grafana's data source use it.
 *
 * <p>Responses, trace id formats and error texts follow Jaeger 2.20 ({@code http_handler.go},
 * {@code query_parser.go}, {@code from_domain.go}, {@code traces_to_jaegerproto.go}).
 */
package io.meshspan.backend.api.jaeger;
