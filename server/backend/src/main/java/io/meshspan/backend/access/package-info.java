/**
 * Access to a backend: its address, tokens, certificate and allowed host names. {@link
 * io.meshspan.backend.access.Guard} checks every request first. {@link
 * io.meshspan.backend.access.AllowedRoutes} lists what sending and reading tokens may use.
 */
package io.meshspan.backend.access;
