/** OTLP over gRPC and HTTP, in protobuf and JSON. */
package io.meshspan.backend.receive.otlp;
