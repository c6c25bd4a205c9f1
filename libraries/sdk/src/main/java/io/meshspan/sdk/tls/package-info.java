/**
 * OTLP with a TLS context that can be renewed while the process runs, for short-lived certificates
 * such as SPIFFE SVIDs.
 */
package io.meshspan.sdk.tls;
