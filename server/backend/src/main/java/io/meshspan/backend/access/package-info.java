/**
 * Access to a backend: its address, token, certificate and allowed host names. {@link
 * io.meshspan.backend.access.Guard} checks every request first. Knows no spans and no endpoints.
 */
package io.meshspan.backend.access;
