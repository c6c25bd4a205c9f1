/**
 * HTTP responses that several packages need. Streamed responses have backpressure: no more than one
 * part is in memory, and a client that stops reading is cut off. Independent of the protocols above
 * HTTP.
 */
package io.meshspan.backend.http;
