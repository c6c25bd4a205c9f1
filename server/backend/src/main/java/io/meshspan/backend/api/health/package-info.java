/**
 * Health checks over gRPC. Knows neither the service nor the reason for its state.
 *
 * <p>Source: gRPC Health Checking Protocol (grpc/doc/health-checking.md).
 */
package io.meshspan.backend.api.health;
