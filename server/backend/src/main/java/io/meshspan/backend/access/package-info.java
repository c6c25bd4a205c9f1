/**
 * Access to a backend: its address, token, certificate and allowed host names. {@link
 * io.meshspan.backend.access.Guard} checks every request first. It does not depend on spans or
 * endpoints.
 */
package io.meshspan.backend.access;
