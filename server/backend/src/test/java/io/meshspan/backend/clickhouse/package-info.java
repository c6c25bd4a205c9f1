/** The backend on real ClickHouse shards, compared with one in memory. */
package io.meshspan.backend.clickhouse;
