/**
 * The backend: receivers, queries, APIs and the page in one process.
 *
 * <p>This package opens and closes the ports; {@code access} guards each of them. Spans flow from
 * {@code receive} to the store, {@code query} and {@code api}, and no package depends on the next
 * one.
 */
package io.meshspan.backend;
