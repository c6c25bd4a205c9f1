/** Jaeger's spans: Thrift over HTTP and UDP, and the JSON of its query API. */
package io.meshspan.backend.receive.jaeger;
