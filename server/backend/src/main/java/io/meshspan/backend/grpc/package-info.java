/**
 * gRPC over HTTP/2 with one request message. Knows no service and no message type.
 *
 * <p>Source: gRPC over HTTP/2 (PROTOCOL-HTTP2.md).
 */
package io.meshspan.backend.grpc;
