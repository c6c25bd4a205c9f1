/**
 * The store on ClickHouse, which any number of processes share. It uses the HTTP interface and the
 * RowBinary format.
 *
 * <p>A batch goes to any one server. A query goes to one server of each shard, and the rows are
 * merged here. SQL preselects rows; the final predicate runs in Java. {@code Schema} describes the
 * tables, and {@code SpanEncoder} their rows.
 */
package io.meshspan.store.clickhouse;
