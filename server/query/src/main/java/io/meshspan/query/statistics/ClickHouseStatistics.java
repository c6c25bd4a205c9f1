package io.meshspan.query.statistics;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The state of a store in ClickHouse.
 *
 * @param bytes the size on one replica of each shard that answers
 * @param trouble the current error of a server or of writes; empty if there is none
 */
public record ClickHouseStatistics(
    List<URI> urls, String database, long bytes, Optional<String> trouble) {}
