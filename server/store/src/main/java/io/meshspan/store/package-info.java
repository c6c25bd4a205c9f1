/**
 * The query interface of all stores. A store finds traces by id, by search, and by the links that
 * point to them. Start with {@link io.meshspan.store.SpanStore}.
 *
 * <p>The implementations are in {@code memory}, {@code disk} and the module store-clickhouse. No
 * store depends on a wire format or a query language.
 */
package io.meshspan.store;
