/**
 * Traces as OTLP messages and as JSON, for every API that responds in OTLP's shape. Knows no query
 * and no endpoint.
 */
package io.meshspan.backend.api.otlp;
