/**
 * Queries on stored spans, with results in the terms of the store.
 *
 * <p>All APIs and the page use {@link io.meshspan.query.QueryService} and therefore agree. This
 * package knows no wire format.
 */
package io.meshspan.query;
