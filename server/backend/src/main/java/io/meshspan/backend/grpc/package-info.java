/**
 * gRPC over HTTP/2 with one request message. Independent of any service and message type.
 *
 * <p>Source: gRPC over HTTP/2 (PROTOCOL-HTTP2.md).
 */
package io.meshspan.backend.grpc;
