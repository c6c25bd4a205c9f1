/**
 * The store on ClickHouse, which any number of processes share. It speaks HTTP and RowBinary.
 *
 * <p>A batch goes to any one server. A query goes to one server of each shard, and the rows are
 * merged here. SQL only narrows a query; Java decides what matches. {@code Schema} describes the
 * tables, and {@code SpanEncoder} their rows.
 */
package io.meshspan.store.clickhouse;
