/**
 * The query interface of all stores. A store finds traces by id, by search, and by the links that
 * point to them. Start with {@link io.meshspan.store.SpanStore}.
 *
 * <p>Spans are in {@code model}; the implementations are {@code memory}, {@code disk} and {@code
 * clickhouse}. No store knows wire formats or query languages.
 */
package io.meshspan.store;
