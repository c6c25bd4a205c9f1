/**
 * HTTP responses that several packages need. Streamed responses have backpressure: no more than one
 * part is in memory, and a client that stops reading is cut off. Knows headers, data and trailers,
 * and no protocol above them.
 */
package io.meshspan.backend.http;
