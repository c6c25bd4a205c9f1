/** Decodes Zipkin spans: version 2 in JSON and protobuf, 1 in JSON and Thrift. */
package io.meshspan.backend.receive.zipkin;
