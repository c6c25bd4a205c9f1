/**
 * The HTTP and gRPC endpoints that the APIs are built from: methods, errors, and responses that are
 * sent whole or streamed at the pace of the client. Independent of any API and query.
 */
package io.meshspan.backend.api.endpoint;
