/**
 * Traces as OTLP messages and as JSON, for every API that responds in OTLP's shape. Independent of
 * queries and endpoints.
 */
package io.meshspan.backend.api.otlp;
