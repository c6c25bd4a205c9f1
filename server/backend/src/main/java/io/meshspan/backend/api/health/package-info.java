/**
 * Health checks over gRPC.
 *
 * <p>Source: gRPC Health Checking Protocol (grpc/doc/health-checking.md).
 */
package io.meshspan.backend.api.health;
